import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The labels that are new since a project's latest model, and how many of them cause `training.ready`.
struct RetrainingController: Controller {
    let tag = APITag.models
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/model/retraining", name: "get_retraining",
            summary: "Count the labels that are new since the latest model",
            access: .member(.results, scopes: [.read]),
            response: .json(RetrainingJSON.self)
        ) { _, context in
            RetrainingJSON(try await store.models.retraining(of: context.project))
        }

        Endpoint(
            .put, "projects/:project/model/retraining", name: "set_retraining_threshold",
            summary: "Set how many new labels cause a training.ready event",
            access: .member(.curate, scopes: [.manage]),
            body: .json(RetrainingDraft.self),
            response: .json(RetrainingJSON.self)
        ) { _, context, draft in
            guard Retraining.thresholdRange.contains(draft.threshold) else {
                throw DomainError.invalid(
                    "threshold", "Enter a number of labels from 1 to \(Retraining.thresholdRange.upperBound).")
            }
            try await store.models.setRetrainingThreshold(
                draft.threshold, of: context.project, by: context.user.id, at: .now)
            return RetrainingJSON(try await store.models.retraining(of: context.project))
        }
    }
}

private struct RetrainingDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["threshold": .range(Retraining.thresholdRange)]

    /// The number of new labels at which the event `training.ready` is sent.
    let threshold: Int
}

private struct RetrainingJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Retraining"

    /// The latest model.
    @Nullable var model: String?
    /// The time of its first prediction.
    @Nullable var since: DateTime?
    /// The labels that people gave or changed since then.
    let labels: Int
    /// Those of them that no event has announced yet.
    let newLabels: Int
    /// The number of new labels at which the event `training.ready` is sent.
    let threshold: Int
    /// Whether an active webhook subscribes to `training.ready`.
    let hasWebhook: Bool

    init(_ status: Retraining) {
        model = status.model?.name
        since = status.model?.predictedAt.dateTime
        labels = status.labels
        newLabels = status.newLabels
        threshold = status.threshold
        hasWebhook = status.hasWebhook
    }
}
