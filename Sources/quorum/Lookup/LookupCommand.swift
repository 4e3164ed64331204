import ArgumentParser
import AudioChunker
import CommandSupport
import Foundation
import LabelServices
import LabelStore
import QuorumCore
import VersionMeasures

/// `quorum lookup`: the child processes with which the server answers "Is this in the data?".
struct LookupCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lookup", abstract: "Used by the server to look for copies of a text or a recording.",
        shouldDisplay: false, subcommands: [Decode.self, Compare.self])

    struct Limits: ParsableArguments {
        @Option var limitMemory: UInt64?
        @Option var limitCPU: UInt64?

        /// Runs `body` within the limits, and reports its error as JSON.
        func run(_ body: () async throws -> Void) async throws {
            do {
                try ResourceLimits(memory: limitMemory, processorSeconds: limitCPU).apply()
                try await body()
            } catch {
                guard let failure = CommandFailure(error) else { throw error }
                try failure.report(json: true)
            }
        }
    }

    struct Decode: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "decode", abstract: "Convert a recording to a plain WAV file.")

        @Argument var input: String
        @Argument var output: String
        @OptionGroup var limits: Limits

        func run() async throws {
            _ = ResourceLimits.forbidNetwork()
            try await limits.run { try DecodedRecording(at: input).write(to: output) }
        }
    }

    struct Compare: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "compare", abstract: "Compare a text or a WAV file with a project's tasks.")

        @Argument var request: String
        @OptionGroup var location: DataFolderOptions
        @OptionGroup var limits: Limits

        func run() async throws {
            let request = try JSONDecoder().decode(LookupRequest.self, from: Data(contentsOf: URL(filePath: request)))
            try await limits.run {
                let output = try await location.folder.withStoreAndMedia { store, media in
                    let lookup = try await TaskLookup(
                        store: store, project: store.projects.project(request.project), filter: request.filter)
                    guard let path = request.recording else { return try await lookup.find(text: request.text ?? "") }
                    return try await lookup.find(recording: path, in: media)
                }
                FileHandle.standardOutput.write(try JSONEncoder().encode(output))
            }
        }
    }
}
