/// Counts a few hundred distinct words, several times as fast as a dictionary.
struct CountTable {
    /// Callers stop or coarsen their keys beyond this many.
    static let maxCount = 256
    private static let slotBits: UInt64 = 11

    private var slots = [(key: UInt64, count: Int)](repeating: (0, 0), count: 1 << slotBits)
    private var count = 0

    var isOverfull: Bool { count > Self.maxCount }

    /// Counts the key of each row that has one, until the table is overfull.
    ///
    /// - Returns: The rows that are left.
    @inline(__always) @discardableResult
    mutating func add(
        _ rows: Range<Int>, times: Int = 1, key: (_ row: Int) -> UInt64?, onNew: (_ row: Int) -> Void = { _ in }
    ) -> Range<Int> {
        slots.withUnsafeMutableBufferPointer { slots in
            for row in rows {
                guard let key = key(row) else { continue }
                var slot = Int((key &* 0x9E37_79B9_7F4A_7C15) >> (64 - Self.slotBits))
                while slots[slot].key != key, slots[slot].count > 0 { slot = (slot &+ 1) & (slots.count &- 1) }
                slots[slot].count &+= times
                guard slots[slot].count == times else { continue }
                slots[slot].key = key
                count += 1
                onNew(row)
                if count > Self.maxCount { return row + 1..<rows.upperBound }
            }
            return rows.upperBound..<rows.upperBound
        }
    }

    /// Drops the last bit of every key.
    mutating func coarsen() {
        let finer = exchange(&self, with: CountTable())
        for (key, count) in finer.slots where count > 0 { add(0..<1, times: count) { _ in key >> 1 } }
    }

    var entries: [UInt64: Int] {
        Dictionary(uniqueKeysWithValues: slots.filter { $0.count > 0 }.map { ($0.key, $0.count) })
    }
}
