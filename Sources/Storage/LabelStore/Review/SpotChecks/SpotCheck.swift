package import QuorumCore
package import ServiceRecords

/// A reviewer's finding about one label of the random sample.
package struct SpotCheck: Sendable {
    package let task: TaskID
    package let reviewer: UserID
    package let checkedAt: Timestamp
    /// Where the checked label came from.
    package let origin: LabelOrigin
    /// nil if the label was right.
    package let correction: AdjudicationID?
    /// The questions of a form that the correction changed.
    package var questions: [String] = []
}

/// A task that is reserved for a reviewer to check.
package struct LeasedSpotCheck: Sendable {
    package let detail: TaskDetail
    package let origin: LabelOrigin
    /// Whether the reviewer answered or decided the task, which only happens if all reviewers did.
    package let isOwnWork: Bool
}

/// How far a project's spot checks are, and what they found.
package struct SpotCheckResults: Sendable {
    package struct Counts: Sendable {
        package internal(set) var checked = 0
        package internal(set) var errors = 0
    }

    /// The fraction of tasks in the sample.
    package let share: Double
    /// The number of settled tasks in the sample that are not checked yet, up to `maxWaiting`.
    package let waiting: Int
    package let byOrigin: [LabelOrigin: Counts]
    /// Newest first.
    package let recentErrors: [SpotCheck]
    /// How often each question of a form was corrected.
    package let errorsByQuestion: [String: Int]

    /// Counting stops here, because nobody needs the exact length of a longer queue.
    package static let maxWaiting = 10_000

    package var total: Counts {
        byOrigin.values.reduce(Counts()) { Counts(checked: $0.checked + $1.checked, errors: $0.errors + $1.errors) }
    }
}

extension SpotCheck: RowRecord {
    /// Columns of a `spot_check k` that is done.
    static let columns: ColumnList = "k.task, k.reviewer, k.checked_at, k.method, k.correction"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            task: row.next(), reviewer: row.next(), checkedAt: row.next(), origin: LabelOrigin(method: row.next()),
            correction: row.next())
    }

    /// SQL from `FROM` on for the checks `k` of project `$1` that can be done now, with their tasks `t`.
    ///
    /// CROSS JOIN fixes the join order in SQLite.
    static let waiting = """
        FROM spot_check k CROSS JOIN task t
        WHERE k.project = $1 AND k.checked_at IS NULL AND t.id = k.task AND t.state = 'settled' AND t.gold = 0
        AND \(Eligibility.hasContent) AND NOT \(Privacy.isWithheld)
        """
}
