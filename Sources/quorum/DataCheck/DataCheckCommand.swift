import ArgumentParser
import AudioChunker
import CommandSupport
import DataChecks
import DataCommands
import DataMeasures
import Foundation
import LabelWorker
import QuorumCore

/// `quorum data-check`: the child processes with which the server checks and corrects an uploaded dataset.
struct DataCheckCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "data-check", abstract: "Used by the server to check and correct an uploaded dataset.",
        shouldDisplay: false, subcommands: [Unpack.self, Measure.self, Correct.self])

    struct Step: ParsableArguments {
        @Argument var folder: String
        @Argument var request: String
        @Argument var output: String
        @OptionGroup var limits: LookupCommand.Limits

        /// Runs `body` among the uploaded files, so that results and errors name them as their user does.
        ///
        /// - Parameter body: Gets the request, and the absolute paths of the check's folder and of a new one to fill.
        func run<Request: Decodable>(
            _ body: (Request, _ folder: String, _ output: String) throws -> some Encodable
        ) async throws {
            _ = ResourceLimits.forbidNetwork()
            let request = try JSONDecoder().decode(Request.self, from: Data(contentsOf: URL(filePath: request)))
            let folder = URL(filePath: folder).absoluteURL.path
            let output = URL(filePath: output).absoluteURL.path
            try await limits.run {
                try FileManager.default.createDirectory(atPath: output, withIntermediateDirectories: false)
                guard FileManager.default.changeCurrentDirectoryPath(folder + "/files") else {
                    throw CommandFailure("unreadable", explanation: "the files have been deleted; upload them again")
                }
                FileHandle.standardOutput.write(try JSONEncoder().encode(body(request, folder, output)))
            }
        }
    }

    struct Unpack: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "unpack", abstract: "Unpack an uploaded archive, and list its files.")

        @OptionGroup var step: Step

        func run() async throws {
            try await step.run { (name: String, _, output) in try DataCheckCommand.steps.unpack(name, into: output) }
        }
    }

    struct Measure: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "measure",
            abstract: "Write the report, the cleaned splits and the rows with likely wrong labels.")

        @OptionGroup var step: Step

        func run() async throws {
            try await step.run { (run: DataCheck.Run, _, output) in
                try DataCheckCommand.steps.measure(run, into: output)
            }
        }
    }

    struct Correct: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "correct", abstract: "Write the files with the settled labels, and clean them.")

        @OptionGroup var step: Step

        func run() async throws {
            try await step.run { (request: DataCheck.Correction, folder, output) in
                try DataCheckCommand.steps.correct(request, in: folder, into: output)
            }
        }
    }

    private static var steps: DataCheckSteps {
        let status = StatusLine(isShown: false, printsLines: true)
        return DataCheckSteps(
            measureSettings: { try .commandLineDefaults(file: $0) },
            onProgress: { status.show($0, fraction: $1) })
    }
}
