import ArgumentParser
import Foundation
import LabelServices
import LabelWorker
import ModelClient
import QuorumCore

/// A worker runs this for caption jobs, so that a series of files loads their model once.
///
/// Each line of standard input is a `ChildRequest`, and is answered by a line with the command's exit code.
struct PredictSeriesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "predict-series",
        abstract: "Run quorum predict for each line of input, and keep its model loaded.",
        shouldDisplay: false)

    func run() async throws {
        let replies = FileHandle(fileDescriptor: fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3))
        var model: (any Sendable)?
        defer { withExtendedLifetime(model) {} }
        while let line = try await blocking({ readLine() }) {
            let request = try JSONDecoder().decode(ChildRequest.self, from: Data(line.utf8))
            try Self.redirect(STDOUT_FILENO, to: request.outputPath)
            try Self.redirect(STDERR_FILENO, to: request.errorPath)
            let command = try PredictCommand.parse(Array(ChildArguments.expand(request.commandLine).dropFirst()))
            model = try command.model.localModel()?.keepLoaded()
            var code = ExitCode.success
            // Any other error ends this process as it would end the command.
            do { try await command.run() } catch let exit as ExitCode { code = exit }
            fflush(nil)
            try replies.write(contentsOf: Data("\(code.rawValue)\n".utf8))
        }
    }

    private static func redirect(_ descriptor: Int32, to path: String) throws {
        let file = try FileHandle(forWritingTo: URL(filePath: path))
        defer { try? file.close() }
        guard dup2(file.fileDescriptor, descriptor) >= 0 else { throw CocoaError(.fileWriteUnknown) }
    }
}
