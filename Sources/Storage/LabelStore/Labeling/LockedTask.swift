internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// A task's counters, locked until the transaction ends.
struct LockedTask {
    let id: TaskID
    let project: ProjectID
    let state: TaskState
    let answers: Int
    let leases: Int
    /// The number of leases that may be active at once.
    let wanted: Int
    let maxAnswers: Int
    /// Whether the task has ever been assigned.
    let isStarted: Bool
    /// Gold tasks are outside normal dispatch, and their answers only serve to grade annotators.
    let isGold: Bool
    /// How many more answers must match than the project's quorum asks, because experts sent the task back.
    let extraAgree: Int
    /// The expert who sent the task back to themselves (see `allowsSecondLook`).
    let secondLook: UserID?
    /// What it is asking, or would ask if it got more votes.
    let questions: QuestionSet

    var counters: TaskCounters {
        TaskCounters(state: state, answers: answers, leases: leases, wanted: wanted, maxAnswers: maxAnswers)
    }

    var isUndecided: Bool { !isGold && (state == .open || state == .contested) }

    /// Whether the task can accept a late answer from an annotator whose lease has ended.
    var hasFreeSlot: Bool {
        if isGold { return true }
        return switch state {
        case .open: leases < wanted
        // The answer cannot change the outcome, but it helps the expert.
        case .contested: answers + leases < maxAnswers
        case .settled, .discarded: false
        }
    }
}

extension LockedTask: RowRecord {
    /// Columns of `task t`.
    static let columns: ColumnList = """
        t.id, t.project, \(LabelingTask.stateColumn), t.answers, t.leases, t.wanted, t.max_answers, t.turn, t.gold,
        t.extra_agree, t.second_look, t.questions
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), project: row.next(), state: row.next(), answers: row.next(), leases: row.next(),
            wanted: row.next(), maxAnswers: row.next(), isStarted: row.next(Int64?.self) != nil, isGold: row.next(),
            extraAgree: row.next(), secondLook: row.next(), questions: row.next())
    }
}

/// The mutable state of a task.
struct TaskCounters {
    var state: TaskState
    var answers: Int
    /// The number of live assignments.
    var leases: Int
    /// The number of leases that may be active at once.
    var wanted: Int
    var maxAnswers: Int

    /// Whether the task is available to new annotators.
    var isAvailable: Bool { state == .open && leases < wanted }
}

extension TaskDeciding {
    /// - Parameter suffix: `Dialect.forUpdate`, or `Dialect.forUpdateSkippingLocked` to get nil if the task is locked.
    func lockTask(_ id: TaskID, _ suffix: String) throws(StoreError) -> LockedTask? {
        try fetchFirst("SELECT \(LockedTask.columns) FROM task t WHERE t.id = $1 \(suffix)", id)
    }

    func lockTasks(_ ids: [TaskID]) throws(StoreError) -> [TaskID: LockedTask] {
        // Lock in ID order to avoid deadlocks.
        let rows = try query(Set(ids).sorted()) {
            "SELECT \(LockedTask.columns) FROM task t WHERE t.id IN \($0) ORDER BY t.id \(dialect.forUpdate)"
        }
        return try rows.decodeAll(LockedTask.self).reduce(into: [:]) { $0[$1.id] = $1 }
    }

    /// Saves a task's counters.
    ///
    /// A started task that becomes available moves to the back of the queue, so that annotators whose cursor has passed
    /// it see it again. A task that was never assigned keeps its position in the dispatch order.
    ///
    /// - Parameter requeues: Whether to move the task even if it was already available, because it is now open
    ///   to someone who was excluded.
    func set(_ task: LockedTask, to counters: TaskCounters, requeues: Bool = false) throws(StoreError) {
        let turn = try turn(of: task, with: counters, requeues: requeues)
        let isDiscarded = counters.state == .discarded
        try run(
            """
            UPDATE task SET state = $2, discarded = $3, answers = $4, leases = $5, wanted = $6, max_answers = $7,
                turn = COALESCE($8, turn), answered_at = (SELECT MAX(a.submitted_at) FROM annotation a WHERE a.task = $1)
            WHERE id = $1
            """, task.id, (isDiscarded ? TaskState.contested : counters.state).rawValue, isDiscarded,
            counters.answers, counters.leases, counters.wanted, counters.maxAnswers, turn)
    }

    /// Counts a new lease. Any number of annotators may hold a gold task, so its leases are not counted.
    func addLease(to task: LockedTask) throws(StoreError) {
        guard !task.isGold else { return }
        var counters = task.counters
        counters.leases += 1
        // Unlike `set`, this leaves the indexes of the task's state alone.
        try run(
            "UPDATE task SET leases = $2, turn = COALESCE($3, turn) WHERE id = $1", task.id, counters.leases,
            turn(of: task, with: counters, requeues: false))
    }

    /// - Returns: 0 to mark the task as started without queueing it, or nil to keep its turn.
    private func turn(of task: LockedTask, with counters: TaskCounters, requeues: Bool) throws(StoreError) -> Int64? {
        let isStarted = task.isStarted || counters.answers + counters.leases > 0
        let becomesStarted = isStarted && !task.isStarted
        let needsTurn = isStarted && counters.isAvailable && (!task.counters.isAvailable || requeues || becomesStarted)
        return if needsTurn { try nextTurn(in: task.project) } else if becomesStarted { 0 } else { nil }
    }

    /// Returns the next turn: a sequence number that orders the project's queue of started tasks. The counter's row
    /// stays locked, so turns are committed in order.
    ///
    /// To avoid deadlocks, a transaction must not wait for a task's lock after calling this.
    private func nextTurn(in project: ProjectID) throws(StoreError) -> Int64 {
        try fetchOne("UPDATE dispatch SET turn = turn + 1 WHERE project = $1 RETURNING turn", project)
    }
}
