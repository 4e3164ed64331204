internal import QuorumCore
internal import ServiceRecords

/// The number of tasks that change per transaction. Everybody's answers wait for one such transaction at most.
private let batchSize = ProjectOperation.batchSize(usually: 100)

extension ReviewStore {

    /// Applies or undoes an action for its next tasks.
    func runNextBatch(of operation: ProjectOperation, at: Timestamp) async throws(StoreError) {
        let experts: [UserID] = try await readAll("SELECT expert FROM task_action WHERE id = $1", operation.subject)
        try await recording(experts.first.map { Viewer($0, at: at) }) { (viewing) throws(StoreError) in
            try await writeUnmarked { (db) throws(StoreError) in
                let project = try db.lockProjectSettings(operation.project)
                try db.step(operation) { () throws(StoreError) in
                    try db.showing(viewing).runNextBatch(of: TaskActionID(operation.subject), in: project, at: at)
                }
            }
        }
    }
}

/// An action as it is needed to apply or undo it.
struct RunningTaskAction {
    let id: TaskActionID
    let kind: TaskAction.Kind
    let state: TaskAction.State
    /// Who acts now: the action's expert, or whoever undoes it.
    let actor: UserID
    /// The label to set, or the JSON of a `SpellingChange`.
    let label: String
    let votes: Int?
    let note: String
    let lastTask: TaskID
}

extension RunningTaskAction: RowRecord {
    /// Columns of `task_action x`.
    static let columns: ColumnList = """
        x.id, x.action, x.state, COALESCE(x.undone_by, x.expert), x.label, x.votes, x.note, x.last_task
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), kind: row.next(), state: row.next(), actor: row.next(), label: row.next(),
            votes: row.next(), note: row.next(), lastTask: TaskID(row.next(Int64.self)))
    }
}

/// A task of an action.
struct TaskActionItem {
    let task: TaskID
    /// The raw value of a `TaskAction.Outcome` or a `TaskAction.Reason`.
    let outcome: String
    let adjudication: AdjudicationID?
}

extension ReviewStore.Transaction {
    /// - Returns: Whether more may be left.
    fileprivate func runNextBatch(of id: TaskActionID, in project: Project, at: Timestamp) throws(StoreError) -> Bool {
        let action: RunningTaskAction = try fetchOne(
            "SELECT \(RunningTaskAction.columns) FROM task_action x WHERE x.id = $1 \(dialect.forUpdate)", id
        )
        let items = try all(
            """
            SELECT task, outcome, adjudication FROM task_action_item WHERE task_action = $1 AND task > $2
            ORDER BY task LIMIT \(batchSize)
            """, id, action.lastTask
        ).decodeAll { (row) throws(StoreError) in
            try TaskActionItem(task: row.next(), outcome: row.next(), adjudication: row.next())
        }
        let tasks = try lockTasks(items.map(\.task))
        let results =
            try action.state == .applying
            ? apply(action, to: items.compactMap { tasks[$0.task] }, in: project, at: at)
            : undo(action, items, of: tasks, in: project, at: at)
        for item in results {
            try run(
                "UPDATE task_action_item SET outcome = $3, adjudication = $4 WHERE task_action = $1 AND task = $2", id,
                item.task, item.outcome, item.adjudication)
        }
        if action.kind == .replaceSpelling, !results.isEmpty {
            try recordRewrittenAnswers(in: project.id, by: action.actor, at: at)
        }
        if let first = items.first, let last = items.last {
            try run("UPDATE task_action SET last_task = $2 WHERE id = $1", id, last.task)
            audit(
                "task_action.\(action.state.rawValue)", "project \(project.id)",
                detail: "action \(id): tasks \(first.task) to \(last.task)", by: action.actor, at: at)
        }
        guard items.count < batchSize else { return true }
        // The label and the note stay with each task's decision.
        let state: TaskAction.State = action.state == .applying ? .applied : .undone
        try run("UPDATE task_action SET state = $2, label = '', note = '' WHERE id = $1", id, state.rawValue)
        return false
    }
}
