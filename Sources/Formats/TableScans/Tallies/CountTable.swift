/// Counts a few hundred distinct words, several times as fast as a dictionary.
struct CountTable {
    /// Callers stop or coarsen their keys beyond this many.
    static let maxCount = 256
    private static let slotBits: UInt64 = 10

    private var keys = [UInt64](repeating: 0, count: 1 << slotBits)
    private var counts = [Int](repeating: 0, count: 1 << slotBits)
    private(set) var count = 0

    var isOverfull: Bool { count > Self.maxCount }

    /// - Returns: Whether the key is new.
    @inline(__always) @discardableResult
    mutating func add(_ key: UInt64, times: Int = 1) -> Bool {
        var slot = Int((key &* 0x9E37_79B9_7F4A_7C15) >> (64 - Self.slotBits))
        while counts[slot] > 0, keys[slot] != key { slot = (slot + 1) & (keys.count - 1) }
        let isNew = counts[slot] == 0
        if isNew { (keys[slot], count) = (key, count + 1) }
        counts[slot] += times
        return isNew
    }

    var entries: [UInt64: Int] { Dictionary(uniqueKeysWithValues: zip(keys, counts).filter { $1 > 0 }) }
}
