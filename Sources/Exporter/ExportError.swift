package import QuorumCore

/// A failed export. `description` names the file or record, the problem and the remedy.
package struct ExportError: Explained, Equatable, Sendable, CustomStringConvertible {
    package enum Code: String, Sendable, Codable {
        case outputExists = "output_exists"
        case unwritable
        case unreadable
        case invalidManifest = "invalid_manifest"
        case emptyVersion = "empty_version"
        case gateFailed = "gate_failed"
        case checkError = "check_error"
        case missingMedia = "missing_media"
        case badMedia = "bad_media"
        case invalidSettings = "invalid_settings"
        case store
        case format
        case cancelled
    }

    package let code: Code
    /// The file, folder, version or chunk the error is about.
    package let subject: String
    package let problem: Message
    /// What the user can do about it.
    package let remedy: Message
    /// The findings, if the quality gate stopped the export.
    package var gate: GateResult?
    package internal(set) var isDiskFull = false

    package init(_ code: Code, _ subject: String, _ problem: Message, remedy: Message) {
        self.code = code
        self.subject = subject
        self.problem = problem
        self.remedy = remedy
    }

    static func checkCancellation() throws(ExportError) {
        guard Task.isCancelled else { return }
        throw ExportError(.cancelled, "export", "it was stopped", remedy: "nothing was written; run it again")
    }

    package var description: String { explanation.text }

    package var explanation: Message { "\(subject): \(problem); \(remedy)" }
}
