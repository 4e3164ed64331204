import LabelStudioXML
import QuorumCore
import ServiceRecords
import Synchronization

/// Gets predictions from a Label Studio ML backend, in batches of tasks.
final class LabelStudioClient: Predictor {
    /// Leaves room for JSON's escapes within the 1 MB that nginx accepts by default.
    private static let maxBatchBytes = 512 << 10
    /// A version with this many digits may be a time in seconds.
    private static let digitsOfTime = 10

    let isPaid: Bool
    private let settings: ModelSettings

    private let project: Int64
    private let backend: LabelStudioBackend
    private let audio: any ModelAudio
    /// The user's configuration, or a derived one for each medium that the tasks can have.
    private let configs: Result<[LabelConfig], LabelConfigError>
    private let takesBatches = Atomic(true)

    init(_ settings: ModelSettings, question: ModelQuestion, server: ModelServer, audio: any ModelAudio) {
        self.settings = settings
        self.audio = audio
        isPaid = settings.isPaid(hasKey: server.key != nil)
        project = question.project
        backend = LabelStudioBackend(server, question: question)
        configs = Result { () throws(LabelConfigError) in
            if let xml = settings.labelConfig { return [try LabelConfig(parsing: xml, for: question.form)] }
            guard !question.form.backendQuestions.isEmpty else {
                throw LabelConfigError(
                    "A Label Studio backend can answer none of the questions; choose another protocol.")
            }
            return (question.medium.map { [$0] } ?? [.text, .audio]).map { LabelConfig(for: question.form, medium: $0) }
        }
    }

    func prepare() async throws -> String? {
        let (config, version) = try await setUp()
        guard let version, settings.version == nil else { return nil }
        // Some backends make up a version at each setup. To go by it would send every task again in every run.
        if version.count(where: \.isNumber) >= Self.digitsOfTime { try await Task.sleep(for: .seconds(1)) }
        return try await backend.setUp(config) == version ? version : nil
    }

    func batchLength(of items: ArraySlice<ModelItem>) -> Int {
        guard takesBatches.load(ordering: .relaxed) else { return 1 }
        var bytes = 0
        let batch = items.prefix(settings.limits.batchSize).prefix { item in
            bytes += item.textBytes
            return bytes <= Self.maxBatchBytes && item.medium == items.first?.medium
        }
        return max(1, batch.count)
    }

    func estimatedUsage(of items: [ModelItem]) -> ModelUsage {
        ModelUsage(requests: 1, audioSeconds: items.audioSeconds)
    }

    func predict(_ items: [ModelItem]) async throws -> ModelResponse {
        let medium = items[0].medium
        guard let config = try validConfigs().first(where: { $0.medium == medium }) else {
            let problem = ModelProblem(.rejected, detail: "the labeling configuration is not for \(medium.rawValue)")
            return ModelResponse(outcomes: items.map { _ in .failed(problem) }, usage: .zero)
        }
        let tasks = try items.map { try task(for: $0, config: config) }
        var predictions = try await backend.predict(tasks, with: config).predictions()
        // Whatever comes back for a single task is about that task, even if it is nothing.
        if items.count == 1 { predictions = [predictions.flatMap { $0 }] }
        guard predictions.count == items.count else {
            // Many backends read only the first task, and some leave out those in which they find nothing.
            takesBatches.store(false, ordering: .relaxed)
            throw ModelError(
                .incompleteResponse,
                detail: "it has results for \(predictions.count) of \(items.count) tasks; set the batch size to 1")
        }
        return ModelResponse(outcomes: zip(predictions, items).map { config.outcome(of: $0, for: $1) })
    }

    /// Sets the backend up with the first configuration that it accepts. One for audio may refuse that for texts.
    private func setUp() async throws -> (LabelConfig, version: String?) {
        var refusal: ModelError?
        for config in try validConfigs() {
            do {
                return (config, try await backend.setUp(config))
            } catch let error as ModelError where [.serverError, .rejected].contains(error.problem.code) {
                refusal = refusal ?? error
            }
        }
        throw refusal ?? ModelError(.rejected)
    }

    private func validConfigs() throws(ModelError) -> [LabelConfig] {
        try configs.mapError { ModelError(.rejected, detail: $0.message.text) }.get()
    }

    /// People's answers and other models' predictions are never sent.
    private func task(for item: ModelItem, config: LabelConfig) throws -> JSONTree {
        .object([
            "id": .number("\(item.id)"), "project": .number("\(project)"),
            "data": try config.data(of: item, audio: audio), "meta": .object([:]), "is_labeled": .bool(false),
            "annotations": .array([]), "predictions": .array([]),
        ])
    }
}

extension ModelItem {
    fileprivate var medium: MediaKind { audio == nil ? .text : .audio }

    fileprivate var textBytes: Int {
        guard case .text(let span) = content else { return 0 }
        return [span.text, span.pair?.a, span.pair?.b, span.metadata].reduce(0) { $0 + ($1?.utf8.count ?? 0) }
    }
}
