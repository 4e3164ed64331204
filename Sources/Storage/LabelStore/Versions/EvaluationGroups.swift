internal import QuorumCore
internal import ServiceRecords

/// Which new groups may enter validation and test, in a project where a model chooses or labels tasks.
///
/// The labeled tasks of such a project are harder or easier than the others, so only its sample measures a model fairly.
struct EvaluationGroups {
    private let sample: LabeledSample?
    /// The groups of which only some tasks were drawn. Others of their tasks may yet get a model's label.
    private let partlyDrawn: Set<String>
    /// Whether a model's order has decided which tasks have a label so far.
    private let isOrderedByModel: Bool
    /// The examples that are in the sample.
    private var sampled: [UnsplitExample] = []
    /// The examples that have a model's label.
    private(set) var predicted: [UnsplitExample] = []
    private var examples = 0
    /// SQL for the arguments of `add`, about `task t`.
    let columns: String

    init(of project: Project, in db: VersionStore.Transaction) throws(StoreError) {
        sample = try db.labeledSample(of: project.id)
        partlyDrawn = try sample?.settings.unit == .task ? db.partlyDrawnGroups(in: project.id) : []
        isOrderedByModel = try db.exists(
            """
            SELECT 1 FROM project p WHERE p.id = $1 AND (p.was_ordered_by_model = 1 OR p.task_order IN ('entropy', 'margin'))
                AND (EXISTS (SELECT 1 FROM model_debut m WHERE m.project = $1)
                     OR EXISTS (SELECT 1 FROM classifier k WHERE k.project = $1 AND k.version IS NOT NULL))
                AND EXISTS (SELECT 1 FROM task t WHERE t.project = $1 AND t.state = 'open' AND t.turn IS NULL)
            """, project.id)
        let isPredicted =
            "SELECT COUNT(*) FROM consensus l WHERE l.task = t.id AND l.method = '\(ConsensusLabel.predicted)'"
        let hasAcceptances = try db.exists("SELECT 1 FROM acceptance WHERE project = $1 LIMIT 1", project.id)
        columns = """
            CASE WHEN \(RandomSample.hasTask) THEN 1 ELSE 0 END, (\(hasAcceptances ? isPredicted : "0"))
            """
    }

    mutating func add(_ example: UnsplitExample, isDrawn: Bool, isPredicted: Bool) {
        examples += 1
        if isPredicted { predicted.append(example) }
        if isDrawn { sampled.append(example) }
    }

    private var usesModel: Bool { isOrderedByModel || !predicted.isEmpty }

    /// Adds to `previous` the splits that new groups must get. The ratios divide the rest.
    ///
    /// The sample's groups all go to validation and test, so that no model is trained on them. The others go to train,
    /// unless the sample is too small. Those that people labeled then make up for it.
    func fixing(
        _ groups: [(name: String, examples: Int)], beside previous: [String: Split], ties: [[String]],
        ratios: SplitRatios, seed: UInt64
    ) -> [String: Split] {
        let share = ratios.validation + ratios.test
        guard sample != nil || !predicted.isEmpty, share > 0, ratios.train > 0 else { return previous }
        let leaders = GroupSplit.leaders(of: ties)
        let clusters = Dictionary(grouping: groups) { leaders[$0.name] ?? $0.name }.values
        let sampled = Dictionary(sampled.map { ($0.group, 1) }, uniquingKeysWith: +)
        let predicted = Dictionary(predicted.map { ($0.group, 1) }, uniquingKeysWith: +)
        func isDrawn(_ group: (name: String, examples: Int)) -> Bool {
            sampled[group.name] == group.examples && !partlyDrawn.contains(group.name)
        }
        let drawn = clusters.flatMap { cluster -> [(name: String, examples: Int)] in
            // Leaving out a few rows that a model labeled costs less than losing the drawn tasks that they are tied to.
            let others = cluster.filter { !isDrawn($0) }
            let areFew = Double(others.reduce(0) { $0 + $1.examples }) <= RandomSample.tolerance * Double(examples)
            guard areFew, others.allSatisfy({ predicted[$0.name] == $0.examples }),
                cluster.allSatisfy({ previous[$0.name] != .train })
            else { return [] }
            return cluster.filter(isDrawn)
        }.sorted { $0.name < $1.name }
        var splits = GroupSplit.assign(
            drawn, ratios: ratios, seed: seed, keeping: previous, tying: ties, among: [.validation, .test]
        ).merging(previous) { _, earlier in earlier }
        let wanted = min(
            share * Double(groups.reduce(0) { $0 + $1.examples }),
            Double(RandomSample.minLabels * [ratios.validation, ratios.test].count { $0 > 0 }))
        let isEnough = Double(drawn.reduce(0) { $0 + $1.examples }) >= wanted
        for cluster in clusters where cluster.allSatisfy({ splits[$0.name] == nil }) {
            guard isEnough || cluster.contains(where: { predicted[$0.name] != nil }) else { continue }
            for group in cluster { splits[group.name] = .train }
        }
        return splits
    }

    /// The drawn tasks that a plan does not have in validation or test.
    func sampleGaps(in plan: SplitPlan) -> [SampleGap] {
        let splits = Dictionary(uniqueKeysWithValues: sampled.map { ($0.task, plan.split(of: $0)) })
        return sample?.gaps { member in
            guard let split = splits[member.task] else { return member.gap ?? .omitted }
            return split == .train ? .train : nil
        } ?? []
    }

    /// Returns the number of the sample's examples that a plan has in validation and test.
    func heldOutSample(in plan: SplitPlan) -> Int { sampled.count { plan.split(of: $0) != .train } }

    /// - Parameter total: The number of examples in validation and test.
    func origin(of total: Int, in plan: SplitPlan) -> TestOrigin {
        let random = heldOutSample(in: plan)
        guard total > 0 else { return .any }
        guard let sample else { return usesModel ? .chosen : .any }
        let isFromSample = Double(total - random) <= RandomSample.tolerance * Double(total)
        if isFromSample, sample.isUnbiased(random, of: sample.size) { return .sample }
        let hasAllTasks = Double(examples) >= (1 - RandomSample.tolerance) * Double(sample.projectTasks)
        return usesModel || !hasAllTasks || isFromSample ? .chosen : .any
    }
}

extension VersionStore.Transaction {
    fileprivate func partlyDrawnGroups(in project: ProjectID) throws(StoreError) -> Set<String> {
        try Set(
            all(
                """
                SELECT \(SettledTasks.group) FROM task t CROSS JOIN chunk c CROSS JOIN source s
                WHERE t.project = $1 AND t.discarded = 0 AND c.id = t.chunk AND s.id = c.source
                GROUP BY 1 HAVING COUNT(CASE WHEN \(RandomSample.hasTask) THEN 1 END) BETWEEN 1 AND COUNT(*) - 1
                """, project
            ).decodeAll(String.self))
    }
}

extension TestOrigin: ColumnValue {}
