package import QuorumCore
package import ServiceRecords

/// An answer with the outcome of its task, for measuring annotator quality.
package struct EvaluatedAnswer: Sendable, Hashable {
    package let id: AnnotationID
    package let assignment: AssignmentID
    package let task: TaskID
    package let annotator: UserID
    /// The normalised answer.
    package let key: String
    /// When the task was assigned.
    package let assignedAt: Timestamp
    package let submittedAt: Timestamp
    /// The task's normalised label. nil while the answer's questions are undecided, and for gold tasks.
    package let label: String?
    /// Whether experts decided the answer's questions.
    package let isAdjudicated: Bool
    /// Whether an answer to a gold task is correct. nil for other tasks.
    package let isCorrect: Bool?
    /// Whether the answer is excluded because its annotator was paused.
    package let isSetAside: Bool
}

extension EvaluatedAnswer: RowRecord {
    /// Columns of `assignment s`, `annotation a`, `consensus d` and `gold_answer g`.
    static let columns: ColumnList = """
        a.id, s.id, a.task, s.annotator, a.answer_key, s.created_at, a.submitted_at, \
        COALESCE(d.answer_key, ( \
            SELECT k.answer_key FROM settled_part k JOIN task kt ON kt.id = k.task \
            WHERE k.task = a.task AND kt.gold = 0 AND kt.discarded = 0 AND (k.questions & a.questions) = a.questions)), \
        CASE WHEN EXISTS ( \
            SELECT 1 FROM adjudication o WHERE o.task = a.task AND o.action = 'decide' AND o.undone_at IS NULL \
                AND (o.is_partial = 0 OR o.created_at >= a.submitted_at)) \
            THEN COALESCE(d.method, (SELECT k.method FROM settled_part k WHERE k.task = a.task)) END, \
        g.matches, a.pause
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), assignment: row.next(), task: row.next(), annotator: row.next(), key: row.next(),
            assignedAt: row.next(), submittedAt: row.next(), label: row.next(),
            isAdjudicated: row.next(String?.self) == ConsensusLabel.adjudicated, isCorrect: row.next(),
            isSetAside: row.next(PauseID?.self) != nil)
    }
}

/// A cache key that changes whenever a project's answers, predictions, labels or pauses do.
package struct LabelingFingerprint: Sendable, Hashable {
    /// Row counts with sums or maxima.
    fileprivate let aggregates: [Int64]
}

extension StatisticsStore {
    /// Returns the users who have answered in a project.
    package func annotators(in project: ProjectID) async throws(StoreError) -> [UserID] {
        try await read { (db) throws(StoreError) in
            try db.fetchAll(
                """
                SELECT u.id FROM account u WHERE EXISTS (
                    SELECT 1 FROM assignment s WHERE s.annotator = u.id AND s.project = $1 AND s.state = 'answered')
                ORDER BY u.id
                """, project)
        }
    }

    /// Returns a page of an annotator's answers in assignment order.
    ///
    /// - Parameter after: The last assignment of the previous page.
    /// - Complexity: Does not scan other projects or annotators.
    package func evaluatedAnswers(
        in project: ProjectID, by annotator: UserID, after: AssignmentID?, limit: Int
    ) async throws(StoreError) -> [EvaluatedAnswer] {
        // CROSS JOIN fixes the join order in SQLite, so that it starts from this annotator's assignments.
        try await read { (db) throws(StoreError) in
            try db.fetchAll(
                """
                SELECT \(EvaluatedAnswer.columns)
                FROM assignment s CROSS JOIN annotation a CROSS JOIN task t
                LEFT JOIN consensus d ON d.task = a.task AND t.gold = 0
                LEFT JOIN gold_answer g ON g.annotation = a.id
                WHERE s.annotator = $2 AND s.project = $1 AND s.state = 'answered' AND s.id > $3
                    AND a.assignment = s.id AND t.id = a.task
                ORDER BY s.id LIMIT $4
                """, project, annotator, after?.value ?? 0, limit)
        }
    }

    /// - Complexity: O(*n*) for *n* accounts, tasks, answers and predictions of the project.
    package func labelingFingerprint(of project: ProjectID) async throws(StoreError) -> LabelingFingerprint {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            var aggregates: [Int64] = []
            for query in [
                """
                SELECT COUNT(*), COALESCE(CAST(SUM(s.id) AS \(db.dialect.integer)), 0)
                FROM account u CROSS JOIN assignment s
                WHERE s.annotator = u.id AND s.project = $1 AND s.state = 'answered'
                """,
                // Undoing a correction brings back an old time, which would not change the maximum.
                """
                SELECT COUNT(*), COALESCE(CAST(SUM(d.decided_at % 1000000007) AS \(db.dialect.integer)), 0)
                FROM task t CROSS JOIN consensus d
                WHERE t.project = $1 AND d.task = t.id
                """,
                """
                SELECT COUNT(*), COALESCE(MAX(p.id), 0) FROM task t CROSS JOIN prediction p
                WHERE t.project = $1 AND p.task = t.id
                """,
                "SELECT COUNT(*), COALESCE(MAX(id), 0) FROM uncounted_answer WHERE project = $1",
                "SELECT COUNT(*), COUNT(lifted_at) FROM pause WHERE project = $1",
                "SELECT COUNT(*), COUNT(finished_at) FROM relabeling WHERE project = $1",
            ] {
                let (count, aggregate) = try db.one(query, project).decode(Int64.self, Int64.self)
                aggregates += [count, aggregate]
            }
            return LabelingFingerprint(aggregates: aggregates)
        }
    }
}
