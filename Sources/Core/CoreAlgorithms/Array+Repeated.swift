extension Array {
    /// The elements whose hash recurs, and about one in eight of the others.
    ///
    /// Where most elements are unique, this small table of bits leaves far fewer to sort.
    @inlinable
    package func possiblyRepeated(by hash: (Element) -> UInt32) -> [Element] {
        var seen = [(once: UInt8, twice: UInt8)](repeating: (0, 0), count: count)
        func place(_ hash: UInt32) -> (index: Int, bit: UInt8) {
            (Int((UInt64(hash) * UInt64(count)) >> 32), 1 << UInt8(hash & 7))
        }
        for element in self {
            let (index, bit) = place(hash(element))
            seen[index] = (seen[index].once | bit, seen[index].twice | seen[index].once & bit)
        }
        return filter { element in
            let (index, bit) = place(hash(element))
            return seen[index].twice & bit != 0
        }
    }
}
