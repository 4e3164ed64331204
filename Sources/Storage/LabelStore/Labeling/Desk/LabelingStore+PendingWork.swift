package import QuorumCore
package import ServiceRecords

/// What one person can do in a project now. Counts stop at `maxCount`.
package struct PendingWork: Sendable, Hashable {
    package enum Labeling: String, Sendable, Codable, CaseIterable {
        /// There is a task to answer.
        case ready
        /// Colleagues hold the remaining tasks, which may still come to this person.
        case waiting
        case done
        case paused
        /// The project has no tasks.
        case empty
    }

    package static let maxCount = 100

    package let project: ProjectID
    /// nil if the person may not label.
    package let labeling: Labeling?
    /// nil if the number would reveal which tasks are gold.
    package let tasks: Int?
    /// Returned answers and unread remarks.
    package let returned: Int
    /// Contested tasks that the person has yet to decide.
    package let contested: Int
    /// Open tasks that are served to nobody until an expert decides their flag for private details.
    package let withheld: Int
}

extension LabelingStore {
    /// - Complexity: O(`PendingWork.maxCount` + leases), regardless of the project's size.
    package func pendingWork(
        of user: UserID, in project: ProjectID, as role: ProjectRole, at: Timestamp
    ) async throws(StoreError) -> PendingWork {
        try await read { (db) throws(StoreError) in
            guard role.may(.label) else {
                return PendingWork(project: project, labeling: nil, tasks: 0, returned: 0, contested: 0, withheld: 0)
            }
            let annotator = try db.annotator(user, in: project)
            let tasks = try annotator.isPaused ? 0 : db.answerableCount(for: annotator, at: at)
            let labeling: PendingWork.Labeling = try tasks > 0 ? .ready : db.reasonForNoTasks(for: annotator, at: at)
            let contested = """
                FROM task t WHERE t.project = $1 AND t.state = 'contested' AND t.discarded = 0
                AND NOT EXISTS (SELECT 1 FROM adjudication o WHERE o.task = t.id AND o.expert = $2
                                AND o.undone_at IS NULL AND o.action <> 'more_votes' AND o.is_partial = 0)
                """
            // The count would not fall after an answer to a gold task.
            let revealsGold = annotator.gold.rate > 0 && (1..<PendingWork.maxCount).contains(tasks)
            return PendingWork(
                project: project, labeling: labeling, tasks: revealsGold ? nil : tasks,
                returned: try db.boundedCount(AnswerReturn.pending, [project, user]),
                contested: try role.may(.adjudicate) ? db.boundedCount(contested, [project, user]) : 0,
                withheld: try db.boundedCount(Privacy.undecidedOpenTasks, [project]))
        }
    }

    /// Counts the tasks that a person can answer now, up to `limit`.
    ///
    /// - Returns: The count, and whether gold tasks are served between them.
    /// - Complexity: O(`limit` + leases), regardless of the project's size.
    package func tasksLeft(
        for user: UserID, in project: ProjectID, limit: Int, at: Timestamp
    ) async throws(StoreError) -> (count: Int, hasGold: Bool) {
        try await read { (db) throws(StoreError) in
            let annotator = try db.annotator(user, in: project)
            let count = try annotator.obstacle == nil ? db.answerableCount(for: annotator, limit: limit, at: at) : 0
            return (count, annotator.gold.rate > 0)
        }
    }
}

extension LabelingStore.Transaction {
    /// SQL from `FROM` on: the open tasks without a free slot that colleagues hold and annotator `$2` could answer.
    private static var heldByColleagues: String {
        """
        FROM assignment s CROSS JOIN task t
        WHERE s.project = $1 AND s.state = 'live' AND t.id = s.task AND t.state = 'open' AND t.leases >= t.wanted
            AND \(Eligibility.userMayTake)
        """
    }

    fileprivate func answerableCount(
        for annotator: LockedAnnotator, limit: Int = PendingWork.maxCount, at: Timestamp
    ) throws(StoreError) -> Int {
        let person: [any SQLConvertible] = [annotator.project, annotator.id]
        var count = try boundedCount(
            """
            FROM assignment s CROSS JOIN task t
            WHERE s.project = $1 AND s.annotator = $2 AND s.state = 'live' AND t.id = s.task
                AND (t.state = 'open' OR t.gold = 1) AND \(Eligibility.admitsUser)
            """, person)
        count += try availableTaskCount(for: annotator, limit: limit, at: at)
        // Leases that have run out are only released when somebody asks for a task.
        count += try boundedCount("\(Self.heldByColleagues) AND s.expires_at <= $3 GROUP BY t.id", person + [at])
        return min(count, limit)
    }

    fileprivate func reasonForNoTasks(for annotator: LockedAnnotator, at: Timestamp) throws(StoreError)
        -> PendingWork.Labeling
    {
        if annotator.isPaused { return .paused }
        if try exists("SELECT 1 \(Self.heldByColleagues) LIMIT 1", annotator.project, annotator.id) {
            return .waiting
        }
        // What is allocated to colleagues may still return to the pool.
        if try queues(for: annotator.id, in: annotator.project, at: at).shared.contains(where: \.isLeftovers) {
            return .waiting
        }
        return try exists("SELECT 1 FROM task WHERE project = $1 LIMIT 1", annotator.project) ? .done : .empty
    }

    /// - Parameter rows: A query from `FROM` on.
    fileprivate func boundedCount(_ rows: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> Int {
        try query("SELECT 1 \(rows) LIMIT \(PendingWork.maxCount)", arguments).count
    }
}
