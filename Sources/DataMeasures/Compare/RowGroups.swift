internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// Groups equal rows across all splits.
struct RowGroups: Sendable {
    /// A row is compared with at most this many others instead of being hashed.
    private static let maxComparisons = 32

    /// The group of each row, by split. Groups are numbered in order of first appearance.
    let groupOfRow: [[Int32]]
    /// The number of rows in each group, by split.
    let sizes: [[Int32]]

    var groupCount: Int { sizes.first?.count ?? 0 }

    /// The first row of each group.
    var firstRows: [(split: Int32, row: Int32)] {
        var locations: [(split: Int32, row: Int32)] = []
        locations.reserveCapacity(groupCount)
        for (split, groups) in groupOfRow.enumerated() {
            for (row, group) in groups.enumerated() where Int(group) == locations.count {
                locations.append((Int32(split), Int32(row)))
            }
        }
        return locations
    }

    /// - Parameters:
    ///   - columns: The unified columns of each split, in the same order for every split.
    ///   - coarser: Groups that do not separate equal rows. If they are small, their numbers serve as hashes.
    /// - Complexity: Expected O(*n*) in the size of the data.
    init(_ columns: [[ComparedColumn]], rowCounts: [Int], within coarser: RowGroups? = nil, threads: Int) {
        let hashes =
            if let coarser, coarser.sizes.reduce(0, { $0 + ($1.max() ?? 0) }) <= Self.maxComparisons {
                coarser.groupOfRow.map { $0.map { ByteHash.hash(word: UInt64($0), seed: 0) } }
            } else {
                zip(columns, rowCounts).map {
                    ComparedColumn.hashes(of: $0, rowCount: $1, seeds: [0], threads: threads)
                }
            }
        // Most rows are unique, and need no place in the table.
        let repeated = (hashes.count == 1 ? hashes[0] : hashes.flatMap { $0 }).possiblyRepeatedIndices
        var nextRepeated = 0
        var rowsBefore = 0
        var capacity = 16
        while capacity < repeated.count * 2 { capacity *= 2 }
        let mask = capacity - 1
        // An open-addressing hash table of group numbers, with -1 for an empty slot.
        var slots = [Int32](repeating: -1, count: capacity)
        var firstRows: [(split: Int32, row: Int32)] = []
        firstRows.reserveLargeCapacity(rowCounts.reduce(0, +))
        var groups = rowCounts.map { [Int32](repeating: 0, count: $0) }
        for split in columns.indices {
            let mayBeEmpty = columns[split].count > 1 && columns[split].allSatisfy { $0.validity.contains(false) }
            defer { rowsBefore += rowCounts[split] }
            for row in 0..<rowCounts[split] {
                let mayRepeat = nextRepeated < repeated.count && Int(repeated[nextRepeated]) == rowsBefore + row
                if mayRepeat { nextRepeated += 1 }
                // Spreadsheets often end with blank rows, which do not count as duplicates.
                if !mayRepeat || mayBeEmpty && columns[split].allSatisfy({ !$0.validity[row] }) {
                    groups[split][row] = Int32(firstRows.count)
                    firstRows.append((Int32(split), Int32(row)))
                    continue
                }
                let hash = hashes[split][row]
                var slot = Int(truncatingIfNeeded: hash) & mask
                while true {
                    let group = slots[slot]
                    if group < 0 {
                        slots[slot] = Int32(firstRows.count)
                        groups[split][row] = Int32(firstRows.count)
                        firstRows.append((Int32(split), Int32(row)))
                        break
                    }
                    let first = firstRows[Int(group)]
                    if hashes[Int(first.split)][Int(first.row)] == hash,
                        Self.equal(columns[split], row, columns[Int(first.split)], Int(first.row))
                    {
                        groups[split][row] = group
                        break
                    }
                    slot = (slot + 1) & mask
                }
            }
        }
        groupOfRow = groups
        sizes = groups.map { rows in
            var sizes = [Int32](repeating: 0, count: firstRows.count)
            for group in rows { sizes[Int(group)] += 1 }
            return sizes
        }
    }

    private static func equal(_ a: [ComparedColumn], _ row: Int, _ b: [ComparedColumn], _ other: Int) -> Bool {
        for index in a.indices where !a[index].equals(row, in: b[index], other) { return false }
        return true
    }
}
