internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The most frequent labels of one group in one split.
struct GroupLabels {
    fileprivate static let maxGroups = 20
    fileprivate static let maxLabels = 20

    let column: String
    let split: Int
    let size: FrequentValue
    let labels: [FrequentValue]
}

/// A group with its exact bytes, since different bytes can read as the same text.
private struct Group: Comparable, Codable {
    let size: FrequentValue
    let bytes: [UInt8]

    static func < (a: Group, b: Group) -> Bool {
        a.size != b.size ? a.size < b.size : a.bytes.lexicographicallyPrecedes(b.bytes)
    }
}

extension PartitionedData {
    /// Counts the labels of each split's largest groups.
    func labelsOfLargestGroups(_ column: String, label: String) throws -> [GroupLabels] {
        let largest = try valueCounts(column).reduce("stats.labels.groups.\(column)") { values in
            values.counts.map { counts in
                let groups = values.mostFrequent(counts, limit: GroupLabels.maxGroups).map { code in
                    Group(
                        size: FrequentValue(value: values.value(code), rows: counts[Int(code)]),
                        bytes: values.withValue(code) { Array($0) })
                }
                return Smallest(groups, limit: GroupLabels.maxGroups)
            }
        }.get().map(\.sorted)
        return try splits.indices.mapTogether { split in
            let list = ValueList(largest[split].map(\.bytes))
            let labels = hasLabels(split) && list.count > 0 ? try topLabels(label, by: column, list, split: split) : nil
            return largest[split].map { group in
                GroupLabels(
                    column: column, split: split, size: group.size,
                    labels: labels?[list.values.firstIndex(of: group.bytes)!].sorted ?? [])
            }
        }.flatMap { $0 }
    }

    /// The most frequent labels of each of `groups`.
    private func topLabels(
        _ label: String, by column: String, _ groups: ValueList, split: Int
    ) throws -> [Smallest<FrequentValue>] {
        let name = "stats.labels.by_group.\(split).\(column)"
        let counts = parts.map { part -> ValueCounts in
            var rows = [[Int]](repeating: [], count: groups.count)
            for (row, group) in groups.indices(of: part.valueCodes(column).only(split))[0].enumerated() where group >= 0
            {
                rows[Int(group)].append(row)
            }
            let labels = part.columns(named: label)[(0..<split).count(where: part.hasLabels)]
            return ValueCounts(ValueCodes(rows.map { labels.rows($0) }))
        }
        return try counts.shuffledByValue(name, tables: groups.count).reduce("\(name).top") { values in
            values.counts.map { values.top($0, limit: GroupLabels.maxLabels) }
        }.get()
    }
}
