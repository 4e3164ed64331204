package import QuorumCore

/// An expert's decision on a contested task.
package struct Adjudication: Sendable, Hashable {
    package enum Action: String, Sendable, Codable, CaseIterable {
        /// Set the label.
        case decide
        /// Request more answers.
        case moreVotes = "more_votes"
        /// Exclude the task from the dataset.
        case discard
    }

    package let id: AdjudicationID
    package let task: TaskID
    package let expert: UserID
    package let action: Action
    /// The label as the expert entered it, for `decide`.
    package let label: String?
    /// The number of additional answers allowed, for `moreVotes`.
    package let votes: Int?
    /// A selection of the project's `AdjudicationPolicy.errorKinds`.
    package let errors: [String]
    package let note: String
    package let createdAt: Timestamp
    package let undoneAt: Timestamp?
    /// The group action that produced this decision, if any.
    package let groupAction: GroupActionID?

    package init(
        id: AdjudicationID, task: TaskID, expert: UserID, action: Action, label: String?, votes: Int?,
        errors: [String], note: String, createdAt: Timestamp, undoneAt: Timestamp?, groupAction: GroupActionID? = nil
    ) {
        self.id = id
        self.task = task
        self.expert = expert
        self.action = action
        self.label = label
        self.votes = votes
        self.errors = errors
        self.note = note
        self.createdAt = createdAt
        self.undoneAt = undoneAt
        self.groupAction = groupAction
    }
}
