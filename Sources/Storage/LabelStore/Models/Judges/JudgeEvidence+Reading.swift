internal import Consensus
internal import QuorumCore
package import ServiceRecords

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

    /// SQL for the text of an imported column of `task t`.
    static func slice(by column: String, in dialect: Dialect) -> String {
        "(SELECT \(dialect.importedValue(of: column)) FROM chunk c WHERE c.id = t.chunk)"
    }

    private static let maxLostShare = 0.15
    /// Fewer lost tasks only widen the intervals.
    private static let minLost = 10

    /// Whether the sample has lost so much, as a whole or of one verdict, that the remaining labels may mislead.
    ///
    /// The intervals allow for any labels of the lost tasks, but an estimate takes them to be like the others.
    fileprivate func hasLostTooMany(_ lost: Set<TaskID>) -> Bool {
        func lostCount(in tasks: [Drawn]) -> Int { tasks.count { $0.task.map(lost.contains) == true } }
        let count = lostCount(in: drawn)
        guard count + erased >= Self.minLost else { return false }
        let share = Double(count) / Double(max(drawn.count, 1)) + Double(erased) / Double(sampleSize)
        return share > Self.maxLostShare
            || Dictionary(grouping: drawn, by: \.verdict).contains { verdict, tasks in
                let count = lostCount(in: tasks)
                return verdict != nil && count >= Self.minLost && 2 * count > tasks.count
            }
    }

    fileprivate mutating func add(_ counts: UndrawnTasks.Counts, changedAt: Timestamp?, question: any Question) {
        for (group, verdicts) in counts {
            let label = group.source == .people ? group.label : nil
            var assisted: AssistedLabel?
            if label == nil, let key = group.label, let source = group.source {
                assisted = AssistedLabel(label: key, source: source)
            }
            let isOlder = label != nil && group.begunBy.flatMap { begun in changedAt.map { begun <= $0 } } == true
            for (verdict, tasks) in verdicts {
                let tally = Tally(
                    kind: group.kind, verdict: verdict, label: label, isCorrect: question.isCorrect(verdict, label),
                    assisted: assisted, isOlder: isOlder, slice: group.slice, task: group.task)
                others[tally, default: 0] += tasks
            }
        }
    }
}

extension ModelStore {
    /// Returns the sample and the evidence about each of the models, from one snapshot.
    ///
    /// - Parameters:
    ///   - questions: The questions that the caller looks at. Keys may lack the others.
    ///   - column: The imported column whose values are the slices.
    /// - Complexity: O(*n* log *n*) for *n* tasks and predictions. Only the sample's tasks are loaded.
    package func judgeEvidence(
        of models: [String], to questions: [String], slicedBy column: String?, in project: Project
    ) async throws(StoreError) -> (sample: LabeledSample?, evidence: [JudgeEvidence]) {
        let hasOthers = project.questions.contains { $0.isVoted && !questions.contains($0.name) }
        return try await read { (db) throws(StoreError) in
            try db.judgeEvidence(of: models, to: hasOthers ? questions : nil, slicedBy: column, in: project)
        }
    }
}

extension ProjectReading {
    /// - Parameter namingTasks: Whether each task gets a tally of its own.
    func judgeEvidence(of model: String, namingTasks: Bool, in project: Project) throws(StoreError) -> JudgeEvidence {
        try judgeEvidence(of: [model], to: nil, slicedBy: nil, namingTasks: namingTasks, in: project).evidence[0]
    }

    fileprivate func judgeEvidence(
        of models: [String], to questions: [String]?, slicedBy column: String?, namingTasks: Bool = false,
        in project: Project
    ) throws(StoreError) -> (sample: LabeledSample?, evidence: [JudgeEvidence]) {
        var changes: [String: Timestamp] = [:]
        for model in models { changes[model] = try lastChange(of: model, in: project.id) }
        let undrawn = try UndrawnTasks(
            project: project, times: Array(changes.values), questions: questions, column: column,
            namesTasks: namingTasks
        )
        .counts(by: models, in: self)
        let sample = try labeledSample(of: project.id)
        let slices = try sampleSlices(by: column, in: project.id)
        var discards = BulkDiscards()
        if let sample { discards = try bulkDiscards(from: sample, in: project.id) }
        var all: [JudgeEvidence] = []
        for model in models {
            var evidence = JudgeEvidence()
            let changedAt = changes[model]
            evidence.add(undrawn[model] ?? [:], changedAt: changedAt, question: project.question)
            if let sample {
                try add(
                    sample, without: discards, slices: slices, judgedBy: model, changedAt: changedAt,
                    namingTasks: namingTasks, in: project, to: &evidence)
            } else {
                evidence.problem = .noSample
            }
            all.append(evidence)
        }
        return (sample, all)
    }

    private func add(
        _ sample: LabeledSample, without discards: BulkDiscards, slices: [TaskID: String], judgedBy model: String,
        changedAt: Timestamp?, namingTasks: Bool, in project: Project, to evidence: inout JudgeEvidence
    ) throws(StoreError) {
        let question = project.question
        let predictions = try samplePredictions(by: model, in: project, findsFirstCurrent: false)
        let part = try JudgeSample(of: sample.members, changedAt: changedAt, in: project.id, db: self)
        let older = try changedAt == nil ? sampleTasks(begunBy: predictions.knownSince, in: project.id) : part.older
        evidence.olderLabels = sample.members.count { $0.label != nil && older.contains($0.task) }
        evidence.usesNewerLabels = part.usesNewer
        evidence.flatters = part.counted.contains { $0.label != nil && part.older.contains($0.task) }
        evidence.mayKnowLabels = changedAt == nil && predictions.mayKnowLabels
        evidence.newer = JudgeEvidence.Newer(
            drawn: part.newer.count { !discards.tasks.contains($0.task) },
            labeled: part.newer.count { $0.label != nil },
            waiting: part.newer.count { $0.gap == .undecided && !$0.isReached })

        let revised = try revisedTasks(after: model, in: project.id)
        let newer = Set(part.newer.map(\.task))
        var units: [String: Int] = [:]
        let counted = Set(part.counted.map(\.task))
        for member in sample.members where !discards.tasks.contains(member.task) {
            let (verdict, label) = (predictions.latest[member.task]?.key, member.label)
            if counted.contains(member.task) {
                let unit = units[member.unit] ?? units.count
                units[member.unit] = unit
                evidence.drawn.append(
                    .init(
                        task: member.task, unit: unit, verdict: verdict, label: label,
                        isCorrect: question.isCorrect(verdict, label), isRevised: revised.contains(member.task),
                        isDiscarded: member.state == .discarded,
                        slice: slices[member.task]))
            } else if member.state != .discarded {
                let tally = JudgeEvidence.Tally(
                    kind: .other, verdict: verdict, label: label, isCorrect: question.isCorrect(verdict, label),
                    isOlder: label != nil && !newer.contains(member.task), slice: slices[member.task],
                    task: namingTasks ? member.task : nil)
                evidence.others[tally, default: 0] += 1
            }
        }
        let deleted = sample.settings.deleted
        evidence.erased = max(0, deleted.drawn - deleted.excused) + discards.lost
        evidence.sampleSize = sample.members.count - discards.tasks.count + evidence.erased
        let lost = Set(sample.members.filter(\.isLost).map(\.task))
        // Missing labels widen the intervals, so they do not count against the sample here. Labeling cannot mend a sample
        // that is not random, so that problem comes first.
        if sample.members.count >= RandomSample.minLabels, !sample.isUnbiased(sample.size, of: sample.size) {
            evidence.problem = .notRandom
        } else if evidence.hasLostTooMany(lost) {
            evidence.problem = .tooManyLost
        } else if evidence.labelCount < RandomSample.minLabels {
            evidence.problem = .tooFewLabels
        }
    }

    private func sampleSlices(by column: String?, in project: ProjectID) throws(StoreError) -> [TaskID: String] {
        guard let column else { return [:] }
        let values: [TaskID: String?] = try fetchDictionary(
            """
            SELECT t.id, \(JudgeEvidence.slice(by: "$2", in: dialect)) FROM task t
            WHERE t.project = $1 AND \(RandomSample.hasTask)
            """, project, column)
        return values.compactMapValues { $0 }
    }

    /// The tasks of the sample whose label a reviewer corrected when the model already had a verdict on them.
    private func revisedTasks(after model: String, in project: ProjectID) throws(StoreError) -> Set<TaskID> {
        try Set(
            all(
                """
                SELECT t.id FROM task t CROSS JOIN adjudication o
                WHERE t.project = $1 AND \(RandomSample.hasTask) AND o.task = t.id AND o.is_correction = 1
                    AND o.undone_at IS NULL AND o.created_at >= \(JudgeEvidence.latest("created_at", by: "$2"))
                """, project, model
            ).decodeAll(TaskID.self))
    }
}

extension Question {
    /// Returns whether a verdict is correct, or nil unless there are a verdict and a label.
    fileprivate func isCorrect(_ verdict: String?, _ label: String?) -> Bool? {
        verdict.flatMap { verdict in label.map { isCorrect(verdict, truth: $0) } }
    }
}
