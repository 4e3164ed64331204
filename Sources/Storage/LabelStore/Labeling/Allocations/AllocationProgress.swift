package import QuorumCore
import ServiceRecords

/// An allocation with what has become of its tasks, and what each of its people has done.
package struct AllocationProgress: Sendable {
    package enum State: String, Sendable, Codable, CaseIterable {
        case active
        /// No task is open. Tasks that arrive later can make it active again.
        case done
        /// The tasks require a skill that nobody at work has, so they wait.
        case blocked
        /// Everybody has filled the quota, has left or is paused, so the open tasks are in the pool.
        case returned
        case overdue
        case ended
    }

    package struct Person: Sendable {
        package enum State: String, Sendable, Codable, CaseIterable {
            case working
            /// They have filled the quota.
            case finished
            case paused
            /// They are no longer a member who answers tasks.
            case left
        }

        package let id: UserID
        package let name: String
        package let answers: Int
        package let state: State
    }

    package let allocation: Allocation
    /// The file name, if the basis is a source that still exists.
    package let filename: String?
    /// Counts by state, without gold tasks.
    package let tasks: [TaskState: Int]
    package let people: [Person]

    package func state(at now: Timestamp) -> State {
        if allocation.endedAt != nil { return .ended }
        if tasks[.open] == nil, !tasks.isEmpty { return .done }
        if !allocation.isRunning(at: now) { return .overdue }
        if people.contains(where: { $0.state == .working }) { return .active }
        return allocation.terms.isPermanent ? .blocked : .returned
    }
}

extension LabelingStore.Transaction {
    /// - Complexity: O(*n*) index entries for the allocation's *n* tasks.
    func progress(of allocation: Allocation) throws(StoreError) -> AllocationProgress {
        let tasks: [TaskState: Int] = try fetchDictionary(
            """
            SELECT \(LabelingTask.stateColumn), COUNT(*) FROM task t
            WHERE t.allocation = $1 AND t.allocation <> 0 AND t.gold = 0 GROUP BY t.state, t.discarded
            """, allocation.id)
        var filename: String?
        if allocation.terms.basis == .source, let source = allocation.terms.value.flatMap({ SourceID($0) }) {
            filename = try first("SELECT filename FROM source WHERE id = $1", source)?.decode(String.self)
        }
        return AllocationProgress(
            allocation: allocation, filename: filename, tasks: tasks, people: try people(of: allocation.id))
    }

    private func people(of allocation: AllocationID) throws(StoreError) -> [AllocationProgress.Person] {
        try all(
            """
            SELECT u.id, u.name, COALESCE(y.answers, 0), CASE
                WHEN m.account IS NULL OR m.role = 'viewer' THEN 'left'
                WHEN y.answers >= l.quota THEN 'finished'
                WHEN \(Membership.isPaused) THEN 'paused' ELSE 'working' END
            FROM allocation l JOIN account u ON u.id IN (
                SELECT p.account FROM allocation_person p WHERE p.allocation = l.id
                UNION SELECT k.account FROM member_skill k WHERE k.project = l.project AND k.skill = l.skill)
            LEFT JOIN membership m ON m.account = u.id AND m.project = l.project
            LEFT JOIN allocation_tally y ON y.allocation = l.id AND y.account = u.id
            WHERE l.id = $1 ORDER BY u.name_key
            """, allocation
        ).decodeAll { (row) throws(StoreError) in
            try AllocationProgress.Person(id: row.next(), name: row.next(), answers: row.next(), state: row.next())
        }
    }
}

extension AllocationProgress.Person.State: ColumnValue {}
