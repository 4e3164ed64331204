internal import Consensus
internal import QuorumCore
internal import ServiceRecords

enum AssignmentState: String {
    /// Holds a lease on one of the task's answer slots.
    case live
    case answered
    /// The annotator declined the task and is not offered it again.
    case skipped
    /// The lease ended without an answer.
    case expired
}

/// An assignment with its task, both locked until the transaction ends.
struct LockedAssignment {
    let assignment: Assignment
    let state: AssignmentState
    /// Its place among the tasks that the annotator was served. nil if it came back to them.
    let slot: Int?
    /// Its round.
    let questions: QuestionSet
    let task: LockedTask

    /// The error to report if the task has no slot for the answer.
    fileprivate var closedError: StoreError {
        switch task.state {
        case .open:
            StoreError(.leaseExpired, "Your time for this task ran out and it was reassigned; take the next one.")
        case .settled, .contested, .discarded:
            StoreError(.taskClosed, "This task has been decided in the meantime; take the next one.")
        }
    }
}

/// The columns of `assignment a` that change.
private struct Lease: RowRecord {
    static let columns: ColumnList = "a.state, a.expires_at, a.place"

    let state: AssignmentState
    let expiresAt: Timestamp
    let slot: Int?

    init(row: inout Row) throws(StoreError) {
        state = try row.next()
        expiresAt = try row.next()
        slot = try row.next()
    }
}

extension Leasing {
    /// - Parameter expected: The task that the client has under this assignment. A restored database reuses IDs.
    /// - Throws: `.notFound`, `.forbidden` if it belongs to another annotator, or `.conflict` if to another task.
    func lockAssignment(_ id: AssignmentID, of annotator: UserID, task expected: TaskID? = nil) throws(StoreError)
        -> LockedAssignment
    {
        // The task's lock also protects its assignments.
        let row = try one(
            """
            SELECT a.annotator, a.questions, \(Lease.columns), \(LockedTask.columns)
            FROM assignment a JOIN task t ON t.id = a.task WHERE a.id = $1 \(dialect.forUpdate(of: "t"))
            """, id, or: StoreError(.notFound, "There is no assignment \(id)."))
        let (owner, questions, joined, task) = try row.decode(
            UserID.self, QuestionSet.self, Lease.self, LockedTask.self)
        guard owner == annotator else {
            throw StoreError(.forbidden, "This assignment belongs to another annotator; take a new task.")
        }
        if let expected, expected != task.id {
            throw StoreError(
                .conflict,
                "Assignment \(id) is not for task \(expected), perhaps because the server was restored from a backup. "
                    + "The answer was not stored; take a new task.", field: "task")
        }
        // If PostgreSQL had to wait for the task's lock, the joined assignment may be stale, so read it again.
        let lease =
            try dialect.hasSingleWriter
            ? joined : one("SELECT \(Lease.columns) FROM assignment a WHERE a.id = $1", id).decode(Lease.self)
        return LockedAssignment(
            assignment: Assignment(id: id, task: task.id, annotator: annotator, expiresAt: lease.expiresAt),
            state: lease.state, slot: lease.slot, questions: questions, task: task)
    }

    func set(_ id: AssignmentID, to state: AssignmentState) throws(StoreError) {
        try run("UPDATE assignment SET state = $2 WHERE id = $1", id, state.rawValue)
    }
}

extension LabelingStore.Transaction {
    /// Checks that the annotator may answer the task, and that it has room for their answer.
    func requireAnswerable(
        _ locked: LockedAssignment, by annotator: LockedAnnotator, at: Timestamp
    ) throws(StoreError) {
        let isHeld = try locked.state == .live ? true : isWithdrawnFromSettledTask(locked)
        if let obstacle = try obstacle(
            to: locked.task, asking: locked.questions, for: annotator, isHeld: isHeld, at: at)
        {
            throw obstacle.error
        }
        guard isHeld || locked.task.hasFreeSlot else { throw locked.closedError }
    }
}
