internal import CoreAlgorithms
package import TableIO

/// An open-addressing hash table that assigns a code to each distinct value.
package struct ValueIndex {
    /// The table and row where each code's value first occurs.
    package private(set) var locations: [ValueCodes.Location] = []
    /// Each slot is `free`, or holds a code in its upper half and the low 32 bits of the hash in its lower half.
    private var slots = [UInt64](repeating: free, count: 256)
    private static let free = UInt64.max

    /// Encodes numeric or boolean columns.
    package mutating func codes(of columns: [Column], words: [CellBitPatterns]) -> [[Int32]] {
        var known: [UInt64] = []
        return columns.indices.map { table in
            switch words[table] {
            case .int64(let values): codes(columns[table], table, &known) { UInt64(bitPattern: values[$0]) }
            case .float64(let values): codes(columns[table], table, &known) { CellBitPatterns.bitPattern(values[$0]) }
            case .bool(let values): codes(columns[table], table, &known) { values[$0] ? 1 : 0 }
            }
        }
    }

    /// - Parameter known: the bit pattern for each code.
    @inline(__always)
    private mutating func codes(
        _ column: Column, _ table: Int, _ known: inout [UInt64], word: (Int) -> UInt64
    ) -> [Int32] {
        var codes = [Int32](repeating: -1, count: column.count)
        for row in 0..<column.count where !column.isNull(row) {
            let word = word(row)
            let code = code(ByteHash.hash(word: word, seed: 0), table, row) { code, _ in known[code] == word }
            if code == known.count { known.append(word) }
            codes[row] = code
        }
        return codes
    }

    /// Encodes text columns.
    package mutating func codes(ofTexts columns: [Column]) -> [[Int32]] {
        let texts = columns.map { $0.asText() }
        // Two cells of one column are compared, so each column needs two views.
        return UTF8Column.withCells(texts + texts) { cells in
            let earlier = Array(cells[texts.count...])
            var known: [CellEnds] = []
            return columns.indices.map { table in
                var codes = [Int32](repeating: -1, count: columns[table].count)
                for row in codes.indices where !columns[table].isNull(row) {
                    let cell = cells[table][row]
                    let ends = CellEnds(cell)
                    let code = code(ByteHash.hash(cell, seed: 0), table, row) { code, location in
                        known[code] == ends
                            && (ends.isWhole
                                || earlier[Int(location.table)][scattered: Int(location.row)].hasBytes(of: cell))
                    }
                    if code == known.count { known.append(ends) }
                    codes[row] = code
                }
                return codes
            }
        }
    }

    /// Looks up a value's code, assigning a new one if needed.
    ///
    /// - Parameter isEqual: compares the value with an existing entry, given its code and first occurrence.
    @inline(__always)
    private mutating func code(
        _ hash: UInt64, _ table: Int, _ row: Int, isEqual: (Int, ValueCodes.Location) -> Bool
    ) -> Int32 {
        let mask = slots.count - 1
        let shortHash = UInt32(truncatingIfNeeded: hash)
        var slot = Int(shortHash) & mask
        while slots[slot] != Self.free {
            let code = Int(slots[slot] >> 32)
            if UInt32(truncatingIfNeeded: slots[slot]) == shortHash, isEqual(code, locations[code]) {
                return Int32(code)
            }
            slot = (slot + 1) & mask
        }
        let code = Int32(locations.count)
        slots[slot] = UInt64(code) << 32 | UInt64(shortHash)
        locations.append(ValueCodes.Location(table: Int32(table), row: Int32(row)))
        if locations.count * 2 > slots.count { grow() }
        return code
    }

    private mutating func grow() {
        let mask = slots.count * 4 - 1
        var grown = [UInt64](repeating: Self.free, count: mask + 1)
        for entry in slots where entry != Self.free {
            var slot = Int(UInt32(truncatingIfNeeded: entry)) & mask
            while grown[slot] != Self.free { slot = (slot + 1) & mask }
            grown[slot] = entry
        }
        slots = grown
    }
}

/// A cell's length and its first and last eight bytes. This settles most comparisons without loading the other cell.
private struct CellEnds: Equatable {
    private let first: UInt64
    private let last: UInt64
    private let count: Int

    /// Whether the ends cover the entire cell.
    var isWhole: Bool { count <= 16 }

    @inline(__always)
    init(_ cell: UnsafeRawBufferPointer) {
        count = cell.count
        if count >= 8 {
            first = cell.loadUnaligned(as: UInt64.self)
            last = cell.loadUnaligned(fromByteOffset: count - 8, as: UInt64.self)
        } else if count >= 4 {
            first = UInt64(cell.loadUnaligned(as: UInt32.self))
            last = UInt64(cell.loadUnaligned(fromByteOffset: count - 4, as: UInt32.self))
        } else {
            first = cell.reduce(0) { $0 << 8 | UInt64($1) }
            last = 0
        }
    }
}
