package import QuorumCore
package import ServiceRecords

/// Options for serving tasks to an annotator.
package struct ServeOptions: Sendable {
    /// The most tasks that an annotator can ask for.
    package static let maxTasks = 10

    /// How long an assignment lasts without a heartbeat.
    package let lease: Duration
    /// The number of tasks to hold at once, so that the client can prefetch them and work offline.
    package let taskCount: Int
    /// If set, only the tasks of this captioned file are served, and they take the place of those that are held.
    package let captions: JobID?

    package init(lease: Duration, taskCount: Int = 1, captions: JobID? = nil) {
        self.lease = lease
        self.taskCount = taskCount
        self.captions = captions
    }
}

extension LabelingStore {
    /// Returns the annotator's current tasks, assigning new ones as needed.
    ///
    /// A task never has more leases than the answers that could settle it, so few answers are wasted. Started tasks
    /// come first, longest waiting first, followed by fresh tasks in the project's dispatch order.
    ///
    /// - Returns: The tasks in the order to answer them. Empty if no work is left.
    package func serve(
        project: ProjectID, to annotator: UserID, _ options: ServeOptions, at: Timestamp
    ) async throws(StoreError) -> [ServedTask] {
        while true {
            let (served, expiredCount) = try await write { (db) throws(StoreError) in
                let lockedAnnotator = try db.lockAnnotator(annotator, in: project)
                try lockedAnnotator.requireAtWork()
                let expiredCount = try db.expireLeases(in: project, at: at)
                // Requeuing an expired task locks the counter that orders the queue (`nextTurn`). Tasks must be locked
                // before that counter, so waiting for one now could deadlock.
                let served = try db.serve(lockedAnnotator, options, waits: expiredCount == 0, at: at)
                return (served, expiredCount)
            }
            // If leases were released but nothing was served, try again.
            if !served.isEmpty || expiredCount == 0 { return served }
        }
    }

    /// Extends the annotator's leases in the project. An expired or skipped one is revived if its task has a free slot.
    ///
    /// - Throws: `.leaseExpired` if another annotator took the slot, or `.taskClosed` if the task accepts no more
    ///   answers.
    package func renew(
        _ id: AssignmentID, by annotator: UserID, lease: Duration, at: Timestamp
    ) async throws(StoreError) -> Assignment {
        try await write { (db) throws(StoreError) in
            let lockedAnnotator = try db.lockAnnotator(annotator, ofAssignment: id)
            try lockedAnnotator.requireAtWork()
            let locked = try db.lockAssignment(id, of: annotator)
            guard locked.state != .answered else {
                throw StoreError(.conflict, "You have already answered this task; take the next one.")
            }
            try db.requireAnswerable(locked, by: lockedAnnotator, at: at)
            let expiresAt = at.advanced(by: lease)
            if locked.state != .live, locked.task.hasFreeSlot { try db.revive(locked, until: expiresAt) }
            try db.extendLeases(of: annotator, in: locked.task.project, until: expiresAt)
            return Assignment(id: id, task: locked.task.id, annotator: annotator, expiresAt: expiresAt)
        }
    }

    /// Releases an assignment. The annotator is not offered the task again.
    package func skip(_ id: AssignmentID, by annotator: UserID, at: Timestamp) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            let locked = try db.lockAssignment(id, of: annotator)
            switch locked.state {
            case .answered: throw StoreError(.conflict, "You have already answered this task, so it cannot be skipped.")
            case .skipped: return
            case .live, .expired:
                try db.set(id, to: .skipped)
                db.audit("task.skipped", "task \(locked.task.id)", by: annotator, at: at)
                if locked.state == .live { try db.releaseLease(locked.task, at: at) }
            }
        }
    }

    /// Returns whether the task was ever assigned to the user.
    package func wasAssigned(_ task: TaskID, to user: UserID) async throws(StoreError) -> Bool {
        try await readExists("SELECT 1 FROM assignment WHERE task = $1 AND annotator = $2", task, user)
    }
}

extension LabelingStore.Transaction {
    /// Never shortens the reservation of a returned answer.
    func extendLeases(of annotator: UserID, in project: ProjectID, until expiresAt: Timestamp) throws(StoreError) {
        try run(
            """
            UPDATE assignment SET expires_at = $3
            WHERE project = $1 AND annotator = $2 AND state = 'live' AND (place IS NOT NULL OR expires_at < $3)
            """, project, annotator, expiresAt)
    }

    /// Reactivates an expired or skipped assignment. The task must have a free slot.
    fileprivate func revive(_ locked: LockedAssignment, until expiresAt: Timestamp) throws(StoreError) {
        let held: Int = try fetchOne(
            "SELECT COUNT(*) FROM assignment WHERE project = $1 AND annotator = $2 AND state = 'live'",
            locked.task.project, locked.assignment.annotator)
        // The limit leaves room to undo skips after their slots were refilled.
        guard held < 2 * ServeOptions.maxTasks else {
            throw StoreError(.leaseExpired, "You hold too many tasks to take this one back; answer some first.")
        }
        try run(
            "UPDATE assignment SET state = 'live', place = NULL, expires_at = $2 WHERE id = $1", locked.assignment.id,
            expiresAt)
        try addLease(to: locked.task)
    }
}

extension Leasing {
    /// Frees one of a task's answer slots.
    ///
    /// - Parameter requeues: Whether the previous holder may be offered the task again.
    func releaseLease(_ task: LockedTask, requeues: Bool = false, at: Timestamp) throws(StoreError) {
        guard !task.isGold else { return }
        guard task.answers + task.leases < task.maxAnswers else {
            // The answer limit may have been raised only to cover this lease, so decide the task again.
            try endLease(of: task.id)
            try decide([task], in: project(task.project), at: at)
            return
        }
        var counters = task.counters
        counters.leases -= 1
        try set(task, to: counters, requeues: requeues)
    }

    /// Ends an assignment and frees its slot, unless it has ended by the time that its task is locked.
    ///
    /// - Parameter state: `.expired` if the task may be offered to the annotator again, and otherwise `.skipped`.
    func release(_ id: AssignmentID, of annotator: UserID, as state: AssignmentState, at: Timestamp) throws(StoreError)
    {
        let locked = try lockAssignment(id, of: annotator)
        guard locked.state == .live else { return }
        try set(id, to: state)
        try releaseLease(locked.task, requeues: state == .expired, at: at)
    }

    /// Releases up to 50 expired leases, skipping tasks that another transaction has locked.
    ///
    /// - Returns: The number of released leases.
    func expireLeases(in project: ProjectID, at: Timestamp) throws(StoreError) -> Int {
        var freed: [TaskID] = []
        for row in try all(
            """
            SELECT id, task FROM assignment WHERE project = $1 AND state = 'live' AND expires_at <= $2
            ORDER BY expires_at, id LIMIT 50 \(dialect.forUpdateSkippingLocked)
            """, project, at)
        {
            let (assignment, taskID) = try row.decode(AssignmentID.self, TaskID.self)
            guard let task = try lockTask(taskID, dialect.forUpdateSkippingLocked) else { continue }
            try set(assignment, to: .expired)
            freed.append(task.id)
        }
        // Lock order: all tasks come before the turn counter. Read each task again because it may appear twice.
        for id in freed {
            guard let task = try lockTask(id, dialect.forUpdate) else { continue }
            try releaseLease(task, requeues: true, at: at)
        }
        return freed.count
    }
}

extension TaskDeciding {
    /// Decrements the lease count. The caller must decide the task again afterwards.
    func endLease(of task: TaskID) throws(StoreError) {
        try run("UPDATE task SET leases = leases - 1 WHERE id = $1 AND gold = 0", task)
    }
}
