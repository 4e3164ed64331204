package import QuorumCore
package import ServiceRecords

private let recentErrorCount = 10

extension ReviewStore {
    /// Records that a label of the sample is right, or corrects it. The check is still valid after its lease has
    /// expired, unless another reviewer has taken it.
    ///
    /// - Parameters:
    ///   - seen: The label that the reviewer saw.
    ///   - correction: nil if the label is right.
    /// - Throws: `.conflict` if the reviewer does not hold the check, and what `correct` throws.
    package func recordSpotCheck(
        of task: TaskID, seeing seen: String, correction: Correction?, by reviewer: UserID, at: Timestamp
    ) async throws(StoreError) -> SpotCheck {
        try await write(by: reviewer, at: at) { (db) throws(StoreError) in
            let (locked, label) = try db.lockLabel(of: task, expecting: seen)
            let changed = try db.run(
                """
                UPDATE spot_check SET checked_at = $3, method = $4
                WHERE task = $1 AND reviewer = $2 AND checked_at IS NULL
                """, task, reviewer, at, label.method)
            guard changed == 1 else {
                throw StoreError(.conflict, "This task is not waiting for your spot check; take the next one.")
            }
            var id: AdjudicationID?
            if let correction {
                id = try db.correct(label, of: locked, correction, by: reviewer, at: at)
                try db.run("UPDATE spot_check SET correction = $2 WHERE task = $1", task, id)
            }
            let finding = id == nil ? "confirmed" : "corrected"
            db.audit("task.checked", "task \(task)", detail: finding, by: reviewer, at: at)
            let corrected = try db.correctedQuestions(in: locked.project, task: task)
            return SpotCheck(
                task: task, reviewer: reviewer, checkedAt: at, origin: LabelOrigin(method: label.method),
                correction: id,
                questions: corrected[task] ?? []
            )
        }
    }

    /// Undoes a spot check and its correction. The task is reserved for the same reviewer again.
    ///
    /// - Throws: `.conflict` if the task is not checked, or its label was corrected again since.
    package func undoSpotCheck(
        of task: TaskID, by expert: UserID, leasingUntil until: Timestamp, at: Timestamp
    ) async throws(StoreError) {
        try await write(by: expert, at: at) { (db) throws(StoreError) in
            _ = try db.lockTask(task, db.dialect.forUpdate)
            guard let check = try db.spotCheck(of: task) else {
                throw StoreError(.conflict, "This task has no spot check to undo.")
            }
            try db.run(
                """
                UPDATE spot_check SET checked_at = NULL, method = NULL, correction = NULL, leased_until = $2
                WHERE task = $1
                """, task, until)
            if let correction = check.correction { _ = try db.undoAdjudication(correction, by: expert, at: at) }
            db.audit("spot_check.undone", "task \(task)", by: expert, at: at)
        }
    }

    /// - Complexity: O(*n*) for *n* tasks in the sample, after drawing from any new tasks.
    package func spotCheckResults(of project: ProjectID) async throws(StoreError) -> SpotCheckResults {
        try await extendSpotCheckSample(of: project)
        return try await read { (db) throws(StoreError) in
            var byOrigin: [LabelOrigin: SpotCheckResults.Counts] = [:]
            for row in try db.all(
                """
                SELECT method, COUNT(*), COUNT(correction) FROM spot_check
                WHERE project = $1 AND checked_at IS NOT NULL GROUP BY method
                """, project)
            {
                let (method, checked, errors) = try row.decode(String.self, Int.self, Int.self)
                byOrigin[LabelOrigin(method: method), default: .init()].checked += checked
                byOrigin[LabelOrigin(method: method), default: .init()].errors += errors
            }
            let share = try db.first("SELECT share FROM spot_check_sample WHERE project = $1", project)
            let waiting = try db.one(
                "SELECT COUNT(*) FROM (SELECT 1 \(SpotCheck.waiting) LIMIT \(SpotCheckResults.maxWaiting)) w", project)
            let errors = try db.all(
                """
                SELECT \(SpotCheck.columns) FROM spot_check k
                WHERE k.project = $1 AND k.checked_at IS NOT NULL AND k.correction IS NOT NULL
                ORDER BY k.checked_at DESC LIMIT \(recentErrorCount)
                """, project)
            let corrected = try db.correctedQuestions(in: project)
            var recent: [SpotCheck] = try errors.decodeAll()
            for (index, check) in recent.enumerated() { recent[index].questions = corrected[check.task] ?? [] }
            let counts = Dictionary(corrected.values.joined().map { ($0, 1) }, uniquingKeysWith: +)
            return try SpotCheckResults(
                share: share?.decode(Double.self) ?? 0, waiting: waiting.decode(), byOrigin: byOrigin,
                recentErrors: recent, errorsByQuestion: counts)
        }
    }
}

extension ReviewStore.Transaction {
    /// The questions of a form that spot checks have corrected, in one task or in all.
    fileprivate func correctedQuestions(in id: ProjectID, task: TaskID? = nil) throws(StoreError) -> [TaskID: [String]]
    {
        let form = try project(id).form
        var questions: [TaskID: [String]] = [:]
        for row in try all(
            """
            SELECT k.task, r.answer_key, o.answer_key FROM spot_check k JOIN adjudication o ON o.id = k.correction
            JOIN replaced_label r ON r.correction = o.id
            WHERE \(task == nil ? "k.project" : "k.task") = $1 AND k.checked_at IS NOT NULL
            """, task?.value ?? id.value)
        {
            let (checked, before, after) = try row.decode(TaskID.self, String.self, String.self)
            questions[checked] = form.differences(before, after)
        }
        return questions
    }

    /// The task's spot check, if it is done.
    func spotCheck(of task: TaskID) throws(StoreError) -> SpotCheck? {
        try fetchFirst(
            "SELECT \(SpotCheck.columns) FROM spot_check k WHERE k.task = $1 AND k.checked_at IS NOT NULL", task)
    }

    /// Makes the spot check that led to a correction wait again, because its finding no longer stands.
    func reopenSpotCheck(correctedBy correction: AdjudicationID) throws(StoreError) {
        try run(
            """
            UPDATE spot_check SET checked_at = NULL, method = NULL, correction = NULL, reviewer = NULL, leased_until = 0
            WHERE correction = $1
            """, correction)
    }
}
