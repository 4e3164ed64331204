package import QuorumCore
import ServiceRecords

package typealias AllocationID = Identifier<Allocation>

/// Tasks that are reserved for named people, or for the members who have a skill.
///
/// Whether the reservation holds is worked out whenever a task is served, from the clock and from who can still work on
/// it. Tasks therefore return to the pool at once, and no row has to change for that.
package struct Allocation: Sendable {
    /// What the reserved tasks have in common.
    package enum Basis: String, Sendable, Codable, CaseIterable {
        case any, source, language, group, column
    }

    /// Which tasks are reserved, and on what terms.
    package struct Terms: Sendable {
        package let basis: Basis
        /// The imported column, for the basis `column`.
        package let column: String?
        /// The source's ID, the language, the speaker group or the column's value. nil for the basis `any`.
        package let value: String?
        package let maxTasks: Int?
        /// nil if the allocation names its people.
        package let skill: String?
        /// The number of answers that each person gives.
        package let quota: Int?
        package let dueAt: Timestamp?
        /// Whether the tasks wait for somebody with the skill, and never return to the pool.
        package let isPermanent: Bool

        package init(
            basis: Basis, column: String?, value: String?, maxTasks: Int?, skill: String?, quota: Int?,
            dueAt: Timestamp?, isPermanent: Bool
        ) {
            self.basis = basis
            self.column = column
            self.value = value
            self.maxTasks = maxTasks
            self.skill = skill
            self.quota = quota
            self.dueAt = dueAt
            self.isPermanent = isPermanent
        }
    }

    /// The limit on a project's allocations that are neither ended nor overdue. Serving looks at each of them.
    static let maxRunning = 100

    package let id: AllocationID
    package let terms: Terms
    /// The number of tasks that were ever reserved.
    let reserved: Int
    package let createdAt: Timestamp
    package let endedAt: Timestamp?

    /// Whether the allocation is neither ended nor overdue.
    func isRunning(at now: Timestamp) -> Bool { endedAt == nil && terms.dueAt.map { now < $0 } ?? true }
}

extension Allocation {
    /// SQL condition: `allocation l` is for the member `m`, who may answer tasks.
    static let includesMember = """
        m.project = l.project AND m.role <> 'viewer' AND (
            EXISTS (SELECT 1 FROM allocation_person p WHERE p.allocation = l.id AND p.account = m.account)
            OR EXISTS (SELECT 1 FROM member_skill k
                       WHERE k.project = m.project AND k.account = m.account AND k.skill = l.skill))
        """

    /// SQL: the answers that the member `m` has given under `allocation l`.
    static let answersOfMember = """
        COALESCE((SELECT y.answers FROM allocation_tally y WHERE y.allocation = l.id AND y.account = m.account), 0)
        """

    /// SQL condition: `allocation l` is for the member `m`, who is not paused and has not filled the quota.
    static let awaitsMember = """
        \(includesMember) AND NOT \(Membership.isPaused) AND (l.quota IS NULL OR \(answersOfMember) < l.quota)
        """

    /// SQL condition: one of the people whom `task t` is allocated to can still take it.
    static let holdsTask = """
        EXISTS (SELECT 1 FROM allocation l CROSS JOIN membership m
                WHERE l.id = t.allocation AND \(awaitsMember) AND \(Eligibility.memberMayTake))
        """

    /// SQL condition: at the time `$3`, `task t` waits for other people than user `$2`. `TaskQueue` searches by this.
    static let reservesTaskForOthers = """
        EXISTS (SELECT 1 FROM allocation l
                WHERE l.id = t.allocation AND l.ended_at IS NULL AND (l.due_at IS NULL OR l.due_at > $3)
                AND NOT EXISTS (SELECT 1 FROM membership m WHERE m.account = $2 AND \(awaitsMember))
                AND (l.permanent = 1 OR \(holdsTask)))
        """
}

extension Membership {
    /// SQL condition: the member `m` is paused.
    static let isPaused = """
        EXISTS (SELECT 1 FROM pause z WHERE z.project = m.project AND z.annotator = m.account AND z.lifted_at IS NULL)
        """
}

extension Allocation.Basis: ColumnValue {}

extension Allocation: RowRecord {
    /// Columns of `allocation l`.
    static let columns: ColumnList = """
        l.id, l.basis, l.column_name, l.value, l.max_tasks, l.skill, l.quota, l.due_at, l.permanent, l.reserved, \
        l.created_at, l.ended_at
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(),
            terms: Terms(
                basis: row.next(), column: row.next(), value: row.next(), maxTasks: row.next(), skill: row.next(),
                quota: row.next(), dueAt: row.next(), isPermanent: row.next()),
            reserved: row.next(), createdAt: row.next(), endedAt: row.next())
    }
}
