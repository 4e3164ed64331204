internal import QuorumCore
internal import ServiceRecords

/// The drawn tasks that one erasure or one task action took out of a project, together with tasks that were not drawn.
///
/// If a set of tasks is chosen without regard to the sample, the rest of the sample is a random sample of the rest of the
/// project. Each removal is judged alone, so that a large one cannot hide a small one that took the judge's errors.
struct BulkRemoval {
    /// Fewer draws than this could have been picked for their labels.
    static let minUnits = 10

    let drawn: Int
    /// The number of independent draws among them.
    let units: Int
    /// How many of the removed tasks would be drawn if the set had been chosen without regard to the sample.
    let due: Double

    /// The number of drawn tasks that need not count as lost.
    ///
    /// Those beyond the sample's share are lost. So is an allowance, because somebody may remove the file whose drawn tasks
    /// happen to look worst. The allowance is the largest standard deviation that a count of their errors can have.
    var excused: Int {
        guard units >= Self.minUnits else { return 0 }
        let allowance = Double(drawn) / Double(units).squareRoot() / 2
        return max(0, Int(min(Double(drawn), due) - allowance))
    }
}

extension SampleReading {
    /// Excuses the drawn tasks of a file or a speaker that is about to be erased. The draw cannot have chosen those tasks.
    func excuseDrawnTasks(of subject: ErasureSubject, in project: ProjectID) throws(StoreError) {
        guard let unit = try randomSample(of: project)?.unit else { return }
        let (drawn, units) = try one(
            """
            SELECT COUNT(*), COUNT(DISTINCT \(unit.column)) FROM task t CROSS JOIN chunk c CROSS JOIN source s
            WHERE t.project = $1 AND \(RandomSample.hasTask) AND t.discarded = 0 AND c.id = t.chunk AND s.id = c.source
                AND \(subject.chunkCondition)
            """, project, subject.value
        ).decode(Int.self, Int.self)
        try run(
            "UPDATE random_sample SET deleted_excused = deleted_excused + $2 WHERE project = $1", project,
            BulkRemoval(drawn: drawn, units: units, due: Double(drawn)).excused)
    }

    /// Returns the drawn tasks that task actions discarded in bulk, and how many of them still count as lost.
    func bulkDiscards(from sample: LabeledSample, in project: ProjectID) throws(StoreError) -> BulkDiscards {
        var discards = BulkDiscards()
        let discarded = sample.members.filter { $0.gap == .discarded }
        guard discarded.count >= BulkRemoval.minUnits else { return discards }
        let isInForce = "o.id = i.adjudication AND o.action = 'discard' AND o.undone_at IS NULL"
        let actions: [TaskID: TaskActionID] = try fetchDictionary(
            """
            SELECT t.id, MAX(i.task_action) FROM task t CROSS JOIN task_action_item i CROSS JOIN adjudication o
            WHERE t.project = $1 AND \(RandomSample.hasTask) AND t.discarded = 1 AND i.task = t.id AND \(isInForce)
            GROUP BY t.id
            """, project)
        for case (let action?, let members) in Dictionary(grouping: discarded, by: { actions[$0.task] })
        where members.count >= BulkRemoval.minUnits {
            let undrawn: Int = try fetchOne(
                """
                SELECT COUNT(*) FROM task_action_item i CROSS JOIN task t CROSS JOIN adjudication o
                WHERE i.task_action = $1 AND t.id = i.task AND t.discarded = 1
                    AND t.sample = \(RandomSample.Standing.notDrawn.rawValue) AND \(isInForce)
                """, action)
            let share = sample.settings.share
            let excused = BulkRemoval(
                drawn: members.count, units: Set(members.map(\.unit)).count, due: Double(undrawn) * share / (1 - share)
            ).excused
            // Otherwise the tasks stay in the sample, where their verdicts and slices are known.
            guard 2 * excused >= members.count else { continue }
            discards.tasks.formUnion(members.map(\.task))
            discards.lost += members.count - excused
        }
        return discards
    }
}

/// The drawn tasks that were discarded about as often as the others of their kind.
struct BulkDiscards {
    var tasks: Set<TaskID> = []
    /// How many of them count as lost nevertheless.
    var lost = 0
}
