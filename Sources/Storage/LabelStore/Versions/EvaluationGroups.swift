internal import QuorumCore

/// Which new groups may enter validation and test, in a project where a model chooses or labels tasks.
///
/// The labeled tasks of such a project are harder or easier than the others, so only its sample measures a model fairly.
struct EvaluationGroups {
    private let sample: LabeledSample?
    private let reachedPosition: Int64
    /// The groups of which only some tasks were drawn. Others of their tasks may yet get a model's label.
    private let partlyDrawn: Set<String>
    /// Whether a model's order has decided which tasks have a label so far.
    private let isOrderedByModel: Bool
    /// By group, the examples that are in the sample, and those of them that are a random part of it.
    private var sampled: [String: (all: Int, reached: Int)] = [:]
    /// The groups that have a model's label.
    private var predicted: Set<String> = []
    private var examples = 0
    /// SQL for the arguments of `add`, about `task t`.
    let columns: String

    init(of project: Project, in db: VersionStore.Transaction) throws(StoreError) {
        sample = try db.labeledSample(of: project.id)
        reachedPosition = try sample == nil ? 0 : db.reachedPosition(in: project.id)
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
            CASE WHEN \(RandomSample.hasTask) AND t.gold = 0 THEN t.position END, (\(hasAcceptances ? isPredicted : "0"))
            """
    }

    /// - Parameter position: The example's place in the sample, or nil if it is not in it.
    mutating func add(_ group: String, position: Int64?, isPredicted: Bool) {
        examples += 1
        if isPredicted { predicted.insert(group) }
        guard let position else { return }
        sampled[group, default: (0, 0)].all += 1
        if position < reachedPosition { sampled[group, default: (0, 0)].reached += 1 }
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
        guard sample != nil || !predicted.isEmpty, share > 0 else { return previous }
        let leaders = GroupSplit.leaders(of: ties)
        let clusters = Dictionary(grouping: groups) { leaders[$0.name] ?? $0.name }.values
        let drawn = clusters.filter { cluster in
            cluster.allSatisfy { name, count in
                sampled[name]?.all == count && !partlyDrawn.contains(name) && previous[name] != .train
            }
        }.joined().sorted { $0.name < $1.name }
        var splits = GroupSplit.assign(
            drawn, ratios: ratios, seed: seed, keeping: previous, tying: ties, among: [.validation, .test]
        ).merging(previous) { _, earlier in earlier }
        let wanted = min(
            share * Double(groups.reduce(0) { $0 + $1.examples }),
            Double(RandomSample.minLabels * [ratios.validation, ratios.test].count { $0 > 0 }))
        let isEnough = Double(drawn.reduce(0) { $0 + $1.examples }) >= wanted
        for cluster in clusters where cluster.allSatisfy({ splits[$0.name] == nil }) {
            guard isEnough || cluster.contains(where: { predicted.contains($0.name) }) else { continue }
            for group in cluster { splits[group.name] = .train }
        }
        return splits
    }

    /// - Parameter sizes: The number of examples in each group that has some in validation or test.
    func origin(ofGroups sizes: [String: Int]) -> DatasetVersion.TestOrigin {
        let total = sizes.values.reduce(0, +)
        let random = sizes.keys.reduce(0) { $0 + (sampled[$1]?.reached ?? 0) }
        guard total > 0 else { return .any }
        guard let sample else { return usesModel ? .chosen : .any }
        let isFromSample = Double(total - random) <= RandomSample.tolerance * Double(total)
        if isFromSample, sample.isUnbiased(measuredOn: sample.measurable.count) { return .sample }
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

extension DatasetVersion.TestOrigin: ColumnValue {}
