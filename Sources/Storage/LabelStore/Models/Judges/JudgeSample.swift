internal import QuorumCore
internal import ServiceRecords

/// The members of a project's sample that count for one judge.
struct JudgeSample {
    /// The tasks that people had begun when the judge was changed.
    let older: Set<TaskID>
    /// The members that can test the changed judge fairly. They are a random sample of the tasks without an older label.
    let newer: [LabeledSample.Member]
    /// Whether `counted` has only newer members, although there are older labels.
    let usesNewer: Bool
    let counted: [LabeledSample.Member]

    /// - Parameter change: When the judge was last changed, or nil if it never was.
    init(
        of members: [LabeledSample.Member], changedAt change: Timestamp?, in project: ProjectID, db: any ProjectReading
    )
        throws(StoreError)
    {
        let older = try db.sampleTasks(begunBy: change, in: project)
        var newer = members.filter { !older.contains($0.task) }
        // The older labels have used up the start of the random order for the tasks that existed then. The tasks of later
        // uploads must leave out that start too, or they would outweigh the others.
        if let change, !older.isEmpty, let used = try db.lastPosition(of: members, begunBy: change, in: project) {
            newer.removeAll { $0.position <= used }
        }
        let ordered = newer.inRandomOrder
        self.older = older
        self.newer = newer
        usesNewer =
            members.contains { $0.label != nil && older.contains($0.task) }
            && ordered.count { $0.label != nil } >= RandomSample.minLabels
        counted = usesNewer ? ordered : members.inRandomOrder
    }
}

extension ProjectReading {
    /// The tasks of the sample whose labels count in a judge's figures.
    func countedTasks(for model: String, in project: ProjectID) throws(StoreError) -> [TaskID] {
        guard let sample = try randomSample(of: project) else { return [] }
        return try JudgeSample(
            of: members(of: sample, in: project), changedAt: lastChange(of: model, in: project), in: project, db: self
        ).counted.filter { $0.label != nil }.map(\.task)
    }

    /// The tasks of the sample that had an answer or a decision at a time.
    func sampleTasks(begunBy time: Timestamp?, in project: ProjectID) throws(StoreError) -> Set<TaskID> {
        guard let time else { return [] }
        return try Set(
            all(
                """
                SELECT t.id FROM task t
                WHERE t.project = $1 AND \(RandomSample.hasTask) AND \(SamplePredictions.wasBegun(at: "$2"))
                """, project, time
            ).decodeAll(TaskID.self))
    }

    /// Returns how far people had come in the sample's random order at a time. Tasks that were begun before they were
    /// drawn can lie anywhere in that order, so they do not count.
    fileprivate func lastPosition(of members: [LabeledSample.Member], begunBy time: Timestamp, in project: ProjectID)
        throws(StoreError) -> Int64?
    {
        let draws = try draws(in: project).filter { $0.at <= time }
        guard let first = draws.first, let share = draws.map(\.share).max() else { return nil }
        let begun = try sampleTasks(begunBy: time, in: project).subtracting(sampleTasks(begunBy: first.at, in: project))
        let end = RandomSample.position(at: share)
        return members.filter { begun.contains($0.task) && $0.position < end }.map(\.position).max()
    }

    /// The shares that the present sample has had, oldest first. Only the audit log has them.
    private func draws(in project: ProjectID) throws(StoreError) -> [(at: Timestamp, share: Double)] {
        var draws: [(at: Timestamp, share: Double)] = []
        for row in try all(
            """
            SELECT e.at, e.detail FROM audit_event e
            WHERE e.subject = $1 AND (e.action = 'sample.drawn' OR e.action = 'sample.removed') ORDER BY e.sequence
            """, "project \(project)")
        {
            // A draw's detail starts with its share, and a removal has no detail.
            let (at, detail) = try row.decode(Timestamp.self, String.self)
            if let share = Double(detail.prefix { $0 != " " }) { draws.append((at, share)) } else { draws = [] }
        }
        return draws
    }
}

extension [LabeledSample.Member] {
    /// The members up to the point that people have reached in the sample's random order, which are a random sample
    /// themselves. If most labels lie beyond that point, people did not follow the order, and all members count.
    ///
    /// The labeling screen leases several tasks ahead. Those at the end of the order are not reached yet, or they would
    /// widen every interval like missing labels.
    fileprivate var inRandomOrder: Self {
        let end = lazy.filter { $0.isReached && !$0.isUnanswered }.map(\.position).max() ?? .min
        let reached = filter { $0.isReached && $0.position <= end }
        return 2 * reached.count { $0.label != nil } >= count { $0.label != nil } ? reached : self
    }
}
