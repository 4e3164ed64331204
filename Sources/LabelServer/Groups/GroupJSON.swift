import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A group of similar tasks, which an expert can label together.
struct GroupJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Group"

    let id: TaskGroupID
    /// What was compared to find the tasks.
    let basis: TaskGroup.Basis
    /// How far the work on the group is.
    let state: TaskGroup.State
    /// Counts the group's changes. An action must send it back, and fails if the group has changed.
    let revision: Int
    /// The number of tasks in it.
    let tasks: Int
    let createdAt: DateTime

    init(_ group: TaskGroup) {
        id = group.id
        basis = group.basis
        state = group.state
        revision = group.revision
        tasks = group.taskCount
        createdAt = group.createdAt.dateTime
    }
}

struct GroupPageJSON: Codable, Sendable {
    struct Summary: Codable, Sendable {
        let group: GroupJSON
        /// The group's first task.
        let example: TaskJSON
        /// The number of tasks without a label.
        let waiting: Int
    }

    /// The groups, each with an example.
    let groups: [Summary]
    /// The `after` cursor of the next page, or null on the last page.
    @Nullable var next: TaskGroupID?

    init(_ summaries: [GroupSummary], of project: Project, limit: Int, names: UserNames) throws {
        groups = try summaries.map {
            Summary(
                group: GroupJSON($0.group), example: try TaskJSON($0.example, of: project, names: names),
                waiting: $0.waiting)
        }
        next = summaries.last(ifFull: limit)?.group.id
    }
}

struct GroupDetailJSON: Codable, Sendable {
    let group: GroupJSON
    let tasks: [TaskJSON]
    /// The `after` cursor of the next page, or null on the last page.
    @Nullable var next: TaskID?

    init(_ group: TaskGroup, _ tasks: [TaskDetail], of project: Project, limit: Int, names: UserNames) throws {
        self.group = GroupJSON(group)
        self.tasks = try tasks.map { try TaskJSON($0, of: project, names: names) }
        next = tasks.last(ifFull: limit)?.task.id
    }
}

struct GroupSearchJSON: Codable, Sendable {
    /// The new groups.
    let groups: [TaskGroupID]
    /// The number of tasks compared.
    let compared: Int
    /// Whether the search hit a limit before it had compared all tasks.
    let isPartial: Bool
}

struct GroupActionJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "GroupAct"

    let id: GroupActionID
    /// The group that was acted on.
    let group: TaskGroupID
    /// The expert's name.
    let expert: String
    /// What the expert does with the group.
    let action: GroupActionRecord.Action
    /// The label that its tasks got, if any.
    @Nullable var label: String?
    /// The number of tasks moved or labeled.
    let tasks: Int
    /// The expert's explanation.
    let note: String
    let createdAt: DateTime
    @Nullable var undoneAt: DateTime?
    /// Whether it can be undone now. Only in the list of actions.
    let canUndo: Bool?

    init(_ record: GroupActionRecord, names: UserNames, canUndo: Bool? = nil) {
        self.canUndo = canUndo
        id = record.id
        group = record.group
        expert = names[record.expert]
        action = record.action
        label = record.label
        tasks = record.taskCount
        note = record.note
        createdAt = record.createdAt.dateTime
        undoneAt = record.undoneAt?.dateTime
    }
}

struct GroupOutcomeJSON: Codable, Sendable {
    /// The recorded action.
    let act: GroupActionJSON
    let group: GroupJSON
    /// The new group, if the action was a split.
    @Nullable var made: TaskGroupID?

    init(_ outcome: GroupOutcome, names: UserNames) {
        act = GroupActionJSON(outcome.action, names: names)
        group = GroupJSON(outcome.group)
        made = outcome.newGroup
    }
}
