internal import QuorumCore

/// The splits of a new version's groups and examples.
struct SplitPlan {
    let groups: [String: Split]
    /// The groups whose examples were imported with different splits, and keep them.
    private let divided: Set<String>

    /// A group with imported splits gets the earliest of them, and the ratios divide the other groups.
    ///
    /// Imported splits are kept even if they divide a group, so that the quality gate finds that leak. Only a tie
    /// overrides them, because it is how such a leak is repaired.
    ///
    /// - Parameters:
    ///   - sizes: The number of examples in each group.
    ///   - imported: The imported splits to keep, by group.
    ///   - previous: The splits that groups had in earlier versions.
    ///   - ties: Sets of groups that must share a split.
    ///   - evaluation: Restricts the new groups that enter validation and test.
    init(
        sizes: [String: Int], imported: [String: Set<Split>], previous: [String: Split], ties: [[String]],
        ratios: SplitRatios, seed: UInt64, evaluation: EvaluationGroups? = nil
    ) {
        let leaders = imported.isEmpty ? [:] : GroupSplit.leaders(of: ties)
        let earliest = Dictionary(
            imported.compactMap { name, splits in splits.min().map { (leaders[name] ?? name, $0) } },
            uniquingKeysWith: min)
        var kept: [String: Split] = [:]
        var others: [(name: String, examples: Int)] = []
        for (name, examples) in sizes {
            if let split = earliest[leaders[name] ?? name] {
                kept[name] = split
            } else {
                others.append((name, examples))
            }
        }
        others.sort { $0.name < $1.name }
        let fixed = evaluation?.fixing(others, beside: previous, ties: ties, ratios: ratios, seed: seed) ?? previous
        groups = GroupSplit.assign(others, ratios: ratios, seed: seed, keeping: fixed, tying: ties)
            .merging(kept) { _, kept in kept }
        divided = Set(imported.filter { $0.value.count > 1 && leaders[$0.key] == nil }.keys)
    }

    func split(of task: SettledTask) -> Split { split(in: task.group, imported: task.importedSplit) }

    func split(in group: String, imported: Split?) -> Split {
        (divided.contains(group) ? imported : nil) ?? groups[group] ?? .train
    }

    /// The split of an example that does not follow its group.
    func ownSplit(of task: SettledTask) -> Split? {
        split(of: task) == groups[task.group] ? nil : split(of: task)
    }
}

extension SplitPlan {
    init(_ tasks: SettledTasks, _ request: FreezeRequest, previous: [String: Split], ties: [[String]]) {
        self.init(
            sizes: tasks.groups, imported: request.keepsSplits ? tasks.importedSplits : [:], previous: previous,
            ties: ties, ratios: request.ratios, seed: request.seed, evaluation: tasks.evaluation)
    }

    func testOrigin(of tasks: SettledTasks) -> DatasetVersion.TestOrigin {
        tasks.evaluation.origin(ofGroups: tasks.groups.filter { groups[$0.key] != .train || divided.contains($0.key) })
    }
}
