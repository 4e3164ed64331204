internal import Consensus
package import QuorumCore
package import ServiceRecords

/// The number of tasks that are listed per transaction.
private let selectionSize = 2000

extension ReviewStore {
    /// Records an action with the tasks that match its filter now. `OperationStore` then applies it.
    ///
    /// - Throws: `.invalid` for a label that the project does not have, a spelling if it has no transcripts, or a filter
    ///   that would skip tasks.
    package func beginTaskAction(
        _ request: TaskActionRequest, in id: ProjectID, by expert: UserID, at: Timestamp
    ) async throws(StoreError) -> TaskActionID {
        try await requireComplete(request.filter, in: id)
        let (project, action) = try await write { (db) throws(StoreError) -> (Project, TaskActionID) in
            let project = try db.project(id)
            // Spans are checked against each task's text.
            if request.kind == .label, !project.question.needsContent { try project.check(label: request.label) }
            if request.spelling != nil { try project.checkHasTranscripts() }
            let row = try db.one(
                """
                INSERT INTO task_action (project, expert, action, label, votes, note, state, created_at)
                VALUES ($1, $2, $3, '', $4, '', 'selecting', $5) RETURNING id
                """, id, expert, request.kind.rawValue, request.votes, at)
            return (project, try row.decode())
        }
        let selected = try await select(request, in: project, for: action, by: Viewer(expert, at: at))
        var named = TaskFilter()
        named.tasks = request.filter.tasks
        let missing = request.filter == named ? (named.tasks?.count ?? selected) - selected : 0
        try await write { (db) throws(StoreError) in
            try db.lockProject(id)
            _ = try db.one(
                """
                UPDATE task_action SET state = 'applying', missing = $2, label = $3, note = $4
                WHERE id = $1 RETURNING id
                """,
                action, missing, request.spelling?.json ?? request.label, request.note)
            try db.enqueue(.action, action.value, in: id)
            db.audit(
                "task_action.begun", "project \(id)",
                detail: "action \(action): \(request.kind.rawValue), \(selected) tasks",
                by: expert, at: at)
        }
        return action
    }

    /// Stops an action if it is still running. `OperationStore` then takes back what it did.
    ///
    /// An undo that left tasks because of later work can be repeated for those.
    ///
    /// - Throws: `.notFound`, or `.conflict` if it is already undone.
    package func beginUndo(
        of id: TaskActionID, in project: ProjectID, by expert: UserID, at: Timestamp
    ) async throws(StoreError) {
        // A running action can turn back where it is only if nothing waits for its result.
        let mayTurnBack = try await read { (db) throws(StoreError) in
            let last = try db.operations(of: project).last
            return try db.taskAction(id, in: project, "").state == .applying && last?.kind == .action
                && last?.subject == id.value
        }
        if !mayTurnBack { try await OperationStore(database: database).finish(in: project, at: at) }
        try await write { (db) throws(StoreError) in
            try db.lockProject(project)
            let state = try db.taskAction(id, in: project, db.dialect.forUpdate).state
            let hasLeftTasks = try db.exists(
                "SELECT 1 FROM task_action_item WHERE task_action = $1 AND outcome = $2 LIMIT 1", id,
                TaskAction.Reason.changedSince.rawValue)
            guard state == .applying || state == .applied || state == .undone && hasLeftTasks else {
                throw StoreError(.conflict, "This action has already been undone.")
            }
            try db.run(
                """
                UPDATE task_action SET state = 'undoing', undone_by = $2, last_task = 0, label = '', note = ''
                WHERE id = $1
                """, id, expert)
            if state != .applying { try db.enqueue(.action, id.value, in: project) }
            db.audit("task_action.undone", "project \(project)", detail: "action \(id)", by: expert, at: at)
        }
    }

    /// Deletes the actions whose request ended while their tasks were being listed. None of them was acknowledged.
    package func removeAbandonedActions(at: Timestamp) async throws(StoreError) {
        let abandoned: [TaskActionID] = try await readAll(
            "SELECT id FROM task_action WHERE state = 'selecting' AND created_at < $1", at.advanced(by: .seconds(-3600))
        )
        for id in abandoned {
            while try await write({ (db) throws(StoreError) in
                try db.run(
                    """
                    DELETE FROM task_action_item WHERE task_action = $1
                    AND task IN (SELECT task FROM task_action_item WHERE task_action = $1 LIMIT \(selectionSize))
                    """, id) > 0
            }) {}
            try await writeStatement("DELETE FROM task_action WHERE id = $1", id)
        }
    }

    /// - Complexity: O(*n*) for the action's *n* tasks.
    package func taskAction(_ id: TaskActionID, in project: ProjectID) async throws(StoreError) -> TaskAction {
        try await read { (db) throws(StoreError) in try db.withOutcomes(db.taskAction(id, in: project, "")) }
    }

    /// Returns the project's actions, newest first.
    package func taskActions(in project: ProjectID, limit: Int) async throws(StoreError) -> [TaskAction] {
        try await read { (db) throws(StoreError) in
            try db.all(
                """
                SELECT \(TaskAction.columns) FROM task_action x WHERE x.project = $1 AND x.state <> 'selecting'
                ORDER BY x.id DESC LIMIT $2
                """, project, limit
            ).decodeAll(TaskAction.self).map(db.withOutcomes)
        }
    }

    /// Lists the action's tasks before any of them changes, because a change can affect what matches.
    ///
    /// - Returns: Their number.
    private func select(
        _ request: TaskActionRequest, in project: Project, for action: TaskActionID, by viewer: Viewer
    ) async throws(StoreError) -> Int {
        var count = 0
        try await forEachPage(of: request.filter, in: project) { (page) throws(StoreError) in
            var tasks = page
            // Each task that was named gets an outcome. Of a filter's tasks, only those with the spelling do.
            if let spelling = request.spelling, request.filter.tasks == nil {
                tasks = try await matches(of: spelling, among: page, in: project).map(\.task)
            }
            count += try await write { [tasks] (db) throws(StoreError) in
                // A task may have been erased since it was read.
                try db.query(tasks, after: [action]) {
                    """
                    INSERT INTO task_action_item (task_action, task, outcome)
                    SELECT CAST($1 AS BIGINT), id, 'pending' FROM task WHERE id IN \($0) RETURNING task
                    """
                }.count
            }
            if request.filter.revealsLabels { try await recordViewing(of: tasks, by: viewer) }
        }
        return count
    }

    /// Reads the matching tasks in ID order. No transaction is open while `body` runs.
    func forEachPage(
        of filter: TaskFilter, in project: Project, _ body: ([TaskID]) async throws(StoreError) -> Void
    ) async throws(StoreError) {
        var cursor: TaskCursor?
        repeat {
            let page = try await read { [cursor] (db) throws(StoreError) in
                let window = TaskQuery.Window(after: cursor?.task, limit: selectionSize)
                return try TaskQuery(listing: filter, in: project, window: window, db: db)
                    .page(in: TaskOrder(), after: cursor, limit: selectionSize, db: db)
            }
            try await body(page.map(\.task))
            cursor = page.count == selectionSize ? page.last : nil
        } while cursor != nil
    }
}

extension Project {
    fileprivate func check(label: String) throws(StoreError) {
        do {
            _ = try question.canonical(label, in: AnswerContext(purpose: .label))
        } catch {
            throw StoreError(.invalid, error.reason, field: "label")
        }
    }
}

extension ReviewStore.Transaction {
    fileprivate func taskAction(
        _ id: TaskActionID, in project: ProjectID, _ lock: String
    ) throws(StoreError) -> TaskAction {
        let row = try first(
            """
            SELECT \(TaskAction.columns) FROM task_action x
            WHERE x.id = $1 AND x.project = $2 AND x.state <> 'selecting' \(lock)
            """, id, project)
        guard let row else { throw StoreError(.notFound, "The project has no action \(id).") }
        return try row.decode(TaskAction.self)
    }

    fileprivate func withOutcomes(_ action: TaskAction) throws(StoreError) -> TaskAction {
        var action = action
        var counts: [String: Int] = try fetchDictionary(
            "SELECT outcome, COUNT(*) FROM task_action_item WHERE task_action = $1 GROUP BY outcome", action.id
        )
        counts[TaskAction.Reason.notFound.rawValue] = try one(
            "SELECT missing FROM task_action WHERE id = $1", action.id
        ).decode(Int.self)
        for outcome in TaskAction.Outcome.allCases { action.counts[outcome] = counts[outcome.rawValue] }
        for reason in TaskAction.Reason.allCases {
            guard let count = counts[reason.rawValue], count > 0 else { continue }
            let tasks: [TaskID] = try fetchAll(
                "SELECT task FROM task_action_item WHERE task_action = $1 AND outcome = $2 ORDER BY task LIMIT $3",
                action.id, reason.rawValue, TaskAction.Unchanged.maxExamples
            )
            action.unchanged.append(TaskAction.Unchanged(reason: reason, count: count, tasks: tasks))
        }
        return action
    }
}
