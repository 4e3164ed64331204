internal import QuorumCore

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
    let task: LockedTask

    /// Whether the assignment holds an answer slot or can take a free one.
    var canAnswer: Bool {
        state == .live || task.hasFreeSlot
    }

    /// The error to report if `canAnswer` is false.
    var closedError: StoreError {
        switch task.state {
        case .open:
            StoreError(
                .leaseExpired, "Your time for this task ran out and it was reassigned; take the next one.")
        case .settled, .contested, .discarded:
            StoreError(.taskClosed, "This task has been decided in the meantime; take the next one.")
        }
    }
}

extension LeaseEnding {
    /// - Throws: `.notFound`, or `.forbidden` if it belongs to another annotator.
    func lockAssignment(_ id: AssignmentID, of annotator: UserID) throws(StoreError) -> LockedAssignment {
        // The task's lock also protects its assignments.
        guard
            let row = try first(
                """
                SELECT a.annotator, a.state, a.expires_at, \(LockedTask.columns)
                FROM assignment a JOIN task t ON t.id = a.task WHERE a.id = $1 \(dialect.forUpdate(of: "t"))
                """, id)
        else {
            throw StoreError(.notFound, "There is no assignment \(id).")
        }
        let (owner, joinedState, joinedExpiry, task) = try row.decode(
            UserID.self, AssignmentState.self, Timestamp.self, LockedTask.self)
        guard owner == annotator else {
            throw StoreError(.forbidden, "This assignment belongs to another annotator; take a new task.")
        }
        // If PostgreSQL had to wait for the task's lock, the joined assignment may be stale, so read it again.
        let (state, expiresAt) =
            try dialect.hasSingleWriter
            ? (joinedState, joinedExpiry)
            : one("SELECT state, expires_at FROM assignment WHERE id = $1", id).decode(
                AssignmentState.self, Timestamp.self)
        return LockedAssignment(
            assignment: Assignment(id: id, task: task.id, annotator: annotator, expiresAt: expiresAt), state: state,
            task: task)
    }

    func set(_ id: AssignmentID, to state: AssignmentState) throws(StoreError) {
        try run("UPDATE assignment SET state = $2 WHERE id = $1", id, state.rawValue)
    }
}
