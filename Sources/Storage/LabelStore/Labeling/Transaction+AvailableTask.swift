internal import QuorumCore
internal import ServiceRecords

/// The number of started tasks fetched per query.
private let pageSize = 16
/// The number of pages of started tasks to scan before trying a fresh (never assigned) task.
private let maxPages = 16

extension LabelingStore.Transaction {
    /// Finds and locks an open task that has a free answer slot and that this annotator may answer. Tasks that are
    /// allocated to the annotator come first.
    ///
    /// The started tasks of the pool and of each allocation form a queue ordered by turn, a per-project sequence number.
    /// Each annotator has a cursor into the queue that only moves forward. That is safe because a task gets a new turn
    /// whenever it becomes available to someone new, and it means that skipped pages are never scanned again.
    ///
    /// - Parameter waits: Whether to wait for a locked task if no other is available.
    /// - Complexity: O(log *n*) for *n* tasks, amortised over a task's answers, for each allocation with open tasks.
    func availableTask(for annotator: LockedAnnotator, waits: Bool, at: Timestamp) throws(StoreError) -> LockedTask? {
        let (own, shared) = try queues(for: annotator.id, in: annotator.project, at: at)
        // The skipped rows may only have been locked briefly, so the second round waits for them.
        let locks = [dialect.forUpdateSkippingLocked] + (waits && !dialect.hasSingleWriter ? [dialect.forUpdate] : [])
        for lock in locks {
            for queue in own {
                guard let task = try availableTask(in: [queue], for: annotator, lock) else { continue }
                // If the annotator is the last of the allocation's people to take the task, it opens to everybody else.
                if task.isStarted { try set(task, to: task.counters, requeues: true) }
                return task
            }
            if let task = try availableTask(in: shared, for: annotator, lock) { return task }
        }
        return nil
    }

    /// Counts the tasks that `availableTask` could find for the annotator, up to `limit`. Locks and changes nothing.
    func availableTaskCount(for annotator: LockedAnnotator, limit: Int, at: Timestamp) throws(StoreError) -> Int {
        let (own, shared) = try queues(for: annotator.id, in: annotator.project, at: at)
        var total = 0
        for queue in own + shared where total < limit {
            let max = min(limit - total, queue.room)
            var count = try taskCount(in: queue, for: annotator, limit: max)
            if count == 0, let rewound = queue.rewound {
                count = try taskCount(in: rewound, for: annotator, limit: max)
            }
            total += min(count, max)
        }
        return total
    }

    /// Stops counting at the page that reaches `limit`. Among leftovers, which are mostly not to be had, it gives up early.
    private func taskCount(in queue: TaskQueue, for annotator: LockedAnnotator, limit: Int) throws(StoreError) -> Int {
        var (count, turn) = (0, try cursor(of: annotator.id, over: queue, in: annotator.project))
        for barred in try freshPartitions(of: queue, for: annotator) where count < limit {
            count += try all(
                "SELECT 1 \(Self.freshTasks(in: queue)) LIMIT $5", annotator.project, annotator.id, barred,
                queue.allocation, limit - count
            ).count
        }
        for _ in 0..<(queue.isLeftovers ? maxPages : .max) {
            guard count < limit else { break }
            let page = try startedTasks(in: queue, after: turn, for: annotator.id, in: annotator.project)
            (count, turn) = (count + page.candidates.count, page.last)
            guard page.isFull else { break }
        }
        return count
    }

    private func availableTask(
        in queues: [TaskQueue], for annotator: LockedAnnotator, _ lock: String
    ) throws(StoreError) -> LockedTask? {
        for queue in queues {
            if let task = try startedTask(in: queue, for: annotator, pages: maxPages, lock) { return task }
        }
        if let task = try freshTask(in: queues, for: annotator, lock) { return task }
        for queue in queues {
            if let task = try startedTask(in: queue, for: annotator, pages: .max, lock) { return task }
        }
        let rewound = queues.compactMap(\.rewound)
        for queue in rewound {
            if let task = try startedTask(in: queue, for: annotator, pages: maxPages, lock) { return task }
        }
        return try freshTask(in: rewound, for: annotator, lock)
    }

    private func startedTask(
        in queue: TaskQueue, for annotator: LockedAnnotator, pages: Int, _ lock: String
    ) throws(StoreError) -> LockedTask? {
        var turn = try cursor(of: annotator.id, over: queue, in: annotator.project)
        for _ in 0..<pages {
            let page = try startedTasks(in: queue, after: turn, for: annotator.id, in: annotator.project)
            if let task = try lockFirst(of: page.candidates, lock) { return task }
            // Move the cursor only past a full page that has nothing for this annotator.
            guard page.candidates.isEmpty, page.isFull else { return nil }
            turn = page.last
            try moveCursor(of: annotator.id, over: queue, in: annotator.project, to: turn)
        }
        return nil
    }

    /// Fetches a page of started tasks that have free slots.
    ///
    /// - Returns: The tasks that this annotator may answer, the page's last turn, and whether more pages may follow.
    private func startedTasks(
        in queue: TaskQueue, after turn: Int64, for annotator: UserID, in project: ProjectID
    ) throws(StoreError) -> (candidates: [LockedTask], last: Int64, isFull: Bool) {
        let rows = try all(
            """
            SELECT CASE WHEN \(Eligibility.userMayTake) \(queue.isLeftovers ? "AND NOT \(Allocation.holdsTask)" : "")
                THEN 0 ELSE 1 END, t.turn, \(LockedTask.columns)
            FROM task t
            WHERE t.project = $1 AND t.allocation = $5 AND t.turn IS NOT NULL AND t.state = 'open'
                AND t.leases < t.wanted AND t.turn > $3
            ORDER BY t.turn LIMIT $4
            """, project, annotator, turn, pageSize, queue.allocation)
        var candidates: [LockedTask] = []
        var lastTurn = turn
        for var row in rows {
            let isExcluded: Bool = try row.next()
            lastTurn = try row.next()
            if !isExcluded { candidates.append(try row.decode()) }
        }
        return (candidates, lastTurn, rows.count == pageSize)
    }

    /// Returns the first candidate that still has a free slot once it is locked.
    private func lockFirst(of candidates: [LockedTask], _ lock: String) throws(StoreError) -> LockedTask? {
        // With a single writer, the candidates cannot have changed.
        if dialect.hasSingleWriter { return candidates.first }
        for candidate in candidates {
            guard let task = try lockTask(candidate.id, lock), task.counters.isAvailable else { continue }
            return task
        }
        return nil
    }

    /// SQL from `FROM` on: the never-assigned tasks of project `$1` and allocation `$4` that bar the account `$3` and that
    /// annotator `$2` may take, in dispatch order.
    private static func freshTasks(in queue: TaskQueue, skipsSample: Bool = false) -> String {
        let fresh = """
            FROM task t WHERE t.project = $1 AND t.allocation = $4 AND t.barred = $3 AND t.turn IS NULL
            AND t.state = 'open'\(skipsSample ? " AND t.position >= 0" : "")
            """
        let order = "ORDER BY t.position, t.id"
        guard queue.isRewound else { return "\(fresh) AND \(Eligibility.admitsUser) \(order)" }
        return """
            FROM task t WHERE t.id IN (SELECT t.id \(fresh) \(order) LIMIT \(pageSize)) AND t.turn IS NULL
            AND \(Eligibility.admitsUser) AND NOT \(Allocation.holdsTask) \(order)
            """
    }

    /// Returns the first never-assigned task of the sample or of the others.
    private func freshTask(
        in queues: [TaskQueue], for annotator: LockedAnnotator, _ lock: String
    ) throws(StoreError) -> LockedTask? {
        guard let first = try firstFreshTask(in: queues, skipsSample: false, for: annotator, lock) else { return nil }
        // The sample's positions are negative.
        guard first.position < 0, try randomSample(of: annotator.project)?.comesFirst == false,
            let other = try firstFreshTask(in: queues, skipsSample: true, for: annotator, lock)
        else { return first.task }
        // Whichever is served, the next draw is from another pair.
        let draw = SplitMix64.mix(UInt64(bitPattern: first.position ^ other.task.id.value))
        return draw % UInt64(RandomSample.othersPerTask + 1) == 0 ? first.task : other.task
    }

    private func firstFreshTask(
        in queues: [TaskQueue], skipsSample: Bool, for annotator: LockedAnnotator, _ lock: String
    ) throws(StoreError) -> (task: LockedTask, position: Int64)? {
        var candidates: [(task: LockedTask, position: Int64)] = []
        for queue in queues {
            for barred in try freshPartitions(of: queue, for: annotator) {
                let tasks = Self.freshTasks(in: queue, skipsSample: skipsSample)
                let row = try first(
                    "SELECT \(LockedTask.columns), t.position \(tasks) LIMIT 1 \(lock)", annotator.project,
                    annotator.id, barred, queue.allocation)
                if let row { candidates.append(try row.decode(LockedTask.self, Int64.self)) }
            }
        }
        return candidates.min { $0.position < $1.position }
    }

    /// Returns the values of `task.barred` whose fresh tasks the annotator may take. That column is the uploader's ID if
    /// the project forbids labeling one's own uploads, and otherwise 0.
    private func freshPartitions(of queue: TaskQueue, for annotator: LockedAnnotator) throws(StoreError) -> [Int64] {
        let accounts = try annotator.hasBarredTasks ? barredAccounts(of: queue, in: annotator.project) : [0]
        return accounts.filter { $0 != annotator.id.value && queue.offersFreshTasks(barring: $0) }
    }

    /// Returns the distinct `barred` values of fresh tasks. There are few, so this does one index seek for each.
    private func barredAccounts(of queue: TaskQueue, in project: ProjectID) throws(StoreError) -> [Int64] {
        var accounts: [Int64] = []
        while let row = try first(
            """
            SELECT t.barred FROM task t
            WHERE t.project = $1 AND t.allocation = $3 AND t.barred > $2 AND t.turn IS NULL AND t.state = 'open'
            ORDER BY t.barred LIMIT 1
            """, project, accounts.last ?? -1, queue.allocation)
        {
            accounts.append(try row.decode(Int64.self))
        }
        return accounts
    }
}
