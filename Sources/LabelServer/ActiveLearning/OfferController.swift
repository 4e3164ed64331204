import ActiveLearning
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Accepting predictions within an error budget.
struct OfferController: Controller {
    private static let maxListed = 20

    let tag = APITag.models
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/offers", name: "list_offers",
            summary: "List the latest offers, newest first",
            access: .member(.results, scopes: [.read]),
            response: .json(OfferListJSON.self)
        ) { _, context in
            let (offers, looks) = try await store.models.offers(in: context.project, limit: Self.maxListed)
            return OfferListJSON(offers: offers.map(OfferJSON.init), looks: looks)
        }

        Endpoint(
            .post, "projects/:project/offers", name: "create_offer",
            summary: "Find the tasks that a model may label within an error budget",
            access: .member(.curate, scopes: [.manage]),
            body: .json(OfferDraft.self),
            response: .json(OfferJSON.self, status: .created)
        ) { _, context, draft in
            guard draft.budget > 0, draft.budget < 1 else {
                throw DomainError.invalid(
                    "budget", "The budget is \(draft.budget); give a share between 0 and 1, such as 0.02.")
            }
            return try await OfferJSON(
                OfferService(store: store).offer(
                    for: FieldRules.name(draft.model, field: "model", maxLength: AcceptanceDraft.maxNameLength),
                    budget: draft.budget, isDeclaredIndependent: draft.independent ?? false, in: context.project,
                    by: context.user.id))
        }

        Endpoint(
            .post, "projects/:project/offer-choices", name: "create_offer_choices",
            summary: "Make offers for budgets of 2, 5 and 10% in one look at the sample",
            access: .member(.curate, scopes: [.manage]),
            body: .json(OfferChoicesDraft.self),
            response: .json([OfferJSON].self, under: "offers")
        ) { _, context, draft in
            try await OfferService(store: store).choices(
                for: FieldRules.name(draft.model, field: "model", maxLength: AcceptanceDraft.maxNameLength),
                isDeclaredIndependent: draft.independent ?? false, in: context.project, by: context.user.id
            ).map(OfferJSON.init)
        }

        Endpoint(
            .post, "projects/:project/offers/:offer/acceptances", name: "accept_offer",
            summary: "Accept an offer's predictions as labels",
            access: .member(.curate, scopes: [.manage]),
            body: .json(OfferAcceptanceDraft.self),
            response: .json(AcceptanceJSON.self, status: .created)
        ) { _, context, draft in
            try await AcceptanceJSON(
                OfferService(store: store).accept(
                    context.id("offer"), withoutLabels: Set(draft.withoutLabels ?? []), in: context.project,
                    by: context.user.id))
        }
    }
}

private struct OfferDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["model": .nonEmptyString]

    let model: String
    let budget: Double
    /// Confirms that a model which is newer than labels of the sample was neither trained nor prompted on them.
    let independent: Bool?
}

private struct OfferChoicesDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["model": .nonEmptyString]

    /// The name of the predictions, with their version.
    let model: String
    /// Confirms that a model which is newer than labels of the sample was neither trained nor prompted on them.
    let independent: Bool?
}

private struct OfferAcceptanceDraft: Decodable, Sendable {
    /// Predictions with these labels are left to people.
    let withoutLabels: [String]?
}

private struct OfferListJSON: Codable, Sendable {
    /// The latest 20.
    let offers: [OfferJSON]
    /// The number of looks at the sample so far. Each further one gives a more cautious offer.
    let looks: Int
}

/// The tasks that a model may label within an error budget, with 95% confidence for all of a project's offers together.
private struct OfferJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Offer"
    private static let maxListed = 100

    struct Label: Codable, Sendable {
        /// The predicted label of the first question that has a single one. Empty if there is none.
        let label: String
        /// The number of offered tasks with this prediction.
        let tasks: Int
        /// How often such predictions are right in the sample.
        let accuracy: QualityJSON.Share
    }

    let id: OfferID
    /// The name of the predictions, with their version.
    let model: String
    /// The share of all tasks that may get a wrong label from a model, including those accepted earlier.
    let budget: Double
    /// The number of all tasks, without gold and discarded ones.
    let projectTasks: Int
    /// The number of tasks in the sample.
    let sampleSize: Int
    /// Which look at the sample it rests on, from 1.
    let look: Int
    /// The number of budgets that share that look's risk.
    let choices: Int
    /// Its part of the 5% risk.
    let risk: Double
    /// Whether it rests on a manager's word that the model has not learned from the sample.
    let isDeclared: Bool
    /// The lowest score that is taken, or null if none is high enough.
    @Nullable var threshold: Double?
    /// The most tasks that are taken from one group, or null if there is no such limit.
    @Nullable var groupLimit: Int?
    /// The number of waiting tasks that the model may label.
    let tasks: Int
    /// The most wrong labels among them.
    let maxErrors: Int
    /// How often predictions from the threshold on are right in the sample. It can be far below 1 minus the budget.
    let accuracy: QualityJSON.Share
    /// The same by label, the one with the most tasks first.
    let labels: [Label]
    /// False once the sample, its labels, the questions or the project's labels have changed, or its predictions
    /// are gone.
    let isCurrent: Bool
    /// Whether it has an acceptance that is not undone.
    let isAccepted: Bool
    /// Whether it is accepted, but `max_errors` is no longer promised.
    let isBoundLost: Bool
    /// Up to 100 tasks of the sample whose labels caused that. Empty if they were erased, or if it is an earlier
    /// release's bound that cannot be verified.
    let changedTasks: [TaskID]
    let createdAt: DateTime

    init(_ offer: Offer) {
        func share(_ counts: some Collection<Offer.LabelCounts>) -> QualityJSON.Share {
            let compared = counts.map(\.compared).reduce(0, +)
            return QualityJSON.Share(
                MatchCounts(compared: compared, matched: compared - counts.map(\.wrong).reduce(0, +)))
        }
        let terms = offer.terms
        id = offer.id
        model = offer.selection.model
        budget = terms.budget
        projectTasks = terms.projectTasks
        sampleSize = terms.sampleSize
        look = terms.look
        risk = OfferService.risk(of: terms)
        isDeclared = terms.isDeclared
        tasks = offer.labels.values.map(\.tasks).reduce(0, +)
        choices = terms.choices
        maxErrors = terms.maxErrors
        accuracy = share(offer.labels.values)
        labels = offer.labels.sorted { ($1.value.tasks, $0.key) < ($0.value.tasks, $1.key) }.map {
            Label(label: $0.key, tasks: $0.value.tasks, accuracy: share([$0.value]))
        }
        isCurrent = offer.isCurrent
        isAccepted = offer.isAccepted
        createdAt = offer.createdAt.dateTime
        isBoundLost = offer.lostBound != nil
        changedTasks =
            if case .labelsChanged(let tasks) = offer.lostBound { Array(tasks.prefix(Self.maxListed)) } else { [] }
        threshold = offer.selection.threshold
        groupLimit = offer.selection.groupLimit
    }
}
