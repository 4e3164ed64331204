import ArgumentParser
import DurableFiles
import Foundation
package import QuorumCore

/// An error of one of Quorum's modules, which a command reports as a message instead of a crash.
package protocol ReportableError: Error {
    var commandFailure: CommandFailure { get }
}

extension CommandFailure {
    /// Converts an error from one of Quorum's modules, or a full disk. Returns nil for any other error.
    package init?(_ error: any Error) {
        let isDiskFull = SystemError.isDiskFull(error)
        if let failure = error as? CommandFailure {
            self = failure
        } else if let error = error as? any ReportableError {
            self = error.commandFailure
        } else if isDiskFull {
            let path = (error as? CocoaError)?.filePath
            self.init("unwritable", "The disk is full; free some space and try again.", path: path)
        } else {
            return nil
        }
        if isDiskFull { blame = .diskFull }
    }

    /// Returns a copy that blames the disk, if the disk is full.
    package func blamingDisk(if isDiskFull: Bool) -> CommandFailure {
        var failure = self
        if isDiskFull { failure.blame = .diskFull }
        return failure
    }

    /// The texts for standard error and standard output. A server always gets JSON, and anybody else on request.
    func lines(json: Bool) throws -> (error: String, output: String) {
        let printsJSON = json || Surface.current == .server
        let output = printsJSON ? try CommandOutput.json(["error": self], keys: .convertToSnakeCase) + "\n" : ""
        return ("error: \(message)\n", output)
    }

    /// Prints the error and ends the command.
    package func report(json: Bool) throws -> Never {
        let lines = try lines(json: json)
        try? FileHandle.standardError.write(contentsOf: Data(lines.error.utf8))
        print(lines.output, terminator: "")
        throw ExitCode(exitCode)
    }

    /// Tells the server that started this process, if one did, of an error that the command has not reported.
    static func reportToServer(_ error: any Error) {
        guard Surface.current == .server, let lines = try? CommandFailure(error)?.lines(json: true) else { return }
        print(lines.output, terminator: "")
    }

    /// Runs a command's work. If that fails, prints the error and ends the command.
    package static func reporting(json: Bool, _ body: () async throws -> Void) async throws {
        do {
            try await body()
        } catch {
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }
}
