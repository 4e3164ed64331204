package import QuorumCore
package import ServiceRecords

/// A reviewer holds the check on display and the next one.
private let leaseCount = 2

extension ReviewStore {
    /// Reserves the next checks for a reviewer, in the sample's random order, and renews those that they hold.
    ///
    /// A reviewer only gets a task that they answered, decided or lack the skill for if that is so for every member who
    /// may adjudicate.
    ///
    /// - Parameter skipped: Tasks that the reviewer leaves to others.
    /// - Throws: `.forbidden` if the reviewer is paused.
    package func leaseSpotChecks(
        in project: ProjectID, to reviewer: UserID, skipping skipped: Set<TaskID>, until: Timestamp, at: Timestamp
    ) async throws(StoreError) -> [LeasedSpotCheck] {
        try await extendSpotCheckSample(of: project)
        while true {
            // Search outside the write transaction, because a sample with few settled tasks takes long to scan.
            let candidates = try await read { (db) throws(StoreError) in
                try db.annotator(reviewer, in: project).requireAtWork()
                return try db.spotCheckCandidates(in: project, for: reviewer, skipping: skipped, at: at)
            }
            let leased = try await write(by: reviewer, at: at) { (db) throws(StoreError) in
                try db.lease(candidates, in: project, to: reviewer, until: until, at: at)
            }
            // Otherwise other reviewers took all of the candidates in between.
            if !leased.isEmpty || candidates.isEmpty { return leased }
        }
    }
}

extension ReviewStore.Transaction {
    /// The tasks that the reviewer holds, followed by the first free ones.
    func spotCheckCandidates(
        in project: ProjectID, for reviewer: UserID, skipping skipped: Set<TaskID>, at: Timestamp
    ) throws(StoreError) -> [TaskID] {
        let held = try leasedSpotChecks(of: reviewer, in: project)
        let free: [TaskID] = try fetchAll(
            "SELECT k.task \(availableSpotChecks) ORDER BY k.draw LIMIT $4", project, reviewer, at,
            leaseCount + skipped.count)
        var stillWaiting: [TaskID] = []
        for task in held where try exists("SELECT 1 \(SpotCheck.waiting) AND k.task = $2", project, task) {
            stillWaiting.append(task)
        }
        let kept = stillWaiting.filter { !skipped.contains($0) }
        return kept
            + free.filter { !held.contains($0) && !skipped.contains($0) }.prefix(max(leaseCount - kept.count, 0))
    }

    /// The number of checks that the reviewer could get, up to `SpotCheckResults.maxWaiting`.
    func spotCheckCount(in project: ProjectID, for reviewer: UserID, at: Timestamp) throws(StoreError) -> Int {
        try fetchOne(
            "SELECT COUNT(*) FROM (SELECT 1 \(availableSpotChecks) LIMIT \(SpotCheckResults.maxWaiting)) w", project,
            reviewer, at)
    }

    /// SQL from `FROM` on for the checks `k` of project `$1` that reviewer `$2` may lease at time `$3`.
    private var availableSpotChecks: String {
        let roles = ProjectRole.allCases.filter { $0.may(.adjudicate) }.map { "'\($0.rawValue)'" }
        return """
            \(SpotCheck.waiting) AND (k.leased_until <= $3 OR k.reviewer = $2)
                AND (\(isSuited("$2")) OR NOT EXISTS (
                    SELECT 1 FROM membership m WHERE m.project = $1 AND m.role IN (\(roles.joined(separator: ", ")))
                        AND NOT \(Membership.isPaused) AND \(isSuited("m.account"))))
            """
    }

    /// Leases those of the tasks that are still free, and releases the reviewer's other checks.
    fileprivate func lease(
        _ tasks: [TaskID], in project: ProjectID, to reviewer: UserID, until: Timestamp, at: Timestamp
    ) throws(StoreError) -> [LeasedSpotCheck] {
        // Update in ID order to avoid deadlocks.
        var leased: Set<TaskID> = []
        for task in try Set(tasks + leasedSpotChecks(of: reviewer, in: project)).sorted() {
            let isWanted = tasks.contains(task)
            let changed = try run(
                """
                UPDATE spot_check SET reviewer = $4, leased_until = $5
                WHERE task = $1 AND checked_at IS NULL AND (reviewer = $2 OR leased_until <= $3)
                """, task, reviewer, at, isWanted ? reviewer : nil, isWanted ? until.milliseconds : 0)
            if isWanted, changed == 1 { leased.insert(task) }
        }
        var checks: [LeasedSpotCheck] = []
        for task in tasks where leased.contains(task) {
            guard let detail = try details("t.id = $1", [task]).first, let label = detail.consensus else { continue }
            let ownWork = try first("SELECT 1 FROM task t WHERE t.id = $1 AND \(hasWorkedOnTask("$2"))", task, reviewer)
            checks.append(
                LeasedSpotCheck(detail: detail, origin: LabelOrigin(method: label.method), isOwnWork: ownWork != nil))
        }
        return checks
    }

    private func leasedSpotChecks(of reviewer: UserID, in project: ProjectID) throws(StoreError) -> [TaskID] {
        let rows = try all(
            "SELECT draw, task FROM spot_check WHERE project = $1 AND reviewer = $2 AND checked_at IS NULL", project,
            reviewer)
        // With ORDER BY, the planner would scan the whole sample in draw order.
        let tasks: [Int64: TaskID] = try rows.decodeDictionary()
        return tasks.sorted { $0.key < $1.key }.map(\.value)
    }

    /// SQL condition: the user is a good choice for checking `task t`.
    private func isSuited(_ user: String) -> String {
        "NOT \(hasWorkedOnTask(user)) AND NOT \(Eligibility.lacksSkill(user))"
    }

    /// SQL condition: the user answered `task t`, or made a decision on it that stands.
    private func hasWorkedOnTask(_ user: String) -> String {
        """
        (EXISTS (SELECT 1 FROM annotation a WHERE a.task = t.id AND a.annotator = \(user))
         OR EXISTS (SELECT 1 FROM adjudication o WHERE o.task = t.id AND o.expert = \(user) AND o.undone_at IS NULL))
        """
    }
}
