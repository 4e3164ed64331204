package import QuorumCore
package import ServiceRecords

/// A task with its predictions and what people made of it, for measuring what models save.
package struct PredictedTask: Sendable {
    package struct Answer: Sendable {
        /// The normalised answer.
        package let key: String
        /// The prediction that prefilled the answer.
        package let shown: PredictionID?
        /// The prediction that would have prefilled it if the task had not been held out.
        package let withheld: PredictionID?
        /// The probability with which the task was held out.
        package let holdout: Double?
        package let assignedAt: Timestamp
        package let submittedAt: Timestamp
        /// When the annotator submitted their answer before this one.
        package let previousSubmission: Timestamp?
        /// Whether it replaces an answer that was withdrawn or returned.
        package let isSecondAttempt: Bool
    }

    package let id: TaskID
    package let isGold: Bool
    /// nil for a text.
    package let audioSeconds: Double?
    package let language: String?
    package let speaker: String?
    /// The normalised label that people gave.
    package let label: String?
    /// Oldest first.
    package fileprivate(set) var predictions: [Prediction] = []
    /// The answers that count, oldest first.
    package fileprivate(set) var answers: [Answer] = []
}

extension PredictedTask: RowRecord {
    /// Columns of `task t`, `chunk c`, `source s` and `consensus d`.
    static let columns: ColumnList = """
        t.id, t.gold, \
        c.end_time - c.start_time, s.language, COALESCE(c.speaker, c.group_name, s.group_name), d.answer_key
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), isGold: row.next(), audioSeconds: row.next(), language: row.next(),
            speaker: Self.speaker(ofGroup: row.next()), label: row.next())
    }

    /// The importer gives an item without a group one that is named after its digest.
    private static func speaker(ofGroup group: String?) -> String? {
        guard let group, group.hasPrefix("item-") else { return group }
        let digest = group.dropFirst("item-".count)
        return digest.count == 16 && digest.allSatisfy(\.isHexDigit) ? nil : group
    }
}

extension PredictedTask.Answer: RowRecord {
    /// Columns of `annotation a` and `assignment g`. An answered assignment expires at the time of its answer.
    static let columns: ColumnList = """
        a.answer_key, a.prediction, g.withheld, g.holdout, g.created_at, a.submitted_at, \
        (SELECT MAX(e.expires_at) FROM assignment e WHERE e.project = g.project AND e.annotator = g.annotator \
            AND e.state = 'answered' AND e.expires_at < a.submitted_at), \
        (SELECT COUNT(*) FROM uncounted_answer u WHERE u.task = a.task AND u.annotator = a.annotator \
            AND u.reason IN ('withdrawn', 'returned'))
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            key: row.next(), shown: row.next(), withheld: row.next(), holdout: row.next(), assignedAt: row.next(),
            submittedAt: row.next(), previousSubmission: row.next(), isSecondAttempt: row.next(Int.self) > 0)
    }
}

extension StatisticsStore {
    /// Returns a page of a project's tasks, without discarded ones.
    ///
    /// - Parameter after: The previous call's `next`, or nil for the first page.
    /// - Returns: The tasks and the cursor for the next page, which is nil at the end.
    package func predictedTasks(
        in project: ProjectID, after: ChunkID?, limit: Int
    ) async throws(StoreError) -> (tasks: [PredictedTask], next: ChunkID?) {
        try await read { (db) throws(StoreError) in
            guard let page = try db.taskPage(in: project, after: after, limit: limit) else { return ([], nil) }
            return (try db.predictedTasks(in: project, after: after ?? ChunkID(0), through: page.last), page.next)
        }
    }

    /// A number that grows whenever predictions are accepted, that is undone, data is erased, or drawing a sample begins
    /// or ends.
    package func modelRevision(in project: ProjectID) async throws(StoreError) -> Int {
        try await read { (db) throws(StoreError) in
            try db.fetchOne(
                """
                SELECT (SELECT COUNT(*) + COUNT(undone_at) FROM acceptance WHERE project = $1)
                    + (SELECT COALESCE(MAX(id), 0) FROM erasure WHERE project = $1)
                    + (SELECT COALESCE(MAX(2 * revision), 0) FROM random_sample WHERE project = $1)
                    - (SELECT COUNT(*) FROM operation WHERE project = $1 AND kind = 'sampling')
                """, project)
        }
    }

    /// Returns what the runs of each model have cost, and how many predictions they made.
    package func modelCosts(
        in project: ProjectID
    ) async throws(StoreError) -> [String: (cost: Double, predictions: Int)] {
        try await read { (db) throws(StoreError) in
            var costs: [String: (cost: Double, predictions: Int)] = [:]
            for row in try db.all(
                """
                SELECT model, SUM(cost), CAST(SUM(predicted) AS \(db.dialect.integer)) FROM model_run
                WHERE project = $1 AND model IS NOT NULL GROUP BY model
                """, project)
            {
                let (model, cost, predictions) = try row.decode(String.self, Double.self, Int.self)
                costs[model] = (cost, predictions)
            }
            return costs
        }
    }
}

extension StatisticsStore.Transaction {
    /// Returns the last chunk of a page of tasks and the cursor for the next page, or nil if the page is empty.
    func taskPage(in project: ProjectID, after: ChunkID?, limit: Int) throws(StoreError) -> (
        last: ChunkID, next: ChunkID?
    )? {
        let rows = try all(
            "SELECT chunk FROM task WHERE project = $1 AND chunk > $2 ORDER BY chunk LIMIT $3", project,
            after?.value ?? 0, limit)
        guard let last = try rows.last?.decode(ChunkID.self) else { return nil }
        return (last, rows.count == limit ? last : nil)
    }

    fileprivate func predictedTasks(
        in project: ProjectID, after cursor: ChunkID, through last: ChunkID
    ) throws(StoreError) -> [PredictedTask] {
        // CROSS JOIN fixes the join order in SQLite, so that it starts from this page's tasks.
        let isInPage = "t.project = $1 AND t.chunk > $2 AND t.chunk <= $3"
        // An expert's correction of an accepted prediction is left out too, since only wrong ones are corrected.
        var tasks: [PredictedTask] = try fetchAll(
            """
            SELECT \(PredictedTask.columns) FROM task t CROSS JOIN chunk c CROSS JOIN source s
            LEFT JOIN consensus d ON d.task = t.id AND d.method <> '\(ConsensusLabel.predicted)'
                AND NOT EXISTS (SELECT 1 FROM acceptance_task x WHERE x.task = d.task AND x.outcome = 'accepted')
            WHERE \(isInPage) AND t.discarded = 0 AND c.id = t.chunk AND s.id = c.source ORDER BY t.chunk
            """, project, cursor, last)
        let indices = Dictionary(uniqueKeysWithValues: zip(tasks.map(\.id), tasks.indices))
        for row in try all(
            """
            SELECT \(Prediction.columns) FROM task t CROSS JOIN prediction p
            WHERE \(isInPage) AND p.task = t.id ORDER BY t.chunk, p.id
            """, project, cursor, last)
        {
            let prediction = try row.decode(Prediction.self)
            if let index = indices[prediction.task] { tasks[index].predictions.append(prediction) }
        }
        for row in try all(
            """
            SELECT t.id, \(PredictedTask.Answer.columns) FROM task t CROSS JOIN annotation a CROSS JOIN assignment g
            WHERE \(isInPage) AND a.task = t.id AND a.pause IS NULL AND g.id = a.assignment
            ORDER BY t.chunk, a.submitted_at, a.id
            """, project, cursor, last)
        {
            let (task, answer) = try row.decode(TaskID.self, PredictedTask.Answer.self)
            if let index = indices[task] { tasks[index].answers.append(answer) }
        }
        return tasks
    }
}
