internal import CoreAlgorithms
internal import Glibc

/// The keys of a table row, of which a twin shares at least one.
///
/// The columns form `maxDifferences + 2` disjoint blocks. A twin then agrees with the row in two whole blocks, so each
/// pair of blocks makes a key. Numbers enter a key by their step on a grid of ranks. An indexed row that lies near a
/// border of the grid is filed on both sides of it.
struct RowKeys: Codable, Sendable {
    private static let gridStep = 32
    /// A block with this many bits of collision entropy needs no more columns.
    private static let maxBlockBits = 13.0
    /// Each continuous column of a key multiplies an indexed row's entries by 1.25 on average.
    private static let maxNumbersPerBlock = 4
    private static let maxColumnsPerBlock = 64

    /// How a column's cells enter a key.
    enum Scale: Codable {
        case categories
        /// Numbers whose distinct ranks all lie beyond each other's tolerance, such as flags. These need no grid.
        case discrete
        case continuous
    }

    private(set) var maxDifferences = 0
    /// The number of keys under which an average row is indexed.
    private(set) var meanCount = 1
    private var blocks: [[Int]] = []
    private var scales: [Scale] = []

    init() {}

    init(learningFrom sample: EncodedRows, scales: [Scale]) {
        self.scales = scales
        maxDifferences = [4, 8, 16].count { scales.count >= $0 }
        blocks = Array(repeating: [], count: maxDifferences + 2)
        let bits = scales.indices.map { column in
            collisionEntropy(of: sample.starts.dropLast().map { gridValue(sample.codes[$0 + column], column: column) })
        }
        var blockBits = blocks.map { _ in 0.0 }
        // The most telling columns come first, and each goes to the weakest block that has room.
        for column in bits.indices.sorted(by: { (bits[$1], $0) < (bits[$0], $1) }) {
            let open = blocks.indices.filter { block in
                let numberCount = (blocks[block] + [column]).count { scales[$0] == .continuous }
                return blockBits[block] < Self.maxBlockBits && numberCount <= Self.maxNumbersPerBlock
                    && blocks[block].count < Self.maxColumnsPerBlock
            }
            guard let weakest = open.min(by: { blockBits[$0] < blockBits[$1] }) else { continue }
            blocks[weakest].append(column)
            blockBits[weakest] += bits[column]
        }
        let rows = Array(0..<sample.count)
        meanCount = max(1, entries(of: rows, in: sample).count / max(1, rows.count))
    }

    /// Drops blocks until twins may differ in at most so many cells, which makes far fewer keys.
    mutating func limitDifferences(to limit: Int) {
        guard limit < maxDifferences else { return }
        let earlierCount = countPerRow
        (maxDifferences, blocks) = (limit, Array(blocks.prefix(limit + 2)))
        meanCount = max(1, meanCount * countPerRow / earlierCount)
    }

    var countPerRow: Int { blocks.count * (blocks.count - 1) / 2 }

    @inline(__always)
    private func gridValue(_ code: UInt32, column: Int, shift: Int = 0) -> UInt64 {
        switch scales[column] {
        case .categories: UInt64(code)
        case .discrete: UInt64(code & 0xFF)
        case .continuous: UInt64(min(max(Int(code & 0xFF) + shift, 0), 255) / Self.gridStep)
        }
    }

    @inline(__always)
    private static func key(_ first: UInt64, _ second: UInt64) -> UInt32 {
        UInt32(truncatingIfNeeded: ByteHash.hash(word: first, seed: second))
    }

    /// Returns the `countPerRow` keys of each streamed row.
    func keys(of rows: EncodedRows) -> [UInt32] {
        let hashes = blocks.enumerated().map { number, block in
            var hashes = [UInt64](repeating: UInt64(number), count: rows.count)
            for column in block {
                for row in hashes.indices {
                    let value = gridValue(rows.codes[row * scales.count + column], column: column)
                    hashes[row] = ByteHash.hash(word: value, seed: hashes[row])
                }
            }
            return hashes
        }
        let count = countPerRow
        return [UInt32](count: rows.count * count) { keys in
            var place = 0
            for (first, firstHashes) in hashes.enumerated() {
                for secondHashes in hashes[(first + 1)...] {
                    for row in 0..<rows.count {
                        keys[row * count + place] = Self.key(firstHashes[row], secondHashes[row])
                    }
                    place += 1
                }
            }
        }
    }

    /// Returns the unsorted entries under which rows are indexed.
    func entries(of rows: [Int], in queries: EncodedRows) -> [UInt64] {
        var entries: [UInt64] = []
        entries.reserveLargeCapacity(rows.count * (meanCount + 2))
        let maxVariants = 1 << Self.maxNumbersPerBlock
        // The hashes of each block's variants, and their number.
        var hashes = [UInt64](repeating: 0, count: blocks.count * maxVariants)
        var counts = blocks.map { _ in 0 }
        for row in rows {
            for (number, block) in blocks.enumerated() {
                let start = number * maxVariants
                var count = 1
                hashes[start] = UInt64(number)
                for column in block {
                    let code = queries.codes[row * scales.count + column]
                    let low = gridValue(code, column: column, shift: -Int(CellEncoder.tolerance))
                    let high = gridValue(code, column: column, shift: Int(CellEncoder.tolerance))
                    for variant in start..<start + count {
                        if high != low { hashes[variant + count] = ByteHash.hash(word: high, seed: hashes[variant]) }
                        hashes[variant] = ByteHash.hash(word: low, seed: hashes[variant])
                    }
                    if high != low { count *= 2 }
                }
                counts[number] = count
            }
            for first in blocks.indices {
                for second in first + 1..<blocks.count {
                    for a in first * maxVariants..<first * maxVariants + counts[first] {
                        for b in second * maxVariants..<second * maxVariants + counts[second] {
                            entries.append(UInt64(key: Self.key(hashes[a], hashes[b]), row: row))
                        }
                    }
                }
            }
        }
        return entries
    }
}

/// Returns minus the binary logarithm of the probability that two of the values, drawn at random, are equal.
func collisionEntropy(of values: [UInt64]) -> Double {
    var numbers = KeyNumbers()
    var counts: [Double] = []
    for value in values {
        let number = numbers.insert(value)
        if number == counts.count { counts.append(0) }
        counts[number] += 1
    }
    return -log2(counts.reduce(0) { $0 + $1 * $1 } / Double(values.count * values.count))
}
