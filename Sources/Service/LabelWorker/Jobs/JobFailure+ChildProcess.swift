import Foundation
package import Logging
package import QuorumCore
import Subprocess

extension JobFailure {
    /// Creates a user-facing message for a failed child process.
    ///
    /// - Parameters:
    ///   - subject: The file or version that it was processing.
    ///   - paths: Server paths to redact, each with its replacement.
    ///   - advice: What to suggest if the process crashed.
    package init(
        _ result: ChildProcessRunner.Result, subject: Message, redacting paths: [(path: String, name: String)],
        advice: Message = "Try again, or ask the operator to check the server log."
    ) {
        switch result.status {
        case .exited(0): self.init("\(subject): the result cannot be read; try again.")
        case .exited:
            let message: Message = Self.message(in: result) ?? "\(subject): processing failed; see the server's log."
            self.init(paths.reduce(message) { $0.replacing($1.path, with: $1.name) })
        case .signaled(SIGKILL), .signaled(SIGXCPU):
            self.init(
                "\(subject): processing took more processor time or memory than allowed; split it into smaller files."
            )
        case .signaled where result.ranOutOfMemory:
            self.init("\(subject): it expands beyond the memory limit; split it into smaller files.")
        case .signaled(let signal):
            self.init(
                "\(subject): processing crashed (signal \(signal)); the file may be damaged. \(advice)")
        }
    }

    /// The message in `{"error": {"message": …}}`, or else the last line that starts with "error: ".
    private static func message(in result: ChildProcessRunner.Result) -> Message? {
        let line = result.errorOutput.split(separator: "\n").last { $0.lowercased().hasPrefix("error: ") }
        return result.reportedError?.message ?? line.map { Message(verbatim: String($0.dropFirst("error: ".count))) }
    }
}

extension ChildProcessRunner.Result {
    /// Whether the process ended because an allocation failed. Swift and C++ cannot recover from that, but say so.
    package var ranOutOfMemory: Bool {
        let lastWords = ["failed to allocate", "Could not allocate memory", "out of memory", "bad_alloc"]
        return endedBySignal && lastWords.contains { errorOutput.contains($0) }
    }

    /// What a command prints with `--json` if it fails.
    package struct ReportedError: Decodable {
        package let code: String
        package let field: String?
        let message: Message

        /// Whether the database, the storage or the disk failed. Any other error is about the user's data, and may
        /// quote it.
        package var isServiceFailure: Bool { ["store", "unwritable"].contains(code) || code.hasPrefix("media_") }
    }

    package var reportedError: ReportedError? {
        struct Output: Decodable { let error: ReportedError }
        return output.split(separator: "\n").reversed().lazy.compactMap {
            try? JSONDecoder().decode(Output.self, from: Data($0.utf8)).error
        }.first
    }

    /// Each module reports a full disk under a code of its own, but with the system's words or the database's.
    package var ranOutOfSpace: Bool {
        guard let error = reportedError, error.isServiceFailure || error.code == "unreadable" else { return false }
        return error.code == "media_full"
            || ["No space left on device", "Disk quota exceeded", "disk is full", "not enough disk space"].contains {
                error.message.text.contains($0)
            }
    }

    /// Log metadata for operators. Erasure does not reach the log, so an error about the data is given only by its
    /// code.
    ///
    /// - Parameter filename: The upload's file name, which is redacted because it may identify a person.
    package func metadata(hiding filename: String? = nil) -> Logger.Metadata {
        var errors = errorOutput
        if let error = reportedError {
            // The message of a failed import begins with the file or the member that was being read.
            errors =
                error.isServiceFailure
                ? "\(error.code): \(error.message.text.split(separator: ": ").last ?? "")" : error.code
        }
        if let filename { errors.replace(filename, with: "(file)") }
        return ["status": "\(status)", "errors": "\(errors.suffix(2000))"]
    }
}
