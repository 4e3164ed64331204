package import QuorumCore

package typealias TaskActionID = Identifier<TaskAction>

/// One thing that an expert did to any number of tasks. It is applied in batches, and undone as a whole.
package struct TaskAction: Sendable {
    package enum Kind: String, Sendable, Codable, CaseIterable {
        case discard, label
        case moreVotes = "more_votes"
        /// Offers open tasks again to those who skipped them.
        case serveAgain = "serve_again"
        /// Changes a spelling in settled transcripts, and in the answers behind them.
        case replaceSpelling = "replace_spelling"
        /// Withdraws labels that their answers no longer give, and counts those answers again.
        case reopen
    }

    package enum State: String, Sendable, Codable, CaseIterable {
        /// Its tasks are being listed. Nothing has changed yet.
        case selecting
        case applying, applied, undoing, undone
    }

    /// What became of one task.
    package enum Outcome: String, Sendable, CaseIterable {
        case pending, changed, undone
        /// The decision is recorded, and a second expert must agree.
        case awaitsExpert = "awaits_expert"
        /// Nobody else could answer the task, so the expert is served it.
        case secondLook = "second_look"
        /// The action was undone before it reached the task.
        case cancelled
    }

    /// Why a task was left as it was.
    package enum Reason: String, Error, Sendable, Codable, CaseIterable {
        case notFound = "not_found"
        case gold, discarded
        /// It is flagged as private, so it gets no label from somebody who may not have looked at it.
        case withheld
        case sameLabel = "same_label"
        /// The label does not fit this task, such as a span beyond its text.
        case invalidLabel = "invalid_label"
        /// The expert's earlier decision still awaits a second expert.
        case alreadyDecided = "already_decided"
        /// The task already waits for the expert's second look.
        case alreadyOpen = "already_open"
        case noContent = "no_content"
        /// Too few members are left who have neither answered, skipped nor seen the task.
        case nobodyLeft = "nobody_left"
        case tooFewVotes = "too_few_votes"
        case answerLimit = "answer_limit"
        case notOpen = "not_open"
        case notSkipped = "not_skipped"
        /// The undo left the task, because later work depends on the action.
        case changedSince = "changed_since"
        /// The task has no label with the spelling that is replaced.
        case noMatch = "no_match"
        /// Its label is a model's. It has to stay equal to the prediction that was accepted.
        case labeledByModel = "labeled_by_model"
        /// The task has no label, or a reviewer or a model gave the label.
        case notVoted = "not_voted"
    }

    package struct Unchanged: Sendable {
        static let maxExamples = 100

        package let reason: Reason
        package let count: Int
        /// The first few.
        package let tasks: [TaskID]
    }

    package let id: TaskActionID
    package let kind: Kind
    package let state: State
    package let expert: UserID
    package let createdAt: Timestamp
    package internal(set) var counts: [Outcome: Int] = [:]
    package internal(set) var unchanged: [Unchanged] = []
}

/// What to do, and to which tasks.
package struct TaskActionRequest: Sendable {
    let kind: TaskAction.Kind
    let filter: TaskFilter
    /// Empty unless the action sets a label.
    let label: String
    /// nil unless the action replaces a spelling.
    let spelling: SpellingChange?
    /// The number of answers to ask for. nil for the fewest that could settle each task.
    let votes: Int?
    let note: String

    package init(
        _ kind: TaskAction.Kind, on filter: TaskFilter, label: String, spelling: SpellingChange?, votes: Int?,
        note: String
    ) {
        self.kind = kind
        self.filter = filter
        self.label = label
        self.spelling = spelling
        self.votes = votes
        self.note = note
    }
}

extension TaskAction.Kind: ColumnValue {}
extension TaskAction.State: ColumnValue {}

extension TaskAction: RowRecord {
    /// Columns of `task_action x`.
    static let columns: ColumnList = "x.id, x.action, x.state, x.expert, x.created_at"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), kind: row.next(), state: row.next(), expert: row.next(), createdAt: row.next())
    }
}
