/// A set of hash codes that is emptied in constant time, for a loop over many rows.
struct CodeSet: ~Copyable {
    /// A slot holds a code in its low half, and counts only if its high half is the current `generation`.
    private var slots = UnsafeMutableBufferPointer<UInt64>.allocate(capacity: 0)
    private var generation: UInt64 = 0
    private var mask = 0

    deinit { slots.deallocate() }

    /// Empties the set, and makes room for so many codes.
    @inline(__always)
    mutating func reset(capacity: Int) {
        generation &+= 1 << 32
        // Most slots stay free, so that the processor can predict that a probe ends at once.
        mask = (8 << (Int.bitWidth - max(capacity, 63).leadingZeroBitCount)) - 1
        guard mask >= slots.count || generation == 0 else { return }
        slots.deallocate()
        slots = .allocate(capacity: mask + 1)
        slots.initialize(repeating: 0)
        generation = 1 << 32
    }

    /// Adds a code, and returns whether it is new.
    @inline(__always) @discardableResult
    func insert(_ code: UInt32) -> Bool {
        let slot = slot(of: code)
        defer { slot.pointee = generation | UInt64(code) }
        return slot.pointee < generation
    }

    @inline(__always)
    func contains(_ code: UInt32) -> Bool { slot(of: code).pointee >= generation }

    @inline(__always)
    private func slot(of code: UInt32) -> UnsafeMutablePointer<UInt64> {
        let slots = slots.baseAddress.unsafelyUnwrapped
        var index = Int(code) & mask
        while slots[index] >= generation, UInt32(truncatingIfNeeded: slots[index]) != code {
            index = (index &+ 1) & mask
        }
        return slots + index
    }
}
