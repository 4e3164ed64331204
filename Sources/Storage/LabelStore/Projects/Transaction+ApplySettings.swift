internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// Updates tasks after a change to their project's settings.
///
/// In `task`, `turn` is NULL until the task is started, `wanted` is how many annotators may hold it at once, and
/// `barred` is the uploader who may not label it, or 0.
extension ProjectStore.Transaction {
    /// Has an operation reposition the unstarted tasks, and remembers if a model has chosen any of the others.
    func reorder(_ project: Project, after old: DispatchPolicy) throws(StoreError) {
        try enqueue(.ordering, 0, in: project.id)
        guard old.order.isByPrediction else { return }
        try run(
            """
            UPDATE project SET was_ordered_by_model = 1
            WHERE id = $1 AND EXISTS (SELECT 1 FROM answer_tally WHERE project = $1)
            """, project.id)
    }

    /// Applies the project's quorum to all unstarted tasks.
    func setQuorumOfFreshTasks(of project: Project) throws(StoreError) {
        let wanted = project.question.decide([], policy: project.policy).outcome.wanted
        try run(
            """
            UPDATE task SET max_answers = $2, wanted = $3
            WHERE project = $1 AND turn IS NULL AND state = 'open' AND gold = 0 AND (max_answers <> $2 OR wanted <> $3)
            """, project.id, project.policy.max, wanted)
    }

    /// Locks the started tasks that have no label yet.
    ///
    /// Update the unstarted tasks first, so that a task that starts in between is not missed.
    func lockUndecidedTasks(of project: ProjectID) throws(StoreError) -> [TaskID: LockedTask] {
        let ids: [TaskID] = try fetchAll(
            "SELECT t.id FROM task t WHERE t.project = $1 AND t.turn IS NOT NULL AND \(LockedTask.isUndecided)",
            project)
        return try lockTasks(ids)
    }

    /// Excludes uploaders from labeling their own files, or removes that restriction, as the project's setting
    /// requires.
    ///
    /// - Returns: The tasks that are no longer restricted.
    func updateUploaderExclusions(_ project: Project) throws(StoreError) -> Set<TaskID> {
        guard project.dispatch.servesOwnUploads else {
            try run(
                """
                UPDATE task SET barred = COALESCE((
                    SELECT s.uploader FROM chunk c JOIN source s ON s.id = c.source WHERE c.id = task.chunk), 0)
                WHERE project = $1
                """, project.id)
            return []
        }
        let freed = try Set(
            all("SELECT id FROM task WHERE project = $1 AND barred <> 0", project.id).decodeAll(TaskID.self))
        try run("UPDATE task SET barred = 0 WHERE project = $1 AND barred <> 0", project.id)
        return freed
    }
}

extension LockedTask {
    /// SQL condition: `task t` still needs a label.
    static let isUndecided = "t.gold = 0 AND t.discarded = 0 AND t.state IN ('open', 'contested')"
}
