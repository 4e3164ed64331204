import LabelServices
import LabelStore
import QuorumCore

/// An action on tasks, before validation.
struct TaskActionDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["votes": .range(votes)]
    private static let votes = 1...QuorumPolicy.answerLimit
    private static let maxTasks = 10_000

    /// What to do. `serve_again` offers open tasks to those who skipped them. `reopen` withdraws the voted labels that
    /// their answers no longer give, and counts those answers again.
    let action: TaskAction.Kind
    /// At most 10,000 tasks. Give either these or `filter`.
    let tasks: [TaskID]?
    /// The action applies to the tasks that match when it is sent. `{}` matches all.
    let filter: TaskFilterJSON?
    /// The label to set.
    let label: AnswerText?
    /// What `replace_spelling` replaces.
    let spelling: SpellingDraft?
    /// How many more answers to ask for. The default is the fewest that could settle each task.
    let votes: Int?
    /// Kept with the decision on each task.
    let note: String?

    func validated() throws -> TaskActionRequest {
        guard (label != nil) == (action == .label) else {
            throw DomainError.invalid("label", "Give \"label\" with the action \"label\", and with no other.")
        }
        guard (spelling != nil) == (action == .replaceSpelling) else {
            throw DomainError.invalid(
                "spelling", "Give \"spelling\" with the action \"replace_spelling\", and with no other.")
        }
        if let votes, action != .moreVotes || !Self.votes.contains(votes) {
            throw DomainError.invalid(
                "votes", "Give \"votes\" only with the action \"more_votes\", from 1 to \(Self.votes.upperBound).")
        }
        return try TaskActionRequest(
            action, on: selection(), label: label.map { try DecisionRules.label($0.text) } ?? "",
            spelling: spelling?.validated(), votes: votes, note: DecisionRules.note(note))
    }

    private func selection() throws -> TaskFilter {
        switch (tasks, filter) {
        case (nil, let filter?): return try filter.validated()
        case (let tasks?, nil):
            guard (1...Self.maxTasks).contains(tasks.count) else {
                throw DomainError.invalid("tasks", "List 1 to \(Self.maxTasks) tasks, or give a \"filter\" instead.")
            }
            var filter = TaskFilter()
            filter.tasks = Set(tasks)
            return filter
        default: throw DomainError.invalid("tasks", "Give either \"tasks\", a list of task IDs, or a \"filter\".")
        }
    }
}
