internal import CByteScans

/// Passes every hash that was added more than once, and about one in eight of the others.
///
/// Where most hashes are unique, this small table of bits leaves far fewer to sort or to number.
@usableFromInline
package struct RepeatFilter: Sendable {
    @usableFromInline var seen: [(once: UInt8, twice: UInt8)]

    /// - Parameter count: The number of hashes that will be added.
    @inlinable
    package init(count: Int) { seen = .tabulating(count) { _ in (0, 0) } }

    /// Adds the hash of each index.
    @inlinable @inline(__always)
    package init(count: Int, _ hash: (Int) -> UInt32) {
        seen = Array(count: count) { seen in
            seen.initialize(repeating: (0, 0))
            for element in 0..<count { Self.add(hash(element), to: seen) }
        }
    }

    /// Adds the low halves.
    package mutating func add(_ hashes: ArraySlice<UInt64>) {
        seen.withUnsafeMutableBufferPointer { seen in
            for hash in hashes {
                prefetch_cache_line(
                    seen.baseAddress! + Self.place(UInt32(truncatingIfNeeded: hash), among: seen.count).index)
            }
            for hash in hashes { Self.add(UInt32(truncatingIfNeeded: hash), to: seen) }
        }
    }

    @inlinable @inline(__always)
    static func add(_ hash: UInt32, to seen: UnsafeMutableBufferPointer<(once: UInt8, twice: UInt8)>) {
        let (index, bit) = place(hash, among: seen.count)
        seen[index] = (seen[index].once | bit, seen[index].twice | seen[index].once & bit)
    }

    @inlinable
    package func mayRepeat(_ hash: UInt32) -> Bool {
        let (index, bit) = Self.place(hash, among: seen.count)
        return seen[index].twice & bit != 0
    }

    @inlinable
    static func place(_ hash: UInt32, among count: Int) -> (index: Int, bit: UInt8) {
        (Int((UInt64(hash) &* UInt64(truncatingIfNeeded: count)) >> 32), 1 &<< UInt8(hash & 7))
    }
}

extension Array {
    /// The elements whose hash passes a `RepeatFilter` of all of them.
    @inlinable
    package func possiblyRepeated(by hash: (Element) -> UInt32) -> [Element] {
        let repeats = RepeatFilter(count: count) { hash(self[$0]) }
        return filter { repeats.mayRepeat(hash($0)) }
    }
}

extension [UInt64] {
    package var possiblyRepeatedIndices: [Int32] { withUnsafeBufferPointer(\.possiblyRepeatedIndices) }
}

extension UnsafeBufferPointer<UInt64> {
    /// The indices of the hashes that occur more than once, and of about one in seventy of the others, in ascending order.
    package var possiblyRepeatedIndices: [Int32] {
        let repeats = RepeatFilter(count: count) { UInt32(self[$0] >> 32) }
        let passed = [Int32](unsafeUninitializedCapacity: count) { passed, length in
            var next = 0
            for index in indices {
                passed[next] = Int32(truncatingIfNeeded: index)
                next &+= repeats.mayRepeat(UInt32(self[index] >> 32)) ? 1 : 0
            }
            length = next
        }
        return passed.possiblyRepeated { UInt32(truncatingIfNeeded: self[Int($0)]) }
    }
}
