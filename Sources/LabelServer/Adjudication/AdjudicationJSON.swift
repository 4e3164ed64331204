import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A page of contested tasks awaiting an expert.
struct AdjudicationQueueJSON: Codable, Sendable {
    struct Contested: Codable, Sendable {
        let task: TaskJSON
        /// The number of expert decisions that await a second opinion.
        let opinions: Int
        /// Earlier adjudications of the task, oldest first.
        let history: [AdjudicationJSON]
        /// The label of the previous chunk of the same recording, if it is settled.
        @Nullable var labelBefore: String?
        /// The label of the next chunk of the same recording, if it is settled.
        @Nullable var labelAfter: String?
    }

    /// The contested tasks, each with its history.
    let tasks: [Contested]
    /// The `after` cursor of the next page, or null on the last page.
    @Nullable var next: TaskID?
    /// The number of contested tasks in the project, including those awaiting another expert.
    let remaining: Int
    /// The number of experts who must reach the same decision.
    let experts: Int
    /// The error categories that an expert can attach to a decision.
    let errorKinds: [String]

    init(
        _ tasks: [ContestedTask], of project: Project, limit: Int, remaining: Int, names: UserNames
    ) throws {
        self.tasks = try tasks.map { contested in
            Contested(
                task: try TaskJSON(contested.detail, of: project, names: names),
                opinions: contested.opinions,
                history: contested.history.map { AdjudicationJSON($0, names: names) },
                labelBefore: contested.before?.consensus?.label, labelAfter: contested.after?.consensus?.label)
        }
        next = tasks.last(ifFull: limit)?.detail.task.id
        self.remaining = remaining
        experts = project.adjudication.experts
        errorKinds = project.adjudication.errorKinds
    }
}

struct AdjudicationJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Adjudication"

    let id: AdjudicationID
    /// The decided task.
    let task: TaskID
    /// The expert's name.
    let expert: String
    /// What the expert does with the task.
    let action: Adjudication.Action
    /// The label that the expert gave, if any.
    @Nullable var label: String?
    /// The number of additional answers that the expert requested. It is 0 if they reopened the task.
    @Nullable var votes: Int?
    /// The error categories that the expert chose.
    let errors: [String]
    /// The expert's explanation.
    let note: String
    let createdAt: DateTime
    @Nullable var undoneAt: DateTime?
    /// The group action that this adjudication is part of.
    @Nullable var groupAct: GroupActionID?
    /// Whether it can be undone now. Only in the list of one's own decisions.
    let canUndo: Bool?

    init(_ adjudication: Adjudication, names: UserNames, canUndo: Bool? = nil) {
        self.canUndo = canUndo
        id = adjudication.id
        task = adjudication.task
        expert = names[adjudication.expert]
        action = adjudication.action
        label = adjudication.label
        votes = adjudication.votes
        errors = adjudication.errors
        note = adjudication.note
        createdAt = adjudication.createdAt.dateTime
        undoneAt = adjudication.undoneAt?.dateTime
        groupAct = adjudication.groupAction
    }
}

struct AdjudicationOutcomeJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Outcome"

    /// The recorded decision.
    let adjudication: AdjudicationJSON
    /// The task's state after it.
    let taskState: TaskState

    init(_ outcome: AdjudicationOutcome, names: UserNames) {
        adjudication = AdjudicationJSON(outcome.adjudication, names: names)
        taskState = outcome.taskState
    }
}
