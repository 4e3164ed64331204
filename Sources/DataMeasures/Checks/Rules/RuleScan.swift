internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableScans

/// Finds the rows that violate the rules about cells, keys and times.
struct RuleScan {
    /// The violations of one rule in one split.
    struct Count: Mergeable {
        var rows = 0
        var first: Smallest<RowAddress>
        /// The parts in which the rule exceeded the limit on its work.
        var abandoned = 0
        /// For gaps: the longest one, and the rows that have no time.
        var longest = 0.0
        var unreadable = 0

        mutating func merge(_ other: Count) {
            rows = rows + other.rows
            abandoned = abandoned + other.abandoned
            longest = max(longest, other.longest)
            unreadable = unreadable + other.unreadable
            first.merge(other.first)
        }
    }

    struct Result {
        /// By split.
        let counts: [Count]
        /// Lists the rows, on one machine.
        let rows: ((FlaggedRow.Reason) -> [FlaggedRow])?
    }

    private let data: PartitionedData
    private let columns: RuledColumns
    /// Those of the checks that run.
    private let rules: [Rule]

    init(_ data: PartitionedData) throws {
        self.data = data
        columns = try RuledColumns(data)
        rules = data.settings.rules.filter { data.settings.checks?.contains(RuleCheck($0).id) ?? true }
    }

    /// The splits in which a rule can be tested. One without labels withholds them, unless they are `required`.
    func splits(of rule: Rule) -> [Int] {
        let demandsLabels = data.settings.rules.requirement(behind: rule) != nil
        return data.splits.indices.filter { split in
            rule.columns.allSatisfy {
                columns.has($0, in: split) && ($0 != data.labelColumn || data.hasLabels(split) || demandsLabels)
            }
        }
    }

    func result(of rule: Rule) throws -> Result {
        let index = rules.firstIndex(of: rule)!
        switch rule.condition {
        case .unique(let perSplit): return try repeats(rule, name: "rules.unique.\(index)", perSplit: perSplit)
        case .gaps(let longest): return try gaps(rule, name: "rules.gaps.\(index)", longest: longest)
        default: break
        }
        let found = data.parts.map { part in data.oncePerPart("rules.violations") { violations(in: part) } }
        let counts = try data.parts.zip(found).reduce("rules.counts") { part, found in
            found.map { bySplit in
                bySplit.enumerated().map { split, violations in
                    var count = count(violations.rows.lazy.map { part.address(split, row: $0) }, isSorted: true)
                    count.abandoned = violations.isAbandoned ? 1 : 0
                    return count
                }
            }
        }.get()
        return Result(
            counts: counts[index],
            rows: try found.whole.map { all in
                { reason in
                    all[index].enumerated().flatMap { split, violations in
                        violations.rows.map { FlaggedRow(split: split, row: $0, reason: reason) }
                    }
                }
            })
    }

    /// Tests all rules about single rows. Those about the same columns read them once.
    ///
    /// - Returns: By rule and split.
    private func violations(in part: MeasuredData) -> [[Violations]] {
        let tested = rules.indices.filter {
            ![.required, .rows, .unique, .gaps, .aggregate].contains(RuleCheck(rules[$0]))
        }
        let tasks = Dictionary(grouping: tested) { rules[$0].columns }.values.sorted { $0[0] > $1[0] }
            .flatMap { indices in
                part.splits.indices.map { split in
                    (indices: indices.filter { splits(of: rules[$0]).contains(split) }, split: split)
                }
            }.filter { !$0.indices.isEmpty }
        let results = parallelMap(tasks.count, threads: data.settings.threads) {
            [rules, columns, splits = part.splits] task in
            let own = tasks[task].indices.map { rules[$0] }
            let cells = own[0].columns.map { columns.cells($0, in: splits[tasks[task].split]) }
            let isTyped = own.contains { RuleCheck($0) == .type && $0.condition != .type(.category) }
            return own.map { Violations(of: $0, in: cells, isTyped: isTyped) }
        }
        var found = rules.map { _ in part.splits.map { _ in Violations.none } }
        for (task, violations) in zip(tasks, results) {
            for (index, own) in zip(task.indices, violations) { found[index][task.split] = own }
        }
        return found
    }

    /// Counts the rows that repeat the key of an earlier one, and lists that one too.
    private func repeats(_ rule: Rule, name: String, perSplit: Bool) throws -> Result {
        let groups = data.parts.map { part in
            splits(of: rule).flatMap { split in
                KeyedCell.keys(
                    of: cells(rule, part.splits[split]), split: split, scope: perSplit ? split : 0,
                    isWhole: data.parts.job.isLocal && (perSplit || data.splits.count == 1),
                    ordinal: part.splits[split].ordinal)
            }
        }.shuffled(name + ".keys") { (cell: KeyedCell) in cell.key.low }.map(KeyedCell.repeats)
        return Result(
            counts: try groups.reduce(name) { counts($0.flatMap { $0.dropFirst() }) }.get(),
            rows: try groups.whole.map { groups in
                { reason in
                    groups.enumerated().flatMap { number, cells in
                        cells.map {
                            FlaggedRow(split: $0.split, row: $0.ordinal, reason: reason, group: .init(Int32(number)))
                        }
                    }.keepingFirstOfEachGroup()
                }
            })
    }

    /// A series runs through all splits. The row after a gap is listed, but dropping it would not help.
    private func gaps(_ rule: Rule, name: String, longest: Bounds.Limit) throws -> Result {
        let times = data.parts.map { part in
            splits(of: rule).map { split in
                KeyedCell.times(
                    of: cells(rule, part.splits[split]), longest: longest, split: split,
                    ordinal: part.splits[split].ordinal)
            }
        }
        let unreadable = times.reduce(name + ".unreadable") { $0.map(\.unreadable) }
        let gaps = times.map { $0.flatMap(\.cells) }.shuffled(name + ".times") { (cell: KeyedCell) in cell.key.low }
            .map { KeyedCell.gaps(among: $0, longest: longest) }
        var found = try gaps.reduce(name) { gaps in
            var found = counts(gaps.map(\.cell))
            for (cell, length) in gaps { found[cell.split].longest = max(found[cell.split].longest, length) }
            return found
        }.get()
        for (split, rows) in zip(splits(of: rule), try unreadable.get()) { found[split].unreadable = rows }
        return Result(
            counts: found,
            rows: try gaps.whole.map { gaps in
                { reason in
                    gaps.map {
                        FlaggedRow(split: $0.split, row: $0.ordinal, reason: reason, isSurplus: false, score: $1)
                    }
                }
            })
    }

    private func cells(_ rule: Rule, _ split: Dataset.Split) -> [Cells] {
        rule.columns.map { columns.cells($0, in: split).cells }
    }

    private func counts(_ cells: [KeyedCell]) -> [Count] {
        data.splits.indices.map { split in
            count(cells.filter { $0.split == split }.map { RowAddress(table: split, ordinal: $0.ordinal) })
        }
    }

    private func count(_ rows: some Collection<RowAddress>, isSorted: Bool = false) -> Count {
        let limit = max(1, data.settings.exampleLimit)
        return Count(rows: rows.count, first: Smallest(rows.prefix(isSorted ? limit : .max), limit: limit))
    }
}
