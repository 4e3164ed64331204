internal import Consensus
package import QuorumCore
package import ServiceRecords

extension LabelingStore {
    /// Ends the annotator's leases without skipping the tasks, so that colleagues can take them.
    ///
    /// Returned answers stay reserved. If the annotator asks for tasks before the leases would have expired, they get
    /// the same tasks again where possible. Otherwise, reloading the page would show which of them were gold.
    ///
    /// - Parameter kept: The assignments to keep, such as those whose answers are still on their way.
    package func releaseLeases(
        of annotator: UserID, in project: ProjectID, keeping kept: Set<AssignmentID>, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            let returned = try db.leasedReturns(of: db.lockAnnotator(annotator, in: project))
            let held: [AssignmentID: TaskID] = try db.fetchDictionary(
                "SELECT id, task FROM assignment WHERE project = $1 AND annotator = $2 AND state = 'live'", project,
                annotator)
            let released = held.filter { !kept.contains($0.key) && returned[$0.key] == nil }
            // Lock order: all tasks come before the turn counter.
            _ = try db.lockTasks(Array(released.values))
            for id in released.keys.sorted() {
                let locked = try db.lockAssignment(id, of: annotator)
                guard locked.state == .live else { continue }
                try db.run("UPDATE assignment SET state = 'expired', released = 1 WHERE id = $1", id)
                try db.releaseLease(locked.task, requeues: true, at: at)
            }
        }
    }
}

extension LabelingStore.Transaction {
    /// Locks the tasks that the annotator released a moment ago and can have again, in their earlier order.
    func reclaimReleasedTasks(of annotator: LockedAnnotator, at: Timestamp) throws(StoreError) -> [LockedTask] {
        var tasks: [LockedTask] = []
        for row in try all(
            """
            SELECT id, task, state, expires_at FROM assignment
            WHERE project = $1 AND annotator = $2 AND released = 1 ORDER BY created_at, id
            """, annotator.project, annotator.id)
        {
            let (id, taskID, state, expiresAt) = try row.decode(
                AssignmentID.self, TaskID.self, AssignmentState.self, Timestamp.self)
            guard let task = try lockTask(taskID, dialect.forUpdateSkippingLocked) else { continue }
            try run("UPDATE assignment SET released = 0 WHERE id = $1", id)
            guard state == .expired, !tasks.contains(where: { $0.id == taskID }) else { continue }
            if expiresAt > at {
                guard task.isGold || task.counters.isAvailable else { continue }
                // The task may have gone on to other questions.
                if annotator.form.hasGrown,
                    try !exists(
                        "SELECT 1 FROM task t WHERE t.id = $1 AND \(Eligibility.isNew(to: "$2"))", taskID, annotator.id)
                {
                    continue
                }
                if try obstacle(to: task, for: annotator, isHeld: false, at: at) == nil { tasks.append(task) }
            } else if task.isGold {
                // A gold task is only drawn once per annotator, and they never got to this one.
                try run("DELETE FROM assignment WHERE id = $1", id)
            }
        }
        return tasks
    }
}
