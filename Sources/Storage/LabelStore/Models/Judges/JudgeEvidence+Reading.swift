internal import Consensus
package import QuorumCore

extension JudgeEvidence {
    /// SQL condition: nobody has answered or decided `task t`, and a judge's verdict may stand in for its label.
    static let mayTakeVerdict = """
        (t.state = 'open' AND t.answers = 0 AND t.gold = 0 AND NOT \(RandomSample.hasTask)
         AND NOT EXISTS (SELECT 1 FROM adjudication o WHERE o.task = t.id AND o.undone_at IS NULL \(Dialect.perRow))
         AND NOT EXISTS (SELECT 1 FROM settled_part r WHERE r.task = t.id \(Dialect.perRow)))
        """

    /// SQL for a column of the latest prediction that a model has made for `task t`.
    static func latest(_ column: String, by model: String) -> String {
        "(SELECT q.\(column) FROM prediction q WHERE q.task = t.id AND q.model = \(model) ORDER BY q.id DESC LIMIT 1)"
    }
}

extension ModelStore {
    /// - Complexity: O(*n*) for *n* tasks.
    package func judgeEvidence(of model: String, in project: Project) async throws(StoreError) -> JudgeEvidence {
        try await read { (db) throws(StoreError) in try db.judgeEvidence(of: model, in: project) }
    }
}

extension ProjectReading {
    func judgeEvidence(of model: String, in project: Project) throws(StoreError) -> JudgeEvidence {
        let question = project.question
        func isCorrect(_ verdict: String?, _ label: String?) -> Bool? {
            verdict.flatMap { verdict in label.map { question.isCorrect(verdict, truth: $0) } }
        }

        var evidence = JudgeEvidence()
        for row in try undrawnTasks(judgedBy: model, in: project.id) {
            let (kind, verdict, label, tasks) = try row.decode(
                JudgeEvidence.Tally.Kind.self, String?.self, String?.self, Int.self)
            evidence.others[.init(kind: kind, verdict: verdict, label: label, isCorrect: isCorrect(verdict, label))] =
                tasks
        }
        guard let sample = try labeledSample(of: project.id) else {
            evidence.problem = .noSample
            return evidence
        }

        let predictions = try samplePredictions(by: model, in: project, findsFirstCurrent: false)
        let version = try judgeVersion(named: model, in: project.id)
        let older = try sampleTasks(begunBy: version?.createdAt ?? predictions.knownSince, in: project.id)
        let isChanged = (version?.number ?? 1) > 1
        var members = sample.members.inRandomOrder
        evidence.olderLabels = sample.members.count { $0.label != nil && older.contains($0.task) }
        if isChanged, case let newer = sample.members.filter({ !older.contains($0.task) }).inRandomOrder,
            newer.count(where: { $0.label != nil }) >= RandomSample.minLabels
        {
            members = newer
        }
        evidence.flatters = isChanged && members.contains { $0.label != nil && older.contains($0.task) }
        evidence.mayKnowLabels = !isChanged && predictions.mayKnowLabels

        var units: [String: Int] = [:]
        let counted = Set(members.map(\.task))
        for member in sample.members {
            let (verdict, label) = (predictions.latest[member.task]?.key, member.label)
            if counted.contains(member.task) {
                let unit = units[member.unit] ?? units.count
                units[member.unit] = unit
                evidence.drawn.append(
                    .init(
                        task: member.task, unit: unit, verdict: verdict, label: label,
                        isCorrect: isCorrect(verdict, label)))
            } else if member.state != .discarded {
                let tally = JudgeEvidence.Tally(
                    kind: .other, verdict: verdict, label: label, isCorrect: isCorrect(verdict, label))
                evidence.others[tally, default: 0] += 1
            }
        }
        evidence.erased = sample.settings.deleted.drawn
        if evidence.labelCount < RandomSample.minLabels {
            evidence.problem = .tooFewLabels
        } else if !sample.isUnbiased(sample.size, of: sample.size) {
            evidence.problem = .notRandom
        }
        return evidence
    }

    /// Counts the tasks outside the sample by their kind, their verdict and people's label.
    private func undrawnTasks(judgedBy model: String, in project: ProjectID) throws(StoreError) -> [Row] {
        typealias Kind = JudgeEvidence.Tally.Kind
        return try all(
            """
            SELECT CASE WHEN NOT (\(JudgeEvidence.mayTakeVerdict) AND \(RandomSample.isAvailable)) THEN '\(Kind.other)'
                    WHEN \(RandomSample.excludesTask) THEN '\(Kind.excluded)' ELSE '\(Kind.unanswered)' END,
                \(JudgeEvidence.latest("answer_key", by: "$2")), d.answer_key, COUNT(*)
            FROM task t LEFT JOIN consensus d ON d.task = t.id AND d.method <> '\(ConsensusLabel.predicted)'
            WHERE t.project = $1 AND t.gold = 0 AND t.discarded = 0 AND NOT \(RandomSample.hasTask)
            GROUP BY 1, 2, 3
            """, project, model)
    }

    /// The tasks of the sample that had an answer or a decision at a time.
    private func sampleTasks(begunBy time: Timestamp?, in project: ProjectID) throws(StoreError) -> Set<TaskID> {
        guard let time else { return [] }
        return try Set(
            all(
                "SELECT t.id FROM task t WHERE t.project = $1 AND \(RandomSample.hasTask) AND \(SamplePredictions.wasBegun)",
                project, time
            ).decodeAll(TaskID.self))
    }
}

extension [LabeledSample.Member] {
    /// The members up to the point that people have reached in the sample's random order, which are a random sample
    /// themselves. If most labels lie beyond that point, people did not follow the order, and all members count.
    fileprivate var inRandomOrder: Self {
        let reached = filter(\.isReached)
        return 2 * reached.count { $0.label != nil } >= count { $0.label != nil } ? reached : self
    }
}
