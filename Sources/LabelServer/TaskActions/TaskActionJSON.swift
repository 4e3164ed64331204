import LabelServices
import LabelStore
import QuorumCore

/// An action on tasks, and how far it has come.
struct TaskActionJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "TaskAction"

    /// The tasks that stayed as they were for one reason.
    struct Unchanged: Codable, Sendable, NamedSchema {
        static let schemaName = "UnchangedTasks"

        /// Why they stayed.
        let reason: TaskAction.Reason
        /// How many they are.
        let count: Int
        /// The first 100. Empty for `not_found`.
        let tasks: [TaskID]
    }

    let id: TaskActionID
    /// What is done to the tasks.
    let action: TaskAction.Kind
    /// The server goes on by itself while this is `applying` or `undoing`.
    let state: TaskAction.State
    /// The name of whoever sent it.
    let expert: String
    let createdAt: DateTime
    /// The tasks that the action has changed, and not yet taken back.
    let changed: Int
    /// Of `changed`, those on which a second expert had yet to agree.
    let awaitingExpert: Int
    /// Of `changed`, those that are served to the action's expert, because nobody else could answer them.
    let secondLook: Int
    /// The tasks that the action has not reached yet.
    let pending: Int
    /// The tasks that the undo has restored.
    let undone: Int
    /// The tasks that the action, or its undo, left as they were.
    let unchanged: [Unchanged]

    init(_ action: TaskAction, names: UserNames) {
        id = action.id
        self.action = action.kind
        state = action.state
        expert = names[action.expert]
        createdAt = action.createdAt.dateTime
        awaitingExpert = action.counts[.awaitsExpert] ?? 0
        secondLook = action.counts[.secondLook] ?? 0
        changed = (action.counts[.changed] ?? 0) + awaitingExpert + secondLook
        pending = action.counts[.pending] ?? 0
        undone = action.counts[.undone] ?? 0
        unchanged = action.unchanged.map { Unchanged(reason: $0.reason, count: $0.count, tasks: $0.tasks) }
    }
}
