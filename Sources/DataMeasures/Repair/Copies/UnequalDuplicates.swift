internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// The rows that `duplicates.exact` counts as duplicates, but that cleaning keeps because they differ as stored.
struct UnequalDuplicates {
    /// The number of rows whose cells are compared to name the columns that differ.
    private static let maxExaminedRows = 200
    private static let maxNamedColumns = 3

    /// The number of such rows in each split.
    private(set) var counts: [Int]
    /// The number of duplicates in each split that are equal as stored too.
    private(set) var equalCounts: [Int]
    private var differingColumns: [String] = []

    /// - Parameters:
    ///   - splits: The splits to examine. The others count as having no duplicates.
    ///   - dropped: The rows to leave out.
    init(in splits: [Int], of whole: MeasuredData, _ rule: CopyRule, without dropped: Set<RowAddress> = []) {
        counts = whole.splits.map { _ in 0 }
        equalCounts = counts
        guard let groups = whole.rowEquality.map(whole.rowGroups),
            splits.contains(where: { groups.sizes[$0].contains { $0 > 1 } })
        else { return }
        let (keys, details, nuances) = (rule.keys(in: whole), rule.details(in: whole), whole.nuances())
        for split in splits {
            var firstRows = KeyTable<Int>()
            var storedRows = KeyTable<Int>()
            for (row, group) in groups.groupOfRow[split].enumerated() where groups.sizes[split][Int(group)] > 1 {
                guard !dropped.contains(RowAddress(table: split, ordinal: row)) else { continue }
                var isCopy = false
                storedRows.add(row, for: keys[split][row].adding(details[split][row])) { _, _ in isCopy = true }
                if isCopy { equalCounts[split] += 1 }
                firstRows.add(row, for: RowKey(group: group).adding(nuances[split][row])) { first, _ in
                    guard !isCopy else { return }
                    counts[split] += 1
                    if counts[split] <= Self.maxExaminedRows {
                        compare(row, with: first, in: whole.splits[split], rule)
                    }
                }
            }
        }
    }

    /// Says how many rows stay, and why. Nil if there are none.
    var warning: String? {
        let count = counts.reduce(0, +)
        guard count > 0 else { return nil }
        let named = differingColumns.prefix(Self.maxNamedColumns).map { "'\($0)'" }
        let columns = Wording.series(named + (differingColumns.count > named.count ? ["other columns"] : []))
        let warning: Message =
            "kept \(Wording.count(count, "row")) that the report counts as duplicate\(plural: count), because cells differ as stored\(named.isEmpty ? "" : " in " + columns); if a column does not matter, name it with \(option: .ignore)"
        return warning.text
    }

    private mutating func compare(_ row: Int, with other: Int, in split: Dataset.Split, _ rule: CopyRule) {
        for name in rule.columns + rule.partialColumns where !differingColumns.contains(name) {
            guard let column = split.original(name), let cells = ComparedColumn.unified([column]).first else {
                continue
            }
            if !cells.equals(row, in: cells, other) { differingColumns.append(name) }
        }
    }
}
