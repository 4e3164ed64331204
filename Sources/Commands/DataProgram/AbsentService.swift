import CommandSupport
import DataCommands
import DataMeasures
import DatasetReader
import QuorumCore
import VectorSources

/// Refuses the options of the data commands that need the labeling service.
struct AbsentService: ServiceAccess {
    private var refusal: CommandFailure {
        CommandFailure("usage", "this program has no frozen versions and no model clients; use quorum")
    }

    func withVersion(
        _: FrozenVersionOptions, _: (Dataset, (any VersionRecordings)?, _ tasks: [[TaskID]]?) async throws -> Void
    ) throws {
        throw refusal
    }

    func dataset(of _: FrozenVersionOptions) throws -> Dataset { throw refusal }

    func size(of _: FrozenVersionOptions) -> InputSize? { nil }

    func acceptProblems(of _: FrozenVersionOptions, in _: inout MeasureSettings) throws { throw refusal }

    func evaluate(
        models _: [String], predictions _: [ModelPredictions], on _: Dataset, of _: FrozenVersionOptions,
        options _: EvaluationOptions, settings _: MeasureSettings
    ) throws -> Evaluation {
        throw refusal
    }

    func check(address _: String, of _: String) throws { throw refusal }

    func embeddingModel(named _: String, at _: String, status _: StatusLine) throws -> any EmbeddingModel {
        throw refusal
    }

    func recogniser(named _: String, at _: String?) throws -> (any Recogniser)? { throw refusal }
}
