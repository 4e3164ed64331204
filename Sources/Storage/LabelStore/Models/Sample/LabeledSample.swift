package import QuorumCore
package import ServiceRecords

/// A project's sample with its labels, from one snapshot.
package struct LabeledSample: Sendable {
    package struct Member: Sendable {
        package let task: TaskID
        /// Equal for tasks that were drawn together.
        package let unit: String
        package let state: TaskState
        /// Why it has no usable label, or nil if it has one.
        package let gap: SampleGap.Reason?
        /// The normalised label, if it is usable.
        package let label: String?
        /// Whether people have begun all tasks that come before it in the random order.
        package let isReached: Bool
        /// Its place in that order.
        let position: Int64
        /// Whether it waits for answers, and nobody has answered or skipped it. It may have been leased.
        let isUnanswered: Bool

        var isLost: Bool { gap != nil && gap != .undecided }
    }

    private static let minGroups = 20.0

    package let settings: RandomSample
    /// The drawn tasks that still exist.
    package let members: [Member]
    /// All of the project's tasks but gold and discarded ones.
    package let projectTasks: Int
    /// The tasks that had been prefilled, accepted or unavailable when the sample was drawn.
    package let excluded: Int
    /// Whether some tasks have not been considered yet.
    package let isDrawing: Bool
    /// The discarded tasks among those that it was drawn from, and those of them that were drawn.
    fileprivate let discarded: (all: Int, drawn: Int)

    /// The number of tasks that were drawn.
    package var size: Int { members.count + settings.deleted.drawn }

    /// The number of independent draws.
    package var unitCount: Int { Set(members.map(\.unit)).count + settings.deleted.drawnUnits }

    /// Does not count the lost tasks.
    package func count(_ state: TaskState) -> Int { members.count { $0.state == state && !$0.isLost } }

    package var undecided: [TaskID] { members.filter { $0.gap == .undecided }.map(\.task) }

    /// The drawn tasks that have no usable label, and that more answers would not give one.
    package var lost: [SampleGap] { gaps { $0.isLost ? $0.gap : nil } }

    /// The deleted tasks, and the members for which there is a reason.
    func gaps(by reason: (Member) -> SampleGap.Reason?) -> [SampleGap] {
        var tasks: [SampleGap.Reason: [TaskID]] = [:]
        for member in members {
            if let reason = reason(member) { tasks[reason, default: []].append(member.task) }
        }
        return SampleGap.list(tasks, deleted: settings.deleted.drawn)
    }

    package var isComplete: Bool { !isDrawing && undecided.isEmpty }

    /// The labeled tasks that are a random sample themselves, even while others wait.
    package var measurable: [Member] { members.filter { $0.isReached && $0.label != nil } }

    /// Whether a figure stands for all of the project's tasks.
    ///
    /// - Parameter count: The number of `measurable` tasks that it covers.
    package func isRepresentative(measuredOn count: Int) -> Bool {
        count >= RandomSample.minLabels
            && isUnbiased(count, of: members.count(where: \.isReached) + settings.deleted.drawn)
    }

    /// Whether `count` tasks stand for the project, if there should be `due` of them. The others may be the hard ones.
    func isUnbiased(_ count: Int, of due: Int) -> Bool {
        let missing = Double(due - count) / Double(max(due, 1)) + Double(excluded) / Double(max(projectTasks, 1))
        return !isDrawing && settings.isDrawKnown && missing <= RandomSample.tolerance && !hasDominantGroups
            && !keepsDiscardedKinds
    }

    /// Whether a few groups are most of the sample, or it has missed groups that are much of the project.
    private var hasDominantGroups: Bool {
        let sizes = Dictionary(grouping: members, by: \.unit).values.map { Double($0.count) }
        let count = Double(members.count)
        guard count >= settings.share * Double(projectTasks) * 2 / 3 || settings.unit == .task else { return true }
        return sizes.contains { $0 > 1 } && count * count / sizes.reduce(0) { $0 + $1 * $1 } < Self.minGroups
    }

    /// Whether it has lost far fewer tasks than its share, and so has more of some kind than the project.
    private var keepsDiscardedKinds: Bool {
        let expected = settings.share * Double(discarded.all + settings.deleted.units)
        return expected - Double(discarded.drawn + settings.deleted.drawn)
            > RandomSample.tolerance * Double(members.count) + 3 * expected.squareRoot()
    }
}

extension ModelStore {
    /// Returns nil if the project has no sample.
    package func labeledSample(of project: ProjectID) async throws(StoreError) -> LabeledSample? {
        try await read { (db) throws(StoreError) in try db.labeledSample(of: project) }
    }
}

extension ProjectReading {
    func labeledSample(of project: ProjectID) throws(StoreError) -> LabeledSample? {
        guard let sample = try randomSample(of: project) else { return nil }
        let (tasks, excluded) = try sampleCoverage(in: project)
        let discarded = try one(
            """
            SELECT COUNT(*), COUNT(CASE WHEN \(RandomSample.hasTask) THEN 1 END) FROM task t
            WHERE t.project = $1 AND t.discarded = 1 AND NOT \(RandomSample.excludesTask)
            """, project
        ).decode(Int.self, Int.self)
        return try LabeledSample(
            settings: sample, members: members(of: sample, in: project), projectTasks: tasks, excluded: excluded,
            isDrawing: operations(of: project).contains { $0.kind == .sampling }, discarded: discarded)
    }

    /// Every drawn task, whatever has become of it, because a model would label others of its kind.
    ///
    /// A label stays usable if the task's files expire or it becomes gold.
    func members(of sample: RandomSample, in project: ProjectID) throws(StoreError) -> [LabeledSample.Member] {
        let reached = try reachedPosition(in: project)
        return try all(
            """
            SELECT CASE WHEN c.replaced_at IS NOT NULL THEN 'replaced'
                    WHEN t.discarded = 1 THEN 'discarded'
                    WHEN \(Privacy.isWithheld) THEN 'withheld'
                    WHEN t.state = 'settled' THEN NULL
                    WHEN \(VersionExample.hasContent) THEN 'undecided'
                    ELSE 'expired' END,
                d.answer_key, t.id, \(sample.unit.column), \(LabelingTask.stateColumn), t.position,
                CASE WHEN t.state <> 'open' OR t.answers > 0 THEN 0
                    WHEN EXISTS (SELECT 1 FROM assignment a WHERE a.task = t.id AND a.state = 'skipped' \(Dialect.perRow))
                    THEN 0 ELSE 1 END
            FROM task t CROSS JOIN chunk c CROSS JOIN source s LEFT JOIN consensus d ON d.task = t.id
            WHERE t.project = $1 AND \(RandomSample.hasTask) AND c.id = t.chunk AND s.id = c.source
            ORDER BY t.id
            """, project
        ).decodeAll { (row) throws(StoreError) -> LabeledSample.Member in
            let gap: SampleGap.Reason? = try row.next()
            let label: String? = try row.next()
            let (task, unit, state, position) = try (
                row.next(TaskID.self), row.next(String.self), row.next(TaskState.self), row.next(Int64.self)
            )
            let isUnanswered: Bool = try row.next()
            return LabeledSample.Member(
                task: task, unit: unit, state: state, gap: gap, label: gap == nil ? label : nil,
                isReached: position < reached, position: position, isUnanswered: isUnanswered && gap == .undecided)
        }
    }
}
