internal import CByteScans

/// Numbers 64-bit keys in the order in which they first come, so that their values can be kept in arrays.
///
/// It is an open-addressing table. A `Dictionary` would spend most of its time on SipHash.
package struct KeyNumbers: Codable, Sendable {
    /// The key of each number.
    package private(set) var keys: [UInt64] = []
    private var slots: [Int32] = []

    package init(capacity: Int = 8) {
        keys.reserveCapacity(capacity)
        resize(for: capacity)
    }

    package init(_ keys: [UInt64]) {
        self.init(capacity: keys.count)
        for key in keys { insert(key) }
    }

    package var count: Int { keys.count }

    /// Returns the number of a key. A new one gets the next number.
    @discardableResult
    package mutating func insert(_ key: UInt64) -> Int {
        if 2 * keys.count >= slots.count { resize(for: 2 * keys.count) }
        let slot = slot(of: key)
        if slots[slot] < 0 {
            slots[slot] = Int32(keys.count)
            keys.append(key)
        }
        return Int(slots[slot])
    }

    /// Starts loading the slots of keys that will soon be looked up.
    package func prefetch(_ keys: ArraySlice<UInt64>) {
        slots.withUnsafeBufferPointer { slots in
            for key in keys { prefetch_cache_line(slots.baseAddress! + firstSlot(of: key)) }
        }
    }

    package subscript(key: UInt64) -> Int? {
        let number = slots[slot(of: key)]
        return number < 0 ? nil : Int(number)
    }

    private mutating func resize(for capacity: Int) {
        slots = Array(repeating: -1, count: 2 << (Int.bitWidth - max(capacity - 1, 7).leadingZeroBitCount))
        for number in keys.indices { slots[slot(of: keys[number])] = Int32(number) }
    }

    @inline(__always)
    private func firstSlot(of key: UInt64) -> Int {
        Int(truncatingIfNeeded: ByteHash.hash(word: key, seed: 0)) & (slots.count - 1)
    }

    @inline(__always)
    private func slot(of key: UInt64) -> Int {
        var slot = firstSlot(of: key)
        while slots[slot] >= 0, keys[Int(slots[slot])] != key { slot = (slot + 1) & (slots.count - 1) }
        return slot
    }
}
