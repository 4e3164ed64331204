internal import DatasetReader
internal import MapReduce

/// The groups of equal rows within one split.
struct DuplicateGroups: Mergeable {
    /// Ordered by descending size, and then by the first row in any split.
    struct Group: Comparable, Codable {
        let size: Int
        let first: KeyedRow

        static func < (a: Group, b: Group) -> Bool { (b.size, a.first) < (a.size, b.first) }
    }

    private(set) var groups = 0
    /// The number of rows in all groups.
    private(set) var rows = 0
    /// The number of groups with more than one label.
    private(set) var conflicting = 0
    private(set) var largest: Smallest<Group>

    /// - Parameter labels: The labels to compare, if any. It is not evaluated if there are no duplicates.
    init(_ grouped: GroupedRows, split: Int, labels: @autoclosure () -> ValueCodes?, limit: Int) {
        func size(_ group: Int) -> Int { grouped.size(of: group, in: split) }
        let repeated = (0..<grouped.count).filter { size($0) > 1 }
        groups = repeated.count
        rows = repeated.reduce(0) { $0 + size($1) }
        let chosen = Array(repeated.sorted { (size($1), $0) < (size($0), $1) }.prefix(limit))
        var firsts: [Int: KeyedRow] = [:]
        for earlier in 0...split {
            firsts.merge(grouped.firstRows(of: chosen, in: earlier)) { first, _ in first }
        }
        largest = Smallest(chosen.map { Group(size: size($0), first: firsts[$0]!) }, limit: limit)
        guard groups > 0, let labels = labels()?.codes[split] else { return }
        var firstLabels = [Int32](repeating: -1, count: grouped.count)
        var isConflicting = [Bool](repeating: false, count: grouped.count)
        for (group, label) in zip(grouped.groups.groupOfRow[split], labels) where label >= 0 {
            if firstLabels[Int(group)] < 0 { firstLabels[Int(group)] = label }
            if firstLabels[Int(group)] != label { isConflicting[Int(group)] = true }
        }
        conflicting = isConflicting.count { $0 }
    }

    mutating func merge(_ other: DuplicateGroups) {
        groups += other.groups
        rows += other.rows
        conflicting += other.conflicting
        largest.merge(other.largest)
    }
}

extension PartitionedData {
    /// The duplicates within each split. Labels are compared if every split has them.
    func duplicateGroups(_ variant: RowEquality) -> Deferred<[DuplicateGroups]> {
        let comparesLabels = labelColumn.map(hasColumn) ?? false
        return groupedRows(variant).reduce("duplicate_groups.\(variant)") { [settings] rows in
            lazy var labels = comparesLabels ? rows.labels() : nil
            return (0..<rows.splitCount).map { split in
                DuplicateGroups(rows, split: split, labels: labels, limit: settings.exampleLimit)
            }
        }
    }
}
