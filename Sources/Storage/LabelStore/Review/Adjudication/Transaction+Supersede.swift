internal import Consensus
internal import QuorumCore
internal import ServiceRecords

// A discard or a request for more votes takes the place of a task's label and decisions. Undoing it puts them back.
extension ReviewStore.Transaction {
    /// Records a discard. The caller must then decide the task.
    ///
    /// Like a correction, discarding a settled task needs only one expert.
    func discard(
        _ task: LockedTask, _ request: AdjudicationInput, by expert: UserID, in project: Project, at: Timestamp
    ) throws(StoreError) -> AdjudicationID {
        guard task.state == .settled else {
            if project.adjudication.experts > 1 { try markStarted(task.id) }
            return try insert(.discard, request, on: task.id, by: expert, at: at)
        }
        let withdrawn = try withdrawDecisions(on: task.id, by: expert, at: at)
        let id = try insert(.discard, request, on: task.id, by: expert, at: at)
        try supersede(withdrawn, andLabelOf: task, by: id)
        try run("UPDATE task SET state = 'contested', discarded = 1 WHERE id = $1", task.id)
        return id
    }

    /// Marks a task's labels and discards as undone, and returns them.
    func withdrawDecisions(on task: TaskID, by expert: UserID, at: Timestamp) throws(StoreError) -> [AdjudicationID] {
        try fetchAll(
            """
            UPDATE adjudication SET undone_at = $2, undone_by = $3
            WHERE task = $1 AND undone_at IS NULL AND action <> 'more_votes' RETURNING id
            """, task, at, expert
        )
    }

    /// Keeps withdrawn decisions and the task's label with the adjudication that takes their place.
    func supersede(
        _ withdrawn: [AdjudicationID], andLabelOf task: LockedTask, by id: AdjudicationID
    ) throws(StoreError) {
        for decision in withdrawn { try run("UPDATE adjudication SET taken_back_by = $2 WHERE id = $1", decision, id) }
        if task.state == .settled || !withdrawn.isEmpty { try unsettle(.all, of: task.id) }
        if task.state == .settled { try removeLabel(of: task.id, replacedBy: id) }
    }

    /// Moves a task's label to `replaced_label`.
    func removeLabel(of task: TaskID, replacedBy id: AdjudicationID) throws(StoreError) {
        try run(
            """
            INSERT INTO replaced_label (correction, task, label, answer_key, support, votes, method, decided_at)
            SELECT CAST($2 AS BIGINT), task, label, answer_key, support, votes, method, decided_at
            FROM consensus WHERE task = $1
            """, task, id)
        try run("DELETE FROM consensus WHERE task = $1", task)
    }

    /// Discarding a task decides the flags that withhold it.
    func resolvePrivateFlags(of task: TaskID, at: Timestamp) throws(StoreError) {
        try run(
            "UPDATE flag SET resolved_at = $2 WHERE task = $1 AND reason = 'private' AND resolved_at IS NULL", task, at)
    }
}
