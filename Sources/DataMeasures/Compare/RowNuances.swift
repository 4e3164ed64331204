internal import CoreAlgorithms
internal import DatasetReader
internal import Glibc
internal import MapReduce
internal import TableIO

// A row's nuance is what comparisons ignore although a model sees it: a stock system prompt, and indentation. Rows that
// differ only in that are different examples within a split, but still copies across splits.

extension MeasuredData {
    /// A hash of each row's nuance, by split.
    func nuances() -> [[UInt64]] {
        if cachedNuances == nil { cachedNuances = findNuances() }
        return cachedNuances!
    }

    private func findNuances() -> [[UInt64]] {
        let instructions = schema.instructions.map(\.column).filter(hasColumn)
        let prompts = instructions.isEmpty ? nil : rowKeys(by: instructions, normalised: true)
        return splits.enumerated().map { index, split in
            var hashes = prompts?[index].map(\.low) ?? Array(repeating: 0, count: split.rowCount)
            for name in textColumns { Self.addIndentation(of: split.table[name]!, to: &hashes) }
            return hashes
        }
    }

    /// Folds the indentation of each cell into its row's hash. A cell without indentation changes nothing.
    static func addIndentation(of column: Column, to hashes: inout [UInt64]) {
        column.asText().withCells { cells in
            for row in hashes.indices { addIndentation(of: cells[row], to: &hashes[row]) }
        }
    }

    /// A single space is taken for a slip, and so is white space before the first line.
    private static func addIndentation(of text: UnsafeRawBufferPointer, to hash: inout UInt64) {
        var position = 0
        var line: UInt64 = 0
        while position < text.count, let end = memchr(text.baseAddress! + position, 0x0A, text.count - position) {
            position = UnsafeRawPointer(end) - text.baseAddress! + 1
            var width: UInt64 = 0
            while position < text.count, text[position] == 0x20 || text[position] == 0x09 {
                width += text[position] == 0x09 ? 4 : 1
                position += 1
            }
            guard position < text.count, text[position] > 0x20 else { continue }
            line += 1
            if width > 1 { hash = ByteHash.hash(word: line << 32 | width, seed: hash) }
        }
    }
}

extension PartitionedData {
    /// Whether any two rows differ in their nuances.
    func hasNuances() throws -> Bool {
        guard !textColumns.isEmpty else { return false }
        return try parts.reduce("nuances") { part -> Set<UInt64> in
            let all = part.nuances().joined()
            return Set([all.min(), all.max()].compactMap(\.self))
        }.get().count > 1
    }

    /// For each split, the groups of equal rows that have the same nuance too, and the rows in those groups.
    func duplicatesWithSameNuance(_ variant: RowEquality) throws -> [(groups: Int, rows: Int)] {
        struct Group: BitwiseCopyable {
            let split: Int
            var rows: Int
        }
        let isWhole = try parts.whole != nil
        let groups = parts.map { part -> KeyTable<Group> in
            var groups = KeyTable<Group>()
            let nuances = part.nuances()
            func add(_ key: RowKey, split: Int, row: Int) {
                groups.add(Group(split: split, rows: 1), for: key.adding(nuances[split][row]).tagged(split)) {
                    $0.rows += $1.rows
                }
            }
            // On one machine, equal rows are known already, which saves reading all texts again.
            guard isWhole else {
                for (split, keys) in part.rowKeys(variant).enumerated() {
                    for (row, key) in keys.enumerated() { add(key, split: split, row: row) }
                }
                return groups
            }
            let equal = part.rowGroups(variant)
            for (split, groupOfRow) in equal.groupOfRow.enumerated() {
                for (row, group) in groupOfRow.enumerated() where equal.sizes[split][Int(group)] > 1 {
                    add(RowKey(group: group), split: split, row: row)
                }
            }
            return groups
        }.shuffledByKey("nuances.\(variant)") { (group: inout Group, other: Group) in group.rows += other.rows }
        return try groups.reduce("nuances.\(variant).counts") { [indices = splits.indices] groups -> [[Int]] in
            indices.map { split in
                let sizes = groups.values.filter { $0.split == split && $0.rows > 1 }.map(\.rows)
                return [sizes.count, sizes.reduce(0, +)]
            }
        }.get().map { ($0[0], $0[1]) }
    }
}
