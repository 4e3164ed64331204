internal import QuorumCore
internal import ServiceRecords

/// The tasks of the pool or of one allocation, as far as one annotator may take from them.
struct TaskQueue {
    enum Access {
        /// The allocation is for this annotator, or it reserves nothing any more.
        case all
        /// The allocation is for others. The annotator may take only the tasks that none of them can answer.
        case leftovers(of: [UserID])
    }

    static let pool = TaskQueue(allocation: 0, access: .all, cursorScope: 0)

    /// The value of `task.allocation`.
    let allocation: Int64
    let access: Access
    /// Identifies the circumstances in which the annotator's cursor over the started tasks is valid: 0 for always, and nil
    /// to use no cursor. A cursor over leftovers passes tasks that wait for others, so it is void once they change.
    let cursorScope: Int64?
    /// The number of tasks that the annotator's quota still allows.
    var room = Int.max

    var isLeftovers: Bool { if case .leftovers = access { true } else { false } }

    /// For leftovers, the same queue from its beginning. A task gets no new turn if the last of its people rules themselves
    /// out without a lease, as by viewing its answers. Cursors miss such a task, but it ends up at the front of the queue.
    var rewound: TaskQueue? { isLeftovers ? TaskQueue(allocation: allocation, access: access, cursorScope: nil) : nil }

    var isRewound: Bool { cursorScope == nil }

    /// Whether to look among the fresh tasks that exclude the account `barred`. All of them are left over if they are
    /// reserved for nobody but their uploader. Single ones are looked for only in the rewound queue.
    func offersFreshTasks(barring barred: Int64) -> Bool {
        guard case .leftovers(let people) = access, !isRewound else { return true }
        return people.allSatisfy { $0.value == barred }
    }
}

extension LabelingStore.Transaction {
    /// Returns the queues that an annotator may take from: their own allocations, the most urgent first, and the rest.
    ///
    /// - Complexity: O(*a* *m*) for *a* allocations and *m* members, and one index seek if there are no allocations.
    func queues(
        for annotator: UserID, in project: ProjectID, at: Timestamp
    ) throws(StoreError) -> (own: [TaskQueue], shared: [TaskQueue]) {
        var own: [TaskQueue] = []
        var shared: [TaskQueue] = []
        for allocation in try allocationsWithWork(in: project) {
            let id = allocation.id.value
            let isRunning = allocation.isRunning(at: at)
            let people = try isRunning ? awaitedPeople(of: allocation.id) : []
            if people.contains(annotator) {
                let room = try room(for: annotator, under: allocation, in: project)
                if room > 0 { own.append(TaskQueue(allocation: id, access: .all, cursorScope: 0, room: room)) }
            } else if isRunning, allocation.terms.isPermanent {
                continue
            } else if people.isEmpty {
                shared.append(TaskQueue(allocation: id, access: .all, cursorScope: 0))
            } else {
                let scope = people.reduce(Int64(0)) { $0 &* 1_000_003 &+ $1.value } | Int64.min
                shared.append(TaskQueue(allocation: id, access: .leftovers(of: people), cursorScope: scope))
            }
        }
        return (own, shared + [.pool])
    }

    /// Returns the allocations, running or not, that have a task with a free answer slot.
    private func allocationsWithWork(in project: ProjectID) throws(StoreError) -> [Allocation] {
        guard try mayHave(.allocations, in: project) else { return [] }
        let tasks = "SELECT 1 FROM task t WHERE t.project = $1 AND t.allocation = l.id AND t.state = 'open'"
        // The order makes both databases use the indexes of fresh and of started tasks.
        return try fetchAll(
            """
            SELECT \(Allocation.columns) FROM allocation l WHERE l.project = $1 AND COALESCE(
                (\(tasks) AND t.turn IS NULL ORDER BY t.barred, t.position LIMIT 1),
                (\(tasks) AND t.turn IS NOT NULL AND t.leases < t.wanted ORDER BY t.turn LIMIT 1)) = 1
            ORDER BY l.due_at NULLS LAST, l.id
            """, project)
    }

    private func awaitedPeople(of allocation: AllocationID) throws(StoreError) -> [UserID] {
        try fetchAll(
            """
            SELECT m.account FROM allocation l CROSS JOIN membership m WHERE l.id = $1 AND \(Allocation.awaitsMember)
            ORDER BY m.account
            """, allocation)
    }

    /// What the annotator's answers and leases leave of the quota.
    private func room(
        for annotator: UserID, under allocation: Allocation, in project: ProjectID
    ) throws(StoreError) -> Int {
        guard let quota = allocation.terms.quota else { return .max }
        let taken = try one(
            """
            SELECT COALESCE((SELECT answers FROM allocation_tally WHERE allocation = $3 AND account = $2), 0) + (
                SELECT COUNT(*) FROM assignment a CROSS JOIN task t
                WHERE a.project = $1 AND a.annotator = $2 AND a.state = 'live' AND t.id = a.task AND t.allocation = $3)
            """, project, annotator, allocation.id)
        return try quota - taken.decode(Int.self)
    }

    /// Returns the turn up to which the queue has no started task for the annotator.
    func cursor(of annotator: UserID, over queue: TaskQueue, in project: ProjectID) throws(StoreError) -> Int64 {
        guard let scope = queue.cursorScope else { return 0 }
        let row =
            try queue.allocation == 0
            ? first("SELECT turn FROM dispatch_progress WHERE project = $1 AND annotator = $2", project, annotator)
            : first(
                """
                SELECT turn FROM allocation_cursor WHERE allocation = $1 AND account = $2 AND (scope = 0 OR scope = $3)
                """, queue.allocation, annotator, scope)
        return try row?.decode(Int64.self) ?? 0
    }

    func moveCursor(
        of annotator: UserID, over queue: TaskQueue, in project: ProjectID, to turn: Int64
    ) throws(StoreError) {
        guard let scope = queue.cursorScope else { return }
        if queue.allocation == 0 {
            try run(
                """
                INSERT INTO dispatch_progress (project, annotator, turn) VALUES ($1, $2, $3)
                ON CONFLICT (project, annotator) DO UPDATE SET turn = excluded.turn
                """, project, annotator, turn)
        } else {
            try run(
                """
                INSERT INTO allocation_cursor (allocation, account, scope, turn) VALUES ($1, $2, $3, $4)
                ON CONFLICT (allocation, account) DO UPDATE SET scope = excluded.scope, turn = excluded.turn
                """, queue.allocation, annotator, scope, turn)
        }
    }
}
