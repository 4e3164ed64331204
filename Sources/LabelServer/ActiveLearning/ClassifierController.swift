import ActiveLearning
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The built-in model, which learns from a project's labels.
struct ClassifierController: Controller {
    let tag = APITag.models
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/classifier", name: "get_classifier",
            summary: "Get the built-in model and its learning curve",
            access: .member(.results, scopes: [.read]),
            response: .json(ClassifierStatusJSON.self)
        ) { _, context in
            try await status(of: context.project)
        }

        Endpoint(
            .put, "projects/:project/classifier", name: "start_classifier",
            summary: "Have the built-in model learn from the labels, or train it again now",
            access: .member(.curate, scopes: [.manage]),
            body: .json(ClassifierDraft.self),
            response: .json(ClassifierStatusJSON.self)
        ) { _, context, draft in
            let features = try await features(named: draft.features, in: context.project)
            try await store.models.startBuiltInModel(with: features, in: context.project, by: context.user.id, at: .now)
            return try await status(of: context.project)
        }

        Endpoint(
            .delete, "projects/:project/classifier", name: "stop_classifier",
            summary: "Stop training the built-in model",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.models.stopBuiltInModel(in: context.project, by: context.user.id, at: .now)
        }
    }

    private func features(named name: String?, in project: ProjectID) async throws -> BuiltInModel.Features {
        let asked: BuiltInModel.Features? = try name.map { try FieldRules.choice($0, field: "features") }
        if asked == nil, let present = try await store.models.builtInModel(of: project) { return present.features }
        let isLarge = try await store.statistics.hasMore(
            than: ClassifierEmbeddings.maxDefaultTasks, tasksOrAnswersIn: project)
        guard asked == .embeddings || asked == nil && !isLarge else { return .words }
        guard let command = try await ClassifierEmbeddings.installCommand() else { return .embeddings }
        guard asked == nil else {
            throw DomainError(
                .conflict, "Embeddings need more packages; ask the operator to run: \(command)", field: "features")
        }
        return .words
    }

    private func status(of project: ProjectID) async throws -> ClassifierStatusJSON {
        let form = try await store.projects.project(project).form
        return ClassifierStatusJSON(
            classifier: try await store.models.builtInModel(of: project).map(ClassifierJSON.init),
            questions: form.textFields.isEmpty ? [] : form.singleLabelQuestions.map(\.name),
            minLabels: try await store.models.minLabelsOfBuiltInModel(in: project))
    }
}

private struct ClassifierDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["features": .cases(of: BuiltInModel.Features.self)]

    /// By default they stay as they are. At first, they are `embeddings` if the extra `models` is installed and the
    /// project has at most 50,000 tasks.
    let features: String?
}

private struct ClassifierStatusJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ClassifierStatus"

    /// The built-in model, or null unless the project uses it.
    @Nullable var classifier: ClassifierJSON?
    /// The questions that it can learn.
    let questions: [String]
    /// The number of labels outside the sample that its first training needs.
    let minLabels: Int
}

/// A linear classifier that is retrained while people label.
private struct ClassifierJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Classifier"

    struct Point: Codable, Sendable {
        /// The number of labels that it learned from, oldest first.
        let labels: Int
        /// Its accuracy on the sample.
        let accuracy: QualityJSON.Share
    }

    /// What it reads: TF-IDF of words, or embeddings.
    let features: BuiltInModel.Features
    /// The name of its latest predictions, such as `built-in@3`. null until it has been trained.
    @Nullable var model: String?
    /// When they were written.
    @Nullable var trainedAt: DateTime?
    /// Whether it is training, or is about to.
    let isTraining: Bool
    /// The share of its texts that the current training has read. null unless one is under way.
    @Nullable var progress: Double?
    /// The number of labels that people have given outside the sample.
    let labels: Int
    /// After how many more of those it trains again.
    let missingLabels: Int
    /// Why the last training failed, or null.
    @Nullable var failure: BuiltInModel.Failure?
    /// The learning curve. It is empty until 30 tasks of the sample have a label.
    let curve: [Point]

    init(_ state: BuiltInModel) {
        features = state.features
        model = state.name
        trainedAt = state.trainedAt?.dateTime
        isTraining = state.isBusy
        progress = state.progress
        labels = state.labels
        missingLabels = state.missingLabels
        failure = state.failure
        curve = state.curve.map {
            Point(labels: $0.labels, accuracy: .init(compared: $0.compared, matched: $0.matched, within: $0.interval))
        }
    }
}
