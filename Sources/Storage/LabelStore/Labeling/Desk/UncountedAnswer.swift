internal import Consensus
package import QuorumCore
internal import ServiceRecords

/// The number of late answers that are kept per annotator and task.
private let maxLateAnswers = 10

/// An answer that stays in a task's record but is not a vote.
package struct UncountedAnswer: Sendable, Hashable {
    package enum Reason: String, Sendable, Codable, CaseIterable {
        /// It arrived when the task had no room for it.
        case late
        /// Its author replaced it.
        case corrected
        /// Its author took it back.
        case withdrawn
        /// An expert sent it back to its author.
        case returned
    }

    package let annotator: UserID
    package let answer: String
    package let reason: Reason
    package let submittedAt: Timestamp
    /// When it was refused or stopped counting.
    package let recordedAt: Timestamp
}

extension UncountedAnswer.Reason: ColumnValue {}

extension UncountedAnswer: RowRecord {
    /// Columns of `uncounted_answer u`.
    static let columns: ColumnList = "u.annotator, u.answer, u.reason, u.submitted_at, u.recorded_at"

    /// SQL condition: an earlier answer of the annotator counted for one of the questions, and was taken back.
    static func exists(task: String, annotator: String, questions: String) -> String {
        """
        EXISTS (SELECT 1 FROM uncounted_answer u
                WHERE u.task = \(task) AND u.annotator = \(annotator) AND u.reason <> 'late'
                AND (u.questions & \(questions)) <> 0)
        """
    }

    init(row: inout Row) throws(StoreError) {
        try self.init(
            annotator: row.next(), answer: row.next(), reason: row.next(), submittedAt: row.next(),
            recordedAt: row.next())
    }
}

extension LabelingStore {
    /// Runs a write that stores an answer. If the task cannot take the answer, keeps it as late and rethrows.
    func keepingLateAnswer<Value: Sendable>(
        _ answer: String, to id: AssignmentID, task: TaskID?, by annotator: UserID, at: Timestamp,
        _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        do throws(StoreError) {
            return try await writeDeferringVotes(body)
        } catch {
            guard [.leaseExpired, .taskClosed, .conflict].contains(error.code) else { throw error }
            // The refusal rolled its transaction back, so this needs another one.
            try await write { (db) throws(StoreError) in
                try db.keepLate(answer, to: db.lockAssignment(id, of: annotator, task: task), at: at)
            }
            throw error
        }
    }
}

extension LabelingStore.Transaction {
    /// Stores a refused answer once, however often it is sent. Beyond `maxLateAnswers`, it replaces the oldest.
    fileprivate func keepLate(_ answer: String, to locked: LockedAssignment, at: Timestamp) throws(StoreError) {
        let task = locked.task
        let annotator = locked.assignment.annotator
        let project = try project(task.project)
        let answer = try canonicalAnswer(inPresentForm(answer, to: locked, in: project), to: task.id, in: project)
        let isKept = try exists(
            """
            SELECT 1 FROM uncounted_answer
            WHERE task = $1 AND annotator = $2 AND answer = $3 AND reason IN ('late', 'returned')
            """, task.id, annotator, answer)
        guard !isKept else { return }
        try record(
            UncountedAnswer(annotator: annotator, answer: answer, reason: .late, submittedAt: at, recordedAt: at),
            to: locked.questions, of: task)
        let late = "FROM uncounted_answer WHERE task = $1 AND annotator = $2 AND reason = 'late'"
        try run(
            "DELETE \(late) AND id NOT IN (SELECT id \(late) ORDER BY id DESC LIMIT \(maxLateAnswers))", task.id,
            annotator)
        audit("annotation.late", "task \(task.id)", by: annotator, at: at)
    }

    /// - Parameter questions: Those that the answer counted for, or the round for which it came too late.
    func record(_ answer: UncountedAnswer, to questions: QuestionSet, of task: LockedTask) throws(StoreError) {
        try run(
            """
            INSERT INTO uncounted_answer (project, task, annotator, answer, reason, submitted_at, recorded_at, questions)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
            """, task.project, task.id, answer.annotator, answer.answer, answer.reason.rawValue, answer.submittedAt,
            answer.recordedAt, questions)
    }
}
