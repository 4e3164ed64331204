import ArgumentParser
import AudioChunker
import AudioMeasures
import DataChecks
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import LabelServices
import QuorumCore
import TableIO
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
            try await limits.run {
                let request: EvaluationRequest = try decoded(folder.request)
                let names = try request.filename.map(unpack) ?? []
                guard (1...EvaluationRequest.maxModels).contains(Set(names + request.models).count) else {
                    throw CommandFailure(
                        "usage", explanation: "Choose from 1 to \(EvaluationRequest.maxModels) models or files.")
                }
                for (number, name) in names.enumerated() {
                    try DatasetFiles.read("\(folder.unpacked)/\(name)")
                        .writeParquet(to: folder.table(number), classLabels: nil)
                }
                try JSONEncoder().encode(names).write(to: URL(filePath: folder.names))
            }
        }

        private func unpack(_ filename: String) throws -> [String] {
            try FileManager.default.createDirectory(atPath: folder.unpacked, withIntermediateDirectories: false)
            guard Archive.fileExtension(of: filename) != nil else {
                try FileManager.default.moveItem(atPath: folder.upload, toPath: "\(folder.unpacked)/\(filename)")
                return [filename]
            }
            var allowance = Archive.Allowance()
            allowance.add(packedBytes: Int64(try FileHandle(forReadingFrom: URL(filePath: folder.upload)).seekToEnd()))
            return try Archive.unpack(folder.upload, into: folder.unpacked, &allowance)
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
                let request: EvaluationRequest = try decoded(folder.request)
                let files: [String] = try decoded(folder.names)
                let version = try await frozen.evaluatedVersion(models: request.models.filter { !files.contains($0) })
                let uploaded = try files.enumerated().map { number, name in
                    ModelPredictions(
                        try DatasetFiles.read(folder.table(number)), origin: name, model: name,
                        column: request.predictionColumn)
                }
                func rank(_ model: ModelPredictions) -> Int { request.models.firstIndex(of: model.origin) ?? .max }
                let models = (version.held + uploaded).sorted { rank($0) < rank($1) }
                var options = EvaluationOptions()
                options.slices = request.slices
                options.ignoresGroups = request.ignoresGroups
                options.question = request.question
                options.kind = request.kind.flatMap { .init(rawValue: $0.rawValue) }
                options.missing = .init(rawValue: request.missing.rawValue) ?? .refuse
                try await frozen.withInput { input, recordings, _ in
                    guard input.splits.contains(where: { $0.name == Split.test.rawValue }) else {
                        throw CommandFailure(
                            "usage", explanation: "This version has no test split; freeze one that has.")
                    }
                    let audio: any AudioReading = recordings ?? AudioFileReader()
                    let settings = MeasureSettings(
                        threads: ProcessInfo.processInfo.activeProcessorCount, exampleLimit: 5, audio: audio)
                    let evaluation = try version.evaluate(models, on: input, options: options, settings: settings)
                    try recordings?.checkComplete()
                    try AtomicFile.write(evaluation.json(), to: folder.result)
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
                let models = try [before, after].map { try ModelPredictions(path: $0, column: "prediction") }
                var options = EvaluationOptions()
                options.kind = .text
                options.question = question
                // Clips that are too long for Whisper have no transcript.
                options.missing = .skip
                try await frozen.withInput { input, recordings, _ in
                    let audio: any AudioReading = recordings ?? AudioFileReader()
                    let settings = MeasureSettings(threads: 1, exampleLimit: 5, audio: audio)
                    let evaluation = try version.evaluate(models, on: input, options: options, settings: settings)
                    try recordings?.checkComplete()
                    print(try evaluation.trainingResult(tasks: version.tasks).storedJSON())
                }
            }
        }
    }
}

private func decoded<Value: Decodable>(_ path: String) throws -> Value {
    try JSONDecoder().decode(Value.self, from: Data(contentsOf: URL(filePath: path)))
}
