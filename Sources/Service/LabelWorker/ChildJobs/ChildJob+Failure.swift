import DurableFiles
import Foundation
package import LabelServices
import Logging
package import QuorumCore

/// The codes of failures that a process cannot report itself.
package enum CrashCode: String {
    /// The kernel ended it, for its CPU time or for lack of memory.
    case killed
    case allocationFailed = "allocation_failed"
    case crashed
}

extension CommandFailure {
    package var crash: CrashCode? { CrashCode(rawValue: code) }

    /// A failure that a worker finds itself, with a message for the user who started the job.
    static func permanent(_ message: Message) -> CommandFailure { CommandFailure("failed", explanation: message) }
}

extension DomainError {
    /// The response to a request whose child job has failed.
    ///
    /// - Parameter serviceFailure: What to say if the caller cannot mend it.
    package init(_ failure: CommandFailure, serviceFailure: Message) {
        switch failure.blame {
        case .input: self.init(.invalid, failure.message, field: failure.field)
        case .diskFull: self = .diskFull
        case .service: self.init(.failed, serviceFailure)
        }
    }
}

extension ChildJob {
    /// Works out why the process failed, and logs that.
    ///
    /// - Parameter reported: The failure that `read` has found in the output, if any.
    func failure(of output: ChildOutput, reported: CommandFailure?, in folder: String, logger: Logger) -> CommandFailure
    {
        let reported = reported ?? output.reportedFailure
        var failure = reported ?? unreportedFailure(of: output, in: folder)
        switch inputFailures {
        case _ where failure.blame == .diskFull: failure.message = DomainError.diskFull.message
        case .reported: break
        case .all: failure.blame = .input
        case .codes(let codes): failure.blame = codes.contains(failure.code) ? .input : .service
        }
        for (text, replacement) in redactions { failure.message = failure.message.replacing(text, with: replacement) }

        // Erasure does not reach the log, so an error about the data is given only by its code.
        var errors = failure.code
        if let reported, reported.blame != .input, failure.blame != .input {
            // The message of a failed import begins with the file or the member that was being read.
            errors += ": \(reported.description.split(separator: ": ").last ?? "")"
        } else if reported == nil, failure.blame == .service {
            errors = output.errors
        }
        if let filename { errors.replace(filename, with: "(file)") }
        logger.log(
            level: reported != nil && failure.blame == .input ? .notice : .warning, "\(logLine)",
            metadata: ["status": "\(output.status)", "errors": "\(errors.suffix(2000))"])
        return failure
    }

    private func unreportedFailure(of output: ChildOutput, in folder: String) -> CommandFailure {
        // The exit codes of `quorum_data/whisper/_job.py`.
        let isPythonOutOfSpace = python != nil && output.status == .exited(3)
        let isPythonOutOfMemory = python != nil && output.status == .exited(4)
        // A full disk has no room for a report either.
        if isPythonOutOfSpace || isDiskFull(at: folder) {
            return CommandFailure("disk_full", explanation: DomainError.diskFull.message)
        }
        var code = "failed"
        let message: Message
        switch output.status {
        case .exited(0): message = "\(subject): the result cannot be read; try again."
        case _ where isPythonOutOfMemory, .signaled(SIGKILL), .signaled(SIGXCPU):
            code = CrashCode.killed.rawValue
            message =
                "\(subject): processing took more processor time or memory than allowed; split it into smaller files."
        case .exited: message = output.errorLine ?? "\(subject): processing failed; see the server's log."
        case .signaled where output.mentionsFailedAllocation:
            code = CrashCode.allocationFailed.rawValue
            message = "\(subject): it expands beyond the memory limit; split it into smaller files."
        case .signaled(let signal):
            code = CrashCode.crashed.rawValue
            message = "\(subject): processing crashed (signal \(signal)); the file may be damaged. \(crashAdvice)"
        }
        var failure = CommandFailure(code, explanation: message)
        failure.blame = .service
        return failure
    }

    private func isDiskFull(at folder: String) -> Bool {
        let path = folder + "/probe"
        defer { unlink(path) }
        do throws(FileError) {
            try OutputFile(creating: path, replacing: true).write([UInt8](repeating: 1, count: 1 << 16))
            return false
        } catch {
            return error.code == .full
        }
    }
}

extension ChildOutput {
    /// The last line of the form `{"error": …}`.
    fileprivate var reportedFailure: CommandFailure? {
        struct Report: Decodable { let error: CommandFailure }
        return text.split(separator: "\n").reversed().lazy.compactMap {
            try? JSONDecoder().decode(Report.self, from: Data($0.utf8)).error
        }.first
    }

    /// The last line that starts with "error: ", which is all that a usage error leaves.
    fileprivate var errorLine: Message? {
        let prefix = "error: "
        let line = errors.split(separator: "\n").last { $0.lowercased().hasPrefix(prefix) }
        return line.map { Message(verbatim: String($0.dropFirst(prefix.count))) }
    }

    /// Swift and C++ cannot recover from a failed allocation, but say so.
    fileprivate var mentionsFailedAllocation: Bool {
        ["failed to allocate", "Could not allocate memory", "out of memory", "bad_alloc"].contains {
            errors.contains($0)
        }
    }
}
