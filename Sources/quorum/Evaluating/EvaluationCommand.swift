import ArgumentParser
import AudioChunker
import CommandSupport
import DataCommands
import LabelServices
import QuorumCore
import VersionMeasures

/// `quorum evaluation`: the child processes with which the server compares models on a version.
struct EvaluationCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "evaluation", abstract: "Used by the server to compare models on a version.",
        shouldDisplay: false, subcommands: [Read.self, Score.self, ScoreTraining.self])

    struct Read: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "read", abstract: "Rewrite uploaded tables as plain Parquet files.")

        @Argument(transform: { EvaluationFolder($0) }) var folder: EvaluationFolder
        @OptionGroup var limits: LookupCommand.Limits

        func run() async throws {
            _ = ResourceLimits.forbidNetwork()
            try await limits.run { try UploadedEvaluation(in: folder).read() }
        }
    }

    struct Score: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "score", abstract: "Score those files and the project's models.")

        @Argument(transform: { EvaluationFolder($0) }) var folder: EvaluationFolder
        @OptionGroup var frozen: FrozenVersionOptions
        @OptionGroup var limits: LookupCommand.Limits

        func run() async throws {
            try await limits.run {
                let evaluation = try UploadedEvaluation(in: folder)
                let version = try await frozen.evaluatedVersion(models: evaluation.storedModels())
                try await frozen.withInput { input, recordings, _ in
                    try evaluation.score(on: input, of: version, recordings: recordings)
                }
            }
        }
    }

    struct ScoreTraining: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "training", abstract: "Compare the transcripts of a trained model with those of its base.")

        @Argument var before: String
        @Argument var after: String
        @Option var question: String?
        @OptionGroup var frozen: FrozenVersionOptions

        func run() async throws {
            try await CommandFailure.reporting(json: true) {
                let version = try await frozen.evaluatedVersion(models: [])
                let comparison = try TrainingComparison(before: before, after: after, question: question)
                try await frozen.withInput { input, recordings, _ in
                    print(try comparison.score(on: input, of: version, recordings: recordings).storedJSON())
                }
            }
        }
    }
}
