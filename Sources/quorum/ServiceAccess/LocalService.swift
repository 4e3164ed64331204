import ArgumentParser
import BatchPrediction
import CommandSupport
import DataCommands
import DataMeasures
import DatasetReader
import ModelClient
import QuorumCore
import VectorSources
import VersionMeasures

/// Gives the data commands the frozen versions of a data folder, and the clients of model servers.
struct LocalService: ServiceAccess {
    func withVersion(
        _ version: FrozenVersionOptions,
        _ body: (Dataset, (any VersionRecordings)?, _ tasks: [[TaskID]]?) async throws -> Void
    ) async throws {
        try await version.withInput { input, recordings, tasks in try await body(input, recordings, tasks) }
    }

    func dataset(of version: FrozenVersionOptions) async throws -> Dataset { try await version.input() }

    func size(of version: FrozenVersionOptions) -> InputSize? {
        (try? version.location()).map { InputSize(versionIn: $0.folder) }
    }

    func acceptProblems(of version: FrozenVersionOptions, in settings: inout MeasureSettings) async throws {
        settings.accept(try await version.acceptedProblems())
    }

    func evaluate(
        models: [String], predictions: [ModelPredictions], on input: Dataset, of version: FrozenVersionOptions,
        options: EvaluationOptions, settings: MeasureSettings
    ) async throws -> Evaluation {
        let evaluated = try await version.evaluatedVersion(models: models)
        return try evaluated.evaluate(evaluated.held + predictions, on: input, options: options, settings: settings)
    }

    func check(address: String, of option: String) throws { try ModelOptions.check(address: address, of: option) }

    func embeddingModel(named name: String, at address: String, status: StatusLine) throws -> any EmbeddingModel {
        let key = try ModelOptions.key(in: nil)
        let notices = RetryNotices(status)
        return ServedModel(EmbeddingClient(url: address, model: name, key: key, onRetry: notices.report))
    }

    func recogniser(named name: String, at address: String?) -> (any Recogniser)? {
        let server = address.map { ["--endpoint=" + $0] } ?? []
        return try? ModelOptions.parse(server + ["--model=" + name])
    }
}

extension StoredRecordings: VersionRecordings {}

extension ModelOptions: Recogniser {
    func transcribe(_ recordings: [String], into file: String, status: StatusLine) async throws {
        let summary = try await PredictionRun(
            model: self, limits: ModelLimitOptions.parse([]), reading: InputSettings(language: nil), out: file,
            retriesFailed: false, status: status
        ).perform(on: recordings)
        if let stop = summary.stopped { throw CommandFailure(stop.code, "--recogniser: " + stop.message) }
        if !summary.isComplete { status.print("warning: " + summary.text) }
    }
}
