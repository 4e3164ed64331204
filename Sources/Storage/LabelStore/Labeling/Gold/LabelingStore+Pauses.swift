package import QuorumCore
package import ServiceRecords

extension LabelingStore {
    /// Stops serving tasks to an annotator. Their answers to undecided tasks are set aside (excluded from the vote),
    /// and those tasks are offered to other annotators.
    ///
    /// A non-member who has answered in the project can be paused too.
    ///
    /// - Parameter manageableRoles: The roles that the manager may pause.
    /// - Throws: `.conflict` if already paused, `.forbidden` if the role is not in `manageableRoles`, or `.notFound`
    ///   for a non-member who never worked in the project.
    package func pause(
        _ annotator: UserID, in project: ProjectID, manageableRoles: [ProjectRole], by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            _ = try db.lockAnnotator(annotator, in: project)
            try db.requirePausable(annotator, in: project, manageableRoles)
            guard try !db.isPaused(annotator, in: project) else {
                throw StoreError(.conflict, "This annotator is already paused.")
            }
            try db.pause(annotator, in: project, for: .manager, by: manager, at: at)
        }
    }

    /// Resumes a paused annotator. Their set-aside answers count again for tasks that still have no label.
    ///
    /// - Throws: `.notFound` if they are not paused, or `.forbidden` if their role is not in `manageableRoles`.
    package func resume(
        annotator: UserID, in project: ProjectID, manageableRoles: [ProjectRole], by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await revoke { (db) throws(StoreError) in
            _ = try db.lockAnnotator(annotator, in: project)
            try db.requirePausable(annotator, in: project, manageableRoles)
            guard try db.isPaused(annotator, in: project) else {
                throw StoreError(.notFound, "This annotator is not paused.")
            }
            try db.record(.resumption, of: annotator, in: project, detail: "\(manager)", at: at)
            db.audit("pause.lifted", "user \(annotator)", detail: "project \(project)", by: manager, at: at)
            try db.liftPause(of: annotator, in: project, by: manager, at: at)
        }
    }

    /// Returns the project's active pauses.
    package func pauses(in project: ProjectID) async throws(StoreError) -> [Pause] {
        try await readAll(
            """
            SELECT \(Pause.columns) FROM pause
            WHERE project = $1 AND lifted_at IS NULL ORDER BY annotator
            """, project)
    }
}

extension StoreError {
    static let paused = StoreError(.forbidden, "Your work in this project is paused; contact a project manager.")
}

extension LabelingStore.Transaction {
    /// Checks the annotator's role. Non-members pass if they have worked in the project.
    fileprivate func requirePausable(
        _ annotator: UserID, in project: ProjectID, _ manageableRoles: [ProjectRole]
    ) throws(StoreError) {
        if try role(of: annotator, in: project) == nil {
            let hasWorked = try exists(
                "SELECT 1 FROM assignment WHERE annotator = $1 AND project = $2 LIMIT 1", annotator, project)
            if hasWorked { return }
        }
        try requireManageable(annotator, of: project, manageableRoles, to: "pause")
    }

    /// Records a pause, ends the annotator's leases, and decides their undecided tasks again without their answers.
    ///
    /// - Parameter manager: nil for an automatic pause.
    func pause(
        _ annotator: UserID, in project: ProjectID, for reason: Pause.Reason, by manager: UserID?, at: Timestamp
    ) throws(StoreError) {
        try record(.pause, of: annotator, in: project, detail: reason.rawValue, at: at)
        audit("annotator.paused", "user \(annotator)", detail: "project \(project) \(reason)", by: manager, at: at)
        try enqueueWebhookEvent(
            .annotatorPaused, in: project,
            WebhookEventData().with("user", annotator.value).with("reason", reason.rawValue), at: at)
        try beginPause(of: annotator, in: project, for: reason, at: at)
    }

    fileprivate func record(
        _ kind: Revocation.Kind, of annotator: UserID, in project: ProjectID, detail: String, at: Timestamp
    ) throws(StoreError) {
        let (accountCreatedAt, projectCreatedAt) = try one(
            "SELECT a.created_at, p.created_at FROM account a, project p WHERE a.id = $1 AND p.id = $2", annotator,
            project
        ).decode(Timestamp.self, Int64.self)
        let details = ["\(project)", "\(projectCreatedAt)", detail]
        try recordRevocations([Revocation(kind, annotator, createdAt: accountCreatedAt, details: details)], at: at)
    }
}

extension Pausing {
    func liftPause(of annotator: UserID, in project: ProjectID, by manager: UserID, at: Timestamp) throws(StoreError) {
        let id: PauseID = try fetchOne(
            "SELECT id FROM pause WHERE project = $1 AND annotator = $2 AND lifted_at IS NULL", project, annotator)
        let settings = try lockProjectSettings(project)
        let tasks = try lockTasks(undecidedTasks(of: id))
        // Gold accuracy counts only answers after `last_annotation`, so the annotator starts afresh.
        try run(
            """
            UPDATE pause SET lifted_at = $2, lifted_by = $3,
                last_annotation = (SELECT COALESCE(MAX(id), 0) FROM annotation) WHERE id = $1
            """, id, at, manager)
        try decide(tasks.values, in: settings, at: at)
    }

    func beginPause(
        of annotator: UserID, in project: ProjectID, for reason: Pause.Reason, at: Timestamp
    ) throws(StoreError) {
        let project = try lockProjectSettings(project)
        try run(
            """
            INSERT INTO pause (project, annotator, reason, created_at, last_annotation)
            VALUES ($1, $2, $3, $4, 0)
            """, project.id, annotator, reason.rawValue, at
        )
        let leaseRows = try all(
            "SELECT task FROM assignment WHERE project = $1 AND annotator = $2 AND state = 'live'", project.id,
            annotator)
        // CROSS JOIN fixes the join order in SQLite.
        let answered = try all(
            """
            SELECT a.task FROM assignment s CROSS JOIN annotation a CROSS JOIN task t
            WHERE s.annotator = $2 AND s.project = $1 AND s.state = 'answered' AND a.assignment = s.id
                AND t.id = a.task AND a.pause IS NULL AND \(LockedTask.isUndecided)
            """, project.id, annotator)
        let leased = try leaseRows.decodeAll(TaskID.self)
        // Lock all tasks before `decide` locks the project's queue counter, to avoid deadlocks (see `nextTurn`).
        let tasks = try lockTasks(leased + answered.decodeAll(TaskID.self))
        try run(
            "UPDATE assignment SET state = 'expired' WHERE project = $1 AND annotator = $2 AND state = 'live'",
            project.id, annotator)
        for task in leased { try endLease(of: task) }
        try decide(tasks.values, in: project, at: at)
    }

    /// Returns the unlabeled tasks that have answers set aside by a pause.
    fileprivate func undecidedTasks(of pause: PauseID) throws(StoreError) -> [TaskID] {
        try fetchAll(
            """
            SELECT t.id FROM annotation a JOIN task t ON t.id = a.task
            WHERE a.pause = $1 AND \(LockedTask.isUndecided)
            """, pause)
    }
}

extension ProjectReading {
    func isPaused(_ annotator: UserID, in project: ProjectID) throws(StoreError) -> Bool {
        try exists(
            "SELECT 1 FROM pause WHERE project = $1 AND annotator = $2 AND lifted_at IS NULL", project, annotator)
    }
}

extension Pause: RowRecord {
    /// Columns of `pause`.
    static let columns: ColumnList = "id, annotator, reason, created_at"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), annotator: row.next(), reason: row.next(), createdAt: row.next())
    }
}
