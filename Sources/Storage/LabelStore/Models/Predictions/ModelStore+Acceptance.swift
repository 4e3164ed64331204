internal import Consensus
package import QuorumCore
package import ServiceRecords

/// The number of tasks per transaction.
private let pageSize = ProjectOperation.batchSize(usually: 400)

extension ModelStore {
    /// Accepts a model's confident predictions as labels for unstarted tasks outside the project's sample. A random share
    /// is left for annotators as a spot check.
    ///
    /// Only the model's latest prediction for a task counts, unless it has a retired label or lacks a question, and a
    /// spot-checked task is never accepted later. The work is done in batches; after an interruption, call it again for
    /// the remaining tasks.
    ///
    /// - Parameter offer: The offer that is accepted, if any, with the only predictions to take.
    /// - Returns: The acceptance with its counts, which are lower if it was undone in the meantime.
    package func accept(
        _ rule: AcceptanceRule, from offer: (id: OfferID, predictions: Set<PredictionID>)? = nil, in project: ProjectID,
        by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> Acceptance {
        let id = try await write { (db) throws(StoreError) -> AcceptanceID in
            _ = try db.project(project)
            try db.requireNoRelabeling(in: project)
            if let offer { try db.requireAcceptable(offer.id, in: project) }
            let id: AcceptanceID = try db.fetchOne(
                """
                INSERT INTO acceptance (project, model, threshold, checked_share, seed, manager, created_at, offer)
                VALUES ($1, $2, $3, $4, $5, $6, $7, $8) RETURNING id
                """, project, rule.model, rule.threshold, rule.checkedShare, String(rule.seed), manager, at, offer?.id)
            db.audit(
                "predictions.accepted", "project \(project)",
                detail: "acceptance \(id) from \(rule.threshold), \(rule.checkedShare) checked", by: manager, at: at)
            return id
        }
        var cursor: TaskID? = TaskID(0)
        while let lastTask = cursor {
            cursor = try await write { (db) throws(StoreError) in
                try db.acceptPage(of: id, rule, among: offer?.predictions, in: project, after: lastTask, at: at)
            }
        }
        return try await acceptance(id, in: project)
    }

    /// Removes the labels of an acceptance and reopens their tasks.
    ///
    /// Answers received in the meantime count, and frozen versions are not affected. The work is done in batches; after
    /// an interruption, call it again for the remaining tasks.
    ///
    /// - Throws: `.notFound`, or `.conflict` if it is already fully undone.
    package func undoAcceptance(
        _ id: AcceptanceID, in project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> Acceptance {
        let before = try await acceptance(id, in: project)
        guard before.undoneAt == nil || before.accepted > 0 else {
            throw StoreError(.conflict, "These labels have already been undone.")
        }
        // Mark it as undone first, which stops an acceptance that is still running.
        try await write { (db) throws(StoreError) in
            guard
                try db.run(
                    "UPDATE acceptance SET undone_at = $2, undone_by = $3 WHERE id = $1 AND undone_at IS NULL", id, at,
                    manager) == 1
            else { return }
            db.audit("predictions.undone", "project \(project)", detail: "acceptance \(id)", by: manager, at: at)
        }
        var cursor: TaskID? = TaskID(0)
        while let lastTask = cursor {
            cursor = try await write { (db) throws(StoreError) in
                try db.undoPage(of: id, in: project, after: lastTask, at: at)
            }
        }
        return try await acceptance(id, in: project)
    }

    /// Returns the project's acceptances, newest first.
    package func acceptances(in project: ProjectID) async throws(StoreError) -> [Acceptance] {
        try await read { (db) throws(StoreError) in
            let question = try db.project(project).question
            return try db.acceptances("x.project = $1 ORDER BY x.id DESC", [project], by: question)
        }
    }

    private func acceptance(_ id: AcceptanceID, in project: ProjectID) async throws(StoreError) -> Acceptance {
        try await read { (db) throws(StoreError) in
            let question = try db.project(project).question
            guard let found = try db.acceptances("x.project = $1 AND x.id = $2", [project, id], by: question).first
            else {
                throw StoreError(.notFound, "The project has no acceptance \(id).")
            }
            return found
        }
    }
}

extension ProjectReading {
    /// Whether a prediction could be the task's label: it answers every question, and has no retired label.
    func isAcceptable(
        _ label: String, for task: TaskID, in project: Project, labels: ProjectLabels
    ) throws(StoreError) -> Bool {
        guard labels.areCurrent(in: label, of: project.question) else { return false }
        return try isWholeLabel(label, of: task, in: project)
    }
}

extension ModelStore.Transaction {
    /// Accepts or holds out the confident predictions for one page of unstarted tasks (`turn IS NULL`).
    ///
    /// - Returns: The last task processed, or nil after the last page or if the acceptance was undone.
    fileprivate func acceptPage(
        of id: AcceptanceID, _ rule: AcceptanceRule, among offered: Set<PredictionID>?, in project: ProjectID,
        after: TaskID, at: Timestamp
    ) throws(StoreError) -> TaskID? {
        let undoneAt: Timestamp? = try fetchOne(
            "SELECT undone_at FROM acceptance WHERE id = $1 \(dialect.forUpdate)", id)
        guard undoneAt == nil else { return nil }
        // The page is bounded by the tasks that it reads, because few of them may have a confident prediction.
        let page: [TaskID] = try fetchAll(
            """
            SELECT id FROM task WHERE project = $1 AND state = 'open' AND discarded = 0 AND id > $2
            ORDER BY id LIMIT \(pageSize)
            """, project, after)
        guard let last = page.last else { return nil }
        let rows = try all(
            """
            SELECT t.id, p.id, p.label, p.answer_key FROM task t JOIN prediction p ON p.task = t.id
            WHERE t.project = $1 AND t.id > $2 AND t.id <= $5 AND \(Acceptance.mayTakeTask)
                AND p.model = $3 AND \(Prediction.thresholdScore) >= $4
                AND p.id = (SELECT MAX(q.id) FROM prediction q WHERE q.task = t.id AND q.model = $3)
            ORDER BY t.id \(dialect.forUpdate(of: "t"))
            """, project, after, rule.model, rule.threshold, last)
        let (settings, known) = try (self.project(project), projectLabels(of: project))
        var labels: [[SQLValue]] = []
        var outcomes: [[SQLValue]] = []
        var settled: [TaskID] = []
        for row in rows {
            let (task, prediction, label, key) = try row.decode(
                TaskID.self, PredictionID.self, String.self, String.self)
            guard offered?.contains(prediction) ?? true, try isAcceptable(label, for: task, in: settings, labels: known)
            else { continue }
            let isSpotChecked = rule.checks(task)
            outcomes.append([id.sql, task.sql, prediction.sql, (isSpotChecked ? "checked" : "accepted").sql])
            guard !isSpotChecked else { continue }
            labels.append([
                task.sql, settings.label(from: label).sql, key.sql, 0.sql, 0.sql, ConsensusLabel.predicted.sql, at.sql,
            ])
            settled.append(task)
        }
        _ = try query(settled) { "UPDATE task SET state = 'settled', wanted = 0 WHERE id IN \($0)" }
        try insert(outcomes, into: "acceptance_task", ["acceptance", "task", "prediction", "outcome"])
        try insert(
            labels, into: "consensus", ["task", "label", "answer_key", "support", "votes", "method", "decided_at"])
        return page.count == pageSize ? last : nil
    }

    /// - Returns: The last task processed, or nil after the last page.
    fileprivate func undoPage(
        of id: AcceptanceID, in project: ProjectID, after: TaskID, at: Timestamp
    ) throws(StoreError) -> TaskID? {
        let ids: [TaskID] = try fetchAll(
            """
            SELECT task FROM acceptance_task WHERE acceptance = $1 AND task > $2 AND outcome = 'accepted'
            ORDER BY task LIMIT \(pageSize)
            """, id, after)
        let tasks = try lockTasks(ids)
        var (started, fresh): ([LockedTask], [LockedTask]) = ([], [])
        for task in ids.compactMap({ tasks[$0] }) {
            try run("UPDATE acceptance_task SET outcome = 'undone' WHERE acceptance = $1 AND task = $2", id, task.id)
            let removed = try run(
                "DELETE FROM consensus WHERE task = $1 AND method = '\(ConsensusLabel.predicted)'", task.id)
            guard removed == 1 else { continue }
            if task.isStarted { started.append(task) } else { fresh.append(task) }
        }
        let project = try self.project(project)
        try decide(started, in: project, at: at)
        // The single `predictions.undone` event covers the tasks that were never assigned.
        try decide(fresh, in: project, isAudited: false, at: at)
        return ids.count == pageSize ? ids.last : nil
    }

    /// - Parameters:
    ///   - condition: A `WHERE` clause on `acceptance x`, including any ordering.
    ///   - match: Compares predictions with labels.
    fileprivate func acceptances(
        _ condition: String, _ arguments: [any SQLConvertible], by question: any Question
    ) throws(StoreError) -> [Acceptance] {
        try query("SELECT \(Acceptance.columns) FROM acceptance x WHERE \(condition)", arguments).decodeAll {
            (row) throws(StoreError) in try Acceptance(row: &row, question: question, in: self)
        }
    }

    /// Counts the spot-checked tasks that annotators have labeled, and how many of those labels match the prediction.
    fileprivate func spotChecks(of id: AcceptanceID, by question: any Question) throws(StoreError) -> (
        compared: Int, matched: Int
    ) {
        var (compared, matched) = (0, 0)
        for row in try all(
            """
            SELECT p.answer_key, d.answer_key, COUNT(*) FROM acceptance_task c
            JOIN consensus d ON d.task = c.task AND d.method <> '\(ConsensusLabel.gold)'
            JOIN prediction p ON p.id = c.prediction
            WHERE c.acceptance = $1 AND c.outcome = 'checked' GROUP BY p.answer_key, d.answer_key
            """, id)
        {
            let (predicted, label, count) = try row.decode(String.self, String.self, Int.self)
            compared += count
            if question.isCorrect(predicted, truth: label) { matched += count }
        }
        return (compared, matched)
    }
}

extension Acceptance {
    /// SQL condition: a prediction may become the label of `task t`.
    static let mayTakeTask = """
        (t.state = 'open' AND t.discarded = 0 AND t.turn IS NULL AND t.answers = 0 AND NOT \(RandomSample.hasTask)
         AND \(Eligibility.hasContent) AND NOT \(Privacy.isWithheld)
         AND NOT EXISTS (SELECT 1 FROM acceptance_task x WHERE x.task = t.id AND x.outcome = 'checked'))
        """

    /// Columns of `acceptance x`.
    static let columns: ColumnList = """
        x.id, x.model, x.threshold, x.checked_share, x.manager, x.created_at, x.undone_at, \
        (SELECT COUNT(*) FROM acceptance_task c WHERE c.acceptance = x.id AND c.outcome = 'accepted'), \
        (SELECT COUNT(*) FROM acceptance_task c WHERE c.acceptance = x.id AND c.outcome = 'checked'), x.offer
        """

    /// Reads `columns` and fetches the results of the spot checks from `db`.
    fileprivate init(row: inout Row, question: any Question, in db: ModelStore.Transaction) throws(StoreError) {
        let id: AcceptanceID = try row.next()
        let (compared, matched) = try db.spotChecks(of: id, by: question)
        try self.init(
            id: id, model: row.next(), threshold: row.next(), checkedShare: row.next(), manager: row.next(),
            createdAt: row.next(), undoneAt: row.next(), accepted: row.next(), checked: row.next(), compared: compared,
            matched: matched)
        offer = try row.next()
    }
}
