internal import CByteScans
internal import CoreAlgorithms
internal import TableIO

/// An open-addressing hash table that assigns a code to each distinct value.
///
/// Each value has a key of 64 bits. That of a number or a short text is the value itself, and that of a longer text a hash.
struct ValueIndex {
    private static let free = UInt64.max
    /// The slots of this many rows are fetched from memory together.
    private static let batchLength = 256
    private static let longTextMark: UInt64 = 0xFF << 56

    /// The table and row where each code's value first occurs.
    private(set) var locations: [ValueCodes.Location] = []
    private var keys: [UInt64] = []
    /// Each slot is `free`, or holds a code in its upper half and the low 32 bits of the hash in its lower half.
    private var slots: [UInt64] = []

    /// Encodes numeric or boolean columns.
    mutating func codes(of columns: [Column], words: [CellBitPatterns]) -> [[Int32]] {
        columns.indices.map { table in
            codes(columns[table], table) { rows in
                let start = rows.lowerBound
                return switch words[table] {
                case .int64(let values): .tabulating(rows.count) { UInt64(bitPattern: values[start + $0]) }
                case .float64(let values): .tabulating(rows.count) { CellBitPatterns.bitPattern(values[start + $0]) }
                case .bool(let values): .tabulating(rows.count) { values[start + $0] ? 1 : 0 }
                }
            }
        }
    }

    /// Encodes text columns.
    mutating func codes(ofTexts columns: [Column]) -> [[Int32]] {
        let texts = columns.map { $0.asText() }
        // Two cells of one column are compared, so each column needs two views.
        return UTF8Column.withCells(texts + texts) { views in
            columns.indices.map { table in
                let cells = views[table]
                return codes(columns[table], table) { rows in
                    Self.keys(of: cells, in: rows)
                } isEqual: { key, row, first in
                    key < Self.longTextMark
                        || views[texts.count + Int(first.table)][scattered: Int(first.row)].hasBytes(of: cells[row])
                }
            }
        }
    }

    private static func keys(of cells: CellBytes, in rows: Range<Int>) -> [UInt64] {
        Array(count: rows.count) { keys in
            let firstLongRow = cells.readShortKeys(rows) { row, key in
                keys[row &- rows.lowerBound] = key
                return true
            }
            for row in firstLongRow..<rows.upperBound {
                keys[row &- rows.lowerBound] = cells.shortKey(row) ?? key(ofLongText: cells[row])
            }
        }
    }

    @inline(__always)
    private static func key(ofLongText cell: UnsafeRawBufferPointer) -> UInt64 {
        // Eight bytes are their own key too, unless the last could be taken for a length or the mark.
        let isExact = cell.count == 8 && (8..<0xFF).contains(cell[7])
        return isExact ? ByteChunk(cell, at: 0).bits : ByteHash.hash(cell, seed: 0) | longTextMark
    }

    /// - Parameters:
    ///   - keysOfRows: Returns the keys of a batch of rows.
    ///   - isEqual: Whether a row has the value of an earlier one with the same key.
    @inline(__always)
    private mutating func codes(
        _ column: Column, _ table: Int, keysOfRows: (Range<Int>) -> [UInt64],
        isEqual: (_ key: UInt64, _ row: Int, ValueCodes.Location) -> Bool = { _, _, _ in true }
    ) -> [Int32] {
        WorkCounter.encodedCells.add(column.count)
        return Array(count: column.count) { codes in
            for start in stride(from: 0, to: codes.count, by: Self.batchLength) {
                let batch = keysOfRows(start..<min(start + Self.batchLength, codes.count))
                makeRoom(for: batch.count, after: start, of: codes.count)
                slots.withUnsafeMutableBufferPointer { slots in
                    let mask = slots.count - 1
                    if slots.count > 1 << 14 {
                        for key in batch { prefetch_cache_line(slots.baseAddress! + (Int(Self.hash(key)) & mask)) }
                    }
                    for index in batch.indices {
                        let row = start &+ index
                        let key = batch[index]
                        codes[row] = -1
                        guard !column.isNull(row) else { continue }
                        let hash = Self.hash(key)
                        var slot = Int(hash) & mask
                        while case let entry = slots[slot], entry != Self.free {
                            let code = Int(entry >> 32)
                            if UInt32(truncatingIfNeeded: entry) == hash, keys[code] == key,
                                isEqual(key, row, locations[code])
                            {
                                break
                            }
                            slot = (slot &+ 1) & mask
                        }
                        if slots[slot] == Self.free {
                            slots[slot] = UInt64(keys.count) << 32 | UInt64(hash)
                            keys.append(key)
                            locations.append(ValueCodes.Location(table: Int32(table), row: Int32(row)))
                        }
                        codes[row] = Int32(truncatingIfNeeded: slots[slot] >> 32)
                    }
                }
            }
        }
    }

    @inline(__always)
    private static func hash(_ key: UInt64) -> UInt32 { UInt32(truncatingIfNeeded: ByteHash.hash(word: key, seed: 0)) }

    /// Keeps the table at most half full. If nearly all of many rows were distinct, it makes room for the rest at once.
    private mutating func makeRoom(for more: Int, after rows: Int, of total: Int) {
        guard 2 * (keys.count + more) > slots.count else { return }
        let seemsUnique = rows > total / 64 && keys.count > rows - rows / 100
        let expected = keys.count + (seemsUnique ? total - rows : keys.count + more)
        keys.reserveLargeCapacity(expected)
        locations.reserveLargeCapacity(expected)
        slots = Array(count: 2 << (Int.bitWidth - expected.leadingZeroBitCount)) { [slots] grown in
            grown.initialize(repeating: Self.free)
            for entry in slots where entry != Self.free {
                var slot = Int(UInt32(truncatingIfNeeded: entry)) & (grown.count - 1)
                while grown[slot] != Self.free { slot = (slot + 1) & (grown.count - 1) }
                grown[slot] = entry
            }
        }
    }
}
