internal import Consensus
internal import QuorumCore
internal import ServiceRecords

extension LabelingStore.Transaction {
    /// Picks an annotator's next task: a gold task at the project's gold rate, otherwise a regular one.
    ///
    /// Each annotator gets each gold task at most once, in their own unpredictable order.
    ///
    /// - Parameter waits: Whether to wait for a locked task if no other is available.
    /// - Complexity: Amortised O(log *n*) for *n* tasks, or O(*g*) for *g* gold tasks if nearly all have been seen.
    func nextTask(for annotator: LockedAnnotator, waits: Bool, at: Timestamp) throws(StoreError) -> LockedTask? {
        guard annotator.gold.rate > 0 else { return try availableTask(for: annotator, waits: waits, at: at) }
        let served: Int64? = try fetchFirst(
            "SELECT served FROM gold_progress WHERE project = $1 AND annotator = $2", annotator.project, annotator.id)
        // The draws are deterministic, so the count of tasks served is what makes each one differ from the last.
        var sampler = GoldSampler(secret: annotator.goldSecret, person: annotator.id, served: served ?? 0)
        var next = try annotator.gold.draws(&sampler) ? goldTask(for: annotator, &sampler) : nil
        if next == nil {
            next = try availableTask(for: annotator, waits: waits, at: at)
        } else if annotator.form.hasGrown, let regular = try availableTask(for: annotator, waits: waits, at: at),
            try !asksEverything(regular, of: annotator)
        {
            // Gold asks every question, so it would stand out.
            next = regular
        }
        guard let task = next else { return nil }
        try run(
            """
            INSERT INTO gold_progress (project, annotator, served) VALUES ($1, $2, $3)
            ON CONFLICT (project, annotator) DO UPDATE SET served = excluded.served
            """, annotator.project, annotator.id, (served ?? 0) + 1)
        return task
    }

    /// Finds a gold task that is new to the annotator, starting at a random ID and wrapping around.
    private func goldTask(
        for annotator: LockedAnnotator, _ sampler: inout GoldSampler
    ) throws(StoreError) -> LockedTask? {
        let bounds = try one(
            """
            SELECT COALESCE((SELECT MIN(id) FROM task WHERE project = $1 AND gold = 1), 0),
                COALESCE((SELECT MAX(id) FROM task WHERE project = $1 AND gold = 1), 0)
            """, annotator.project)
        let (minID, maxID) = try bounds.decode(Int64.self, Int64.self)
        let startID = sampler.position(in: minID...maxID)
        if let task = try goldTask(for: annotator, from: startID) { return task }
        return try goldTask(for: annotator, from: 0)
    }

    /// Skips the tasks that the annotator has had or may not answer.
    private func goldTask(for annotator: LockedAnnotator, from startID: Int64) throws(StoreError) -> LockedTask? {
        let labels = try annotator.hasLabels ? projectLabels(of: annotator.project) : ProjectLabels()
        // Without former labels, the first candidate will do.
        let pageSize = labels.retired.isEmpty && labels.successors.isEmpty ? 1 : 64
        var next = startID
        while true {
            let rows = try all(
                """
                SELECT \(LockedTask.columns), \(LabelingTask.goldAnswer) FROM task t
                WHERE t.project = $1 AND t.gold = 1 AND t.id >= $3
                AND NOT EXISTS (SELECT 1 FROM assignment a WHERE a.task = t.id AND a.annotator = $2)
                AND \(Eligibility.admitsUser) ORDER BY t.id LIMIT $4
                """, annotator.project, annotator.id, next, pageSize)
            for row in rows {
                let (task, answer) = try row.decode(LockedTask.self, String.self)
                if labels.areCurrent(in: answer, of: annotator.question) { return task }
                next = task.id.value + 1
            }
            guard rows.count == pageSize else { return nil }
        }
    }
}
