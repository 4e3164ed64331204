package import QuorumCore

/// A project's sample with its labels, from one snapshot.
package struct LabeledSample: Sendable {
    package struct Member: Sendable {
        package let task: TaskID
        /// Equal for tasks that were drawn together.
        package let unit: String
        package let state: TaskState
        /// The normalised label.
        package let label: String?
        /// Whether people have begun all tasks that come before it in the random order.
        package let isReached: Bool
    }

    private static let minGroups = 20.0

    package let settings: RandomSample
    package let members: [Member]
    /// All of the project's tasks but gold and discarded ones.
    package let projectTasks: Int
    /// The tasks that had been prefilled or accepted when the sample was drawn.
    package let excluded: Int
    /// Whether some tasks have not been considered yet.
    package let isDrawing: Bool
    /// The discarded tasks of the project, and those of them that were drawn.
    fileprivate let discarded: (all: Int, drawn: Int)

    package func count(_ state: TaskState) -> Int { members.count { $0.state == state } }

    package var undecided: [TaskID] { members.filter { $0.state == .open || $0.state == .contested }.map(\.task) }

    package var isComplete: Bool { !isDrawing && undecided.isEmpty }

    /// The labeled tasks that are a random sample themselves, even while others wait.
    package var measurable: [Member] { members.filter { $0.isReached && $0.label != nil } }

    /// Whether a figure stands for all of the project's tasks.
    ///
    /// - Parameter count: The number of `measurable` tasks that it covers.
    package func isRepresentative(measuredOn count: Int) -> Bool {
        count >= RandomSample.minLabels && isUnbiased(measuredOn: count)
    }

    /// Like `isRepresentative(measuredOn:)`, however few tasks that is.
    func isUnbiased(measuredOn count: Int) -> Bool {
        // Contested tasks are the hard ones.
        let due = members.count { $0.isReached && ($0.label != nil || $0.state == .contested) }
        let missing = Double(due - count) / Double(max(due, 1)) + Double(excluded) / Double(max(projectTasks, 1))
        return !isDrawing && missing <= RandomSample.tolerance && !hasDominantGroups && !keepsDiscardedKinds
    }

    /// Whether a few groups are most of the sample, or it has missed groups that are much of the project.
    private var hasDominantGroups: Bool {
        let sizes = Dictionary(grouping: members, by: \.unit).values.map { Double($0.count) }
        let count = Double(members.count)
        guard count >= settings.share * Double(projectTasks) * 2 / 3 || settings.unit == .task else { return true }
        return sizes.contains { $0 > 1 } && count * count / sizes.reduce(0) { $0 + $1 * $1 } < Self.minGroups
    }

    /// Whether it has lost far fewer tasks to discarding than its share, and so has more of some kind than the project.
    private var keepsDiscardedKinds: Bool {
        let expected = settings.share * Double(discarded.all)
        return expected - Double(discarded.drawn)
            > RandomSample.tolerance * Double(members.count) + 3 * expected.squareRoot()
    }
}

/// What one model has predicted for a sample.
package struct SamplePredictions: Sendable {
    /// The latest for each task.
    package fileprivate(set) var latest: [TaskID: Prediction] = [:]
    /// The tasks whose prediction could not be accepted, because it leaves out a question or has a retired label.
    package fileprivate(set) var partial: Set<TaskID> = []
    /// The tasks that were sent to the model, which had no answer.
    package fileprivate(set) var unanswered: Set<TaskID> = []
    /// Whether labels of the sample existed before the model did, as far as Quorum can tell.
    package fileprivate(set) var mayKnowLabels = true
    /// The prediction with which the model last began to replace its earlier ones. Those are another model's.
    package fileprivate(set) var firstCurrent = PredictionID(0)
}

extension ModelStore {
    /// Returns nil if the project has no sample.
    package func labeledSample(of project: ProjectID) async throws(StoreError) -> LabeledSample? {
        try await read { (db) throws(StoreError) in try db.labeledSample(of: project) }
    }

    /// - Parameter findsFirstCurrent: Whether to look for `firstCurrent`, which reads all of the model's predictions.
    package func samplePredictions(
        by model: String, in project: Project, findsFirstCurrent: Bool
    ) async throws(StoreError) -> SamplePredictions {
        try await read { (db) throws(StoreError) in
            try db.samplePredictions(by: model, in: project, findsFirstCurrent: findsFirstCurrent)
        }
    }
}

extension RandomSample {
    /// SQL condition: `task t` with `chunk c` is among those that the sample was drawn from. Discarded ones are, because
    /// the sample may have kept others of their kind.
    static let standsForTask = "t.gold = 0 AND NOT \(excludesTask) AND c.replaced_at IS NULL"
}

extension ProjectReading {
    /// A task that people discarded after seeing it is a member, because a model would label others of its kind.
    func labeledSample(of project: ProjectID) throws(StoreError) -> LabeledSample? {
        guard let sample = try randomSample(of: project) else { return nil }
        let reached = try reachedPosition(in: project)
        let members = try all(
            """
            SELECT t.id, \(SettledTasks.group), \(LabelingTask.stateColumn), d.answer_key, t.position
            FROM task t CROSS JOIN chunk c CROSS JOIN source s LEFT JOIN consensus d ON d.task = t.id
            WHERE t.project = $1 AND \(RandomSample.hasTask) AND c.id = t.chunk AND s.id = c.source
                AND \(RandomSample.standsForTask) AND (t.discarded = 0 OR t.turn IS NOT NULL)
                AND (t.state <> 'open' OR \(VersionExample.hasContent) AND NOT \(Privacy.isWithheld))
            ORDER BY t.id
            """, project
        ).decodeAll { (row) throws(StoreError) -> LabeledSample.Member in
            let (task, group): (TaskID, String) = try (row.next(), row.next())
            return try LabeledSample.Member(
                task: task, unit: sample.unit == .group ? group : task.description, state: row.next(),
                label: row.next(), isReached: row.next(Int64.self) < reached)
        }
        let (tasks, excluded) = try sampleCoverage(in: project)
        let discarded = try one(
            "SELECT COUNT(*), COUNT(CASE WHEN \(RandomSample.hasTask) THEN 1 END) FROM task t WHERE t.project = $1 AND t.discarded = 1",
            project
        ).decode(Int.self, Int.self)
        return LabeledSample(
            settings: sample, members: members, projectTasks: tasks, excluded: excluded,
            isDrawing: try operations(of: project).contains { $0.kind == .sampling }, discarded: discarded)
    }
}

extension ModelStore.Transaction {
    func samplePredictions(
        by model: String, in project: Project, findsFirstCurrent: Bool = true
    ) throws(StoreError) -> SamplePredictions {
        let ofSample = "t.project = $1 AND \(RandomSample.hasTask)"
        var found = SamplePredictions()
        // A model that changes its mind about a task is another model from then on.
        var knownSince: Timestamp? = try fetchFirst(
            "SELECT predicted_at FROM model_debut WHERE project = $1 AND name = $2", project.id, model)
        for row in try all(
            """
            SELECT \(Prediction.columns), p.created_at FROM task t CROSS JOIN prediction p
            WHERE \(ofSample) AND p.task = t.id AND p.model = $2 ORDER BY t.id, p.id
            """, project.id, model)
        {
            let (prediction, createdAt) = try row.decode(Prediction.self, Timestamp.self)
            if found.latest.updateValue(prediction, forKey: prediction.task) != nil {
                knownSince = knownSince.map { max($0, createdAt) }
            }
        }
        if findsFirstCurrent, !BuiltInModel.isReserved(model) {
            let first: PredictionID? = try fetchFirst(
                """
                SELECT MAX(p.id) FROM task t CROSS JOIN prediction p WHERE t.project = $1 AND p.task = t.id AND p.model = $2
                GROUP BY t.id HAVING COUNT(*) > 1 ORDER BY COUNT(*) DESC, MAX(p.id) LIMIT 1
                """, project.id, model)
            if let first { found.firstCurrent = first }
        }
        let labels = try projectLabels(of: project.id)
        for (task, prediction) in found.latest
        where try !isAcceptable(prediction.label, for: task, in: project, labels: labels) {
            found.partial.insert(task)
        }
        found.unanswered = try Set(
            all(
                """
                SELECT t.id FROM task t CROSS JOIN model_task m
                WHERE \(ofSample) AND m.task = t.id AND m.model = $2 AND m.outcome IN ('empty', 'failed')
                """, project.id, model
            ).decodeAll(TaskID.self))
        if let version = BuiltInModel.version(named: model) {
            found.mayKnowLabels = try !exists(
                """
                SELECT 1 FROM classifier k JOIN random_sample r ON r.project = k.project
                WHERE k.project = $1 AND k.version = $2 AND k.sample_revision = r.revision
                """, project.id, version)
        } else if let knownSince {
            found.mayKnowLabels = try exists(
                """
                SELECT 1 FROM task t WHERE \(ofSample) AND (
                    EXISTS (SELECT 1 FROM annotation a WHERE a.task = t.id AND a.submitted_at <= $2 \(Dialect.perRow))
                    OR EXISTS (SELECT 1 FROM adjudication o WHERE o.task = t.id AND o.created_at <= $2 \(Dialect.perRow)))
                LIMIT 1
                """, project.id, knownSince)
        }
        return found
    }
}
