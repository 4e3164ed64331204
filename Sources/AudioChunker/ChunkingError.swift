public import QuorumCore

/// An error that prevented chunking. Its `description` names the file, the problem and a remedy.
public struct ChunkingError: Error, Explained, Equatable, Sendable, CustomStringConvertible {
    public enum Code: String, Sendable, Codable {
        case notFound = "not_found"
        case unreadable
        case emptyFile = "empty_file"
        case notAudio = "not_audio"
        case notText = "not_text"
        case invalidUTF8 = "invalid_utf8"
        case truncated
        case noAudioStream = "no_audio_stream"
        case undecodable
        case outputExists = "output_exists"
        case unwritable
        case invalidSettings = "invalid_settings"
        case damagedModel = "damaged_model"
        case missingLibrary = "missing_library"
        case outOfMemory = "out_of_memory"
        case cancelled
    }

    public let code: Code
    /// The file or folder the error is about.
    public let path: String
    /// A human-readable description of the problem.
    public let problem: String
    /// What the user can do about it.
    public let remedy: String
    /// The problem and the remedy.
    package internal(set) var reason: Message
    package internal(set) var isDiskFull: Bool

    @_disfavoredOverload
    public init(_ code: Code, path: String, _ problem: some StringProtocol, remedy: some StringProtocol) {
        self.init(code, path: path, Message(verbatim: String(problem)), remedy: Message(verbatim: String(remedy)))
    }

    package init(_ code: Code, path: String, _ problem: Message, remedy: Message, isDiskFull: Bool = false) {
        self.code = code
        self.path = path
        self.problem = problem.text
        self.remedy = remedy.text
        self.isDiskFull = isDiskFull
        reason = "\(problem); \(remedy)"
    }

    public var description: String { explanation.text }

    package var explanation: Message { "\(path): \(reason)" }
}
