internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

extension PartitionedData {
    /// The groups of equal rows. Each is in one bucket.
    ///
    /// - Parameter maxLabels: The number of labels that a part lists for one group. Without a limit, the rows of a
    ///   frequent input with a continuous label would all go to one task.
    func groupedRows(_ variant: RowEquality, maxLabels: Int = 16) -> Partitioned<GroupedRows> {
        groupedRows("row_groups.\(variant).\(maxLabels)", variant, labels: labelColumn, maxLabels: maxLabels) {
            $0.key.low
        }
    }

    /// For each of `splitPairs`, the number of rows that have a duplicate with the same value in `column`.
    func countRows(withSame column: String, _ variant: RowEquality) -> Deferred<[Int]> {
        let name = "\(variant).\(column)"
        return groupedRows("row_groups_by_value.\(name)", variant, labels: column, maxLabels: .max) {
            $0.key.low ^ $0.label
        }.reduce("same_value.\(name)") { [splitPairs] rows in
            let labels = rows.labels()
            return splitPairs.map { rows.compare(labels, from: $0.from, other: $0.other).same }
        }
    }

    /// Finds the first `limit` rows of a split for each list of keys. This takes a pass over the data.
    ///
    /// - Parameter lists: Keys from `groupedRows(variant)`. No key may be in two lists.
    func firstRows(
        _ name: String, _ variant: RowEquality, in split: Int, withKeys lists: [[RowKey]], limit: Int
    ) throws -> [[DescribedRow]] {
        guard lists.contains(where: { !$0.isEmpty }) else { return lists.map { _ in [] } }
        return try parts.reduce(name) { [isLocal = parts.job.isLocal] part in
            var listOfKey: [RowKey: Int] = [:]
            for (list, keys) in lists.enumerated() { for key in keys { listOfKey[key] = list } }
            // Nearly all rows are in no list, and a key's lowest byte tells that without hashing the key.
            var isLowByteListed = [Bool](repeating: false, count: 256)
            for key in listOfKey.keys { isLowByteListed[Int(key.low & 0xFF)] = true }
            let (groups, keys) =
                isLocal ? (part.rowGroups(variant).groupOfRow[split], []) : ([], part.rowKeys(variant)[split])
            var found = [[DescribedRow]](repeating: [], count: lists.count)
            for row in 0..<part.splits[split].rowCount {
                let key = isLocal ? RowKey(group: groups[row]) : keys[row]
                guard isLowByteListed[Int(key.low & 0xFF)], let list = listOfKey[key], found[list].count < limit
                else { continue }
                found[list].append(
                    DescribedRow(
                        row: KeyedRow(address: part.address(split, row: row), key: key),
                        description: RowDescription(part, table: split, row: row)))
            }
            return found.map { Smallest($0, limit: limit) }
        }.get().map(\.sorted)
    }

    private func groupedRows(
        _ name: String, _ variant: RowEquality, labels column: String?, maxLabels: Int,
        by key: @escaping (GroupedRows.Entry) -> UInt64
    ) -> Partitioned<GroupedRows> {
        guard !parts.job.isLocal else {
            return parts.map { part in GroupedRows(part.rowGroups(variant)) { column.map(part.paddedCodes) } }
        }
        let splitCount = splits.count
        return parts.map { part in
            Entries(part.entries(variant, labels: column.map(part.paddedCodes), maxLabels: maxLabels), splitCount)
        }.shuffled(
            name, divide: { entries, buckets in buckets.divide(entries.all, by: key).mapValues { Packed($0) } },
            merge: { Entries($0.flatMap(\.elements), splitCount) }
        ).map { $0.grouped }
    }
}

/// A row with what a report shows of it.
struct DescribedRow: Comparable, Codable {
    let row: KeyedRow
    let description: RowDescription

    static func == (a: DescribedRow, b: DescribedRow) -> Bool { a.row == b.row }
    static func < (a: DescribedRow, b: DescribedRow) -> Bool { a.row < b.row }
}

/// The entries of a part or a bucket. They are grouped once, for all summaries that a task computes.
private final class Entries {
    let all: [GroupedRows.Entry]
    private let splitCount: Int

    init(_ all: [GroupedRows.Entry], _ splitCount: Int) { (self.all, self.splitCount) = (all, splitCount) }

    private(set) lazy var grouped = GroupedRows(
        GroupedRows.Entry.order(all, splitCount: splitCount).map { $0.map { all[Int($0)] } })
}

extension GroupedRows.Entry {
    /// The indices of each split's entries, in the order of their ordinals.
    static func order(_ entries: [Self], splitCount: Int) -> [[Int32]] {
        var order = [[Int32]](repeating: [], count: splitCount)
        for index in RadixSort.sortedIndices(entries.map { UInt64($0.ordinal) }) {
            order[Int(entries[Int(index)].split)].append(index)
        }
        return order
    }
}

extension MeasuredData {
    /// Combines the rows of each split that are equal and have the same label.
    func entries(_ variant: RowEquality, labels: ValueCodes?, maxLabels: Int) -> [GroupedRows.Entry] {
        typealias Entry = GroupedRows.Entry
        let (groups, keys) = (rowGroups(variant), rowKeys(variant))
        let labelOfCode = labels.map(Entry.labels) ?? []
        let otherCode = Int32.max
        var entries: [Entry] = []
        for split in splits.indices where splits[split].rowCount > 0 {
            var entryOfPair: [UInt64: Int] = [:]
            var labelCounts = [Int32](repeating: 0, count: groups.groupCount)
            for (row, group) in groups.groupOfRow[split].enumerated() {
                var code = labels?.codes[split][row] ?? -1
                if groups.sizes[split][Int(group)] > 1 {
                    if code >= 0, entryOfPair[CodePair.pack(group, code)] == nil {
                        if labelCounts[Int(group)] < maxLabels {
                            labelCounts[Int(group)] += 1
                        } else {
                            code = otherCode
                        }
                    }
                    if let entry = entryOfPair[CodePair.pack(group, code)] {
                        entries[entry].count += 1
                        continue
                    }
                    entryOfPair[CodePair.pack(group, code)] = entries.count
                }
                let label = code < 0 ? Entry.noLabel : code == otherCode ? Entry.otherLabels : labelOfCode[Int(code)]
                entries.append(
                    Entry(
                        key: keys[split][row], label: label, ordinal: splits[split].ordinal(row), split: Int32(split),
                        count: 1))
            }
        }
        return entries
    }
}
