package import ArgumentParser
package import CommandSupport
package import DataMeasures
package import DatasetReader
package import QuorumCore
package import VectorSources

/// What the data commands need of the labeling service: frozen versions, and the models behind its clients.
///
/// The program passes this in, so that the data commands build without the database and the HTTP stack.
package protocol ServiceAccess: Sendable {
    /// Calls `body` with a version, a decoder if its recordings have to be downloaded, and the task of each row.
    func withVersion(
        _ version: FrozenVersionOptions,
        _ body: (Dataset, (any VersionRecordings)?, _ tasks: [[TaskID]]?) async throws -> Void
    ) async throws

    /// Reads a version without downloading its recordings.
    func dataset(of version: FrozenVersionOptions) async throws -> Dataset

    /// Returns nil if the options name no version.
    func size(of version: FrozenVersionOptions) -> InputSize?

    /// Adds the problems that people have accepted for a version to the settings.
    func acceptProblems(of version: FrozenVersionOptions, in settings: inout MeasureSettings) async throws

    /// Scores the predictions that the version's project holds of `models`, and then `predictions`.
    func evaluate(
        models: [String], predictions: [ModelPredictions], on input: Dataset, of version: FrozenVersionOptions,
        options: EvaluationOptions, settings: MeasureSettings
    ) async throws -> Evaluation

    /// Throws a usage error unless the value of `option` is the address of a model server.
    func check(address: String, of option: String) throws

    /// Returns a model behind OpenAI's embeddings API.
    func embeddingModel(named name: String, at address: String, status: StatusLine) throws -> any EmbeddingModel

    /// Returns nil if the name or the address is invalid. Without an address, the model runs on this machine.
    func recogniser(named name: String, at address: String?) throws -> (any Recogniser)?
}

/// Decodes the recordings of a version from its media storage.
package protocol VersionRecordings: AudioReading {
    /// Throws if recordings were skipped, because the storage failed or reading was cancelled.
    func checkComplete() throws
}

/// A speech recognition model.
package protocol Recogniser {
    /// Writes the transcripts of recordings to a file of predictions, or continues that file.
    func transcribe(_ recordings: [String], into file: String, status: StatusLine) async throws
}

/// A data command that has options for a frozen version or a model.
protocol ServiceUsingCommand: ParsableCommand {
    func run(service: any ServiceAccess) async throws
}

extension ServiceAccess {
    /// Runs a command of any kind, and passes this service to the commands that use it.
    @MainActor package func run(_ command: sending any ParsableCommand) async throws {
        if let command = command as? any ServiceUsingCommand {
            try await command.run(service: self)
        } else if var command = command as? any AsyncParsableCommand {
            try await command.run()
        } else {
            var command = command
            try command.run()
        }
    }
}
