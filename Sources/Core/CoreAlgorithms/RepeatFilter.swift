/// Passes every hash that was added more than once, and about one in eight of the others.
///
/// Where most hashes are unique, this small table of bits leaves far fewer to sort or to number.
@usableFromInline
package struct RepeatFilter: Sendable {
    @usableFromInline var seen: [(once: UInt8, twice: UInt8)]

    /// - Parameter count: The number of hashes that will be added.
    @inlinable
    package init(count: Int) { seen = Array(repeating: (0, 0), count: count) }

    @inlinable
    package mutating func add(_ hash: UInt32) {
        let (index, bit) = place(hash)
        seen[index] = (seen[index].once | bit, seen[index].twice | seen[index].once & bit)
    }

    @inlinable
    package func mayRepeat(_ hash: UInt32) -> Bool {
        let (index, bit) = place(hash)
        return seen[index].twice & bit != 0
    }

    @inlinable
    func place(_ hash: UInt32) -> (index: Int, bit: UInt8) {
        (Int((UInt64(hash) * UInt64(seen.count)) >> 32), 1 << UInt8(hash & 7))
    }
}

extension Array {
    /// The elements whose hash passes a `RepeatFilter` of all of them.
    @inlinable
    package func possiblyRepeated(by hash: (Element) -> UInt32) -> [Element] {
        var repeats = RepeatFilter(count: count)
        for element in self { repeats.add(hash(element)) }
        return filter { repeats.mayRepeat(hash($0)) }
    }
}
