internal import QuorumCore

/// What decides an example's split.
struct UnsplitExample {
    let task: TaskID
    let group: String
    let imported: Split?
}

/// The splits of a new version's groups and examples.
struct SplitPlan {
    private(set) var groups: [String: Split]
    /// The groups whose examples were imported with different splits, and keep them.
    private let divided: Set<String>
    /// The examples that are in validation or test whatever their group's split is.
    private var heldOut: [TaskID: Split] = [:]

    /// Trains on everything but the given tasks.
    init(groups: some Sequence<String>, testing tasks: Set<TaskID>) {
        self.groups = Dictionary(uniqueKeysWithValues: groups.map { ($0, .train) })
        divided = []
        heldOut = Dictionary(uniqueKeysWithValues: tasks.map { ($0, .test) })
    }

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
    ///   - duplicates: Like `ties`, except that they override no imported split.
    ///   - evaluation: Restricts the new groups that enter validation and test.
    init(
        sizes: [String: Int], imported: [String: Set<Split>], previous: [String: Split], ties: [[String]],
        duplicates: [[String]], ratios: SplitRatios, seed: UInt64, evaluation: EvaluationGroups? = nil
    ) {
        let leaders = imported.isEmpty ? [:] : GroupSplit.leaders(of: ties)
        let earliest = Dictionary(
            imported.compactMap { name, splits in splits.min().map { (leaders[name] ?? name, $0) } },
            uniquingKeysWith: min)
        var kept: [String: Split] = [:]
        for name in sizes.keys { kept[name] = earliest[leaders[name] ?? name] }
        let ties = ties + duplicates
        let connected = kept.isEmpty ? [:] : GroupSplit.leaders(of: ties)
        let followed = Dictionary(kept.map { (connected[$0.key] ?? $0.key, $0.value) }, uniquingKeysWith: min)
        var others: [(name: String, examples: Int)] = []
        for (name, examples) in sizes where kept[name] == nil {
            if let split = followed[connected[name] ?? name] {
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

    /// Moves groups and single tasks to validation or test. Those that the plan lacks are ignored.
    mutating func holdOut(groups heldOutGroups: [String: Split], tasks: [TaskID: Split]) {
        for (name, split) in heldOutGroups where groups[name] != nil { groups[name] = split }
        heldOut.merge(tasks) { _, split in split }
    }

    /// Whether the test split is within a factor of two of its ratio.
    func isNear(_ ratios: SplitRatios, sizes: [String: Int]) -> Bool {
        let wanted = ratios.test * Double(sizes.values.reduce(0, +))
        let tested = sizes.filter { groups[$0.key] == .test }.values.reduce(0, +)
        return (wanted / 2...wanted * 2).contains(Double(tested))
    }

    func split(of task: SettledTask) -> Split {
        split(of: UnsplitExample(task: task.label.task, group: task.group, imported: task.importedSplit))
    }

    func split(of example: UnsplitExample) -> Split {
        if let split = heldOut[example.task] { return split }
        return (divided.contains(example.group) ? example.imported : nil) ?? groups[example.group] ?? .train
    }

    /// The split of an example that does not follow its group.
    func ownSplit(of task: SettledTask) -> Split? {
        split(of: task) == groups[task.group] ? nil : split(of: task)
    }
}
