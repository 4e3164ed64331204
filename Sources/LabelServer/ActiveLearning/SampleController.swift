import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A project's random sample.
struct SampleController: Controller {
    let tag = APITag.models
    let store: ModelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/sample", name: "get_sample",
            summary: "Get the random sample and its progress, or a proposal for one",
            access: .member(.results, scopes: [.read]),
            response: .json(SampleStatusJSON.self)
        ) { _, context in
            try await status(of: context.project)
        }

        Endpoint(
            .put, "projects/:project/sample", name: "draw_sample",
            summary: "Draw the random sample, or change it",
            access: .member(.curate, scopes: [.manage]),
            body: .json(SampleDraft.self),
            response: .json(SampleStatusJSON.self)
        ) { _, context, draft in
            try await store.drawSample(draft.validated(), in: context.project, by: context.user.id, at: .now)
            return try await status(of: context.project)
        }

        Endpoint(
            .delete, "projects/:project/sample", name: "remove_sample",
            summary: "Return the sample's tasks to the others",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.removeSample(of: context.project, by: context.user.id, at: .now)
        }
    }

    private func status(of project: ProjectID) async throws -> SampleStatusJSON {
        if let sample = try await store.labeledSample(of: project) {
            return SampleStatusJSON(sample: SampleJSON(sample), proposal: nil)
        }
        let proposal = try await store.proposedSample(for: project)
        return SampleStatusJSON(
            sample: nil, proposal: .init(share: proposal.share, unit: proposal.unit, tasks: proposal.tasks))
    }
}

private struct SampleDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["unit": .cases(of: RandomSample.Unit.self)]

    /// The share of the tasks to draw, above 0 and at most 0.5. By default it stays as it is, or is as proposed.
    let share: Double?
    let unit: String?
    let comesFirst: Bool?

    func validated() throws -> SampleRequest {
        if let share, !(share > 0 && share <= RandomSample.maxShare) {
            throw DomainError.invalid(
                "share", "The share is \(share); give a number above 0 and at most \(RandomSample.maxShare).")
        }
        return SampleRequest(
            share: share, unit: try unit.map { try FieldRules.choice($0, field: "unit") }, comesFirst: comesFirst)
    }
}

private struct SampleStatusJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "SampleStatus"

    struct Proposal: Codable, Sendable {
        /// The share of the tasks.
        let share: Double
        /// `task` if the project has too few groups.
        let unit: RandomSample.Unit
        /// About how many tasks that is.
        let tasks: Int
    }

    /// The project's sample, or null if it has none.
    @Nullable var sample: SampleJSON?
    /// What would be drawn by default, or null if there is a sample.
    @Nullable var proposal: Proposal?
    /// The number of other tasks that are served for each task of the sample, unless it comes first.
    var othersPerTask = RandomSample.othersPerTask
}

/// Random tasks that people label and no model touches.
private struct SampleJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "RandomSample"
    private static let maxListed = 100

    /// The share of the tasks that is drawn, also from later uploads.
    let share: Double
    /// Whether whole groups or single tasks are drawn.
    let unit: RandomSample.Unit
    /// Whether its tasks are served before all others. Otherwise every third new task is one of them.
    let comesFirst: Bool
    /// The number of tasks that were drawn, including the lost ones.
    let tasks: Int
    /// How many of them have a label.
    let settled: Int
    /// How many wait for answers.
    let open: Int
    /// How many wait for a reviewer.
    let contested: Int
    /// The IDs of up to 100 open and contested ones.
    let undecided: [TaskID]
    /// The drawn tasks that have no usable label and wait for none. They count as errors in an offer.
    let lost: [SampleGapJSON]
    /// False if an earlier release did not record which tasks left it. It then gives no offer.
    let isDrawKnown: Bool
    /// Whether none of its tasks is open or contested.
    let isComplete: Bool
    /// Whether its labels so far stand for all of the project's tasks.
    let isRepresentative: Bool
    /// The number of the project's tasks, without gold and discarded ones.
    let projectTasks: Int
    /// How many of those could not join it, because they had been prefilled, accepted or unavailable.
    let excluded: Int

    init(_ sample: LabeledSample) {
        share = sample.settings.share
        unit = sample.settings.unit
        comesFirst = sample.settings.comesFirst
        tasks = sample.size
        lost = sample.lost.map(SampleGapJSON.init)
        isDrawKnown = sample.settings.isDrawKnown
        settled = sample.count(.settled)
        open = sample.count(.open)
        contested = sample.count(.contested)
        undecided = Array(sample.undecided.prefix(Self.maxListed))
        isComplete = sample.isComplete
        isRepresentative = sample.isRepresentative(measuredOn: sample.measurable.count)
        projectTasks = sample.projectTasks
        excluded = sample.excluded
    }
}
