internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

extension Partitioned where Element == [Double] {
    /// The number of all values, and the one at index `count / 2` in ascending order, if there is one.
    ///
    /// This is a radix selection. Each round finds 11 more bits, until the remaining values fit into a summary.
    func upperMedian(_ name: String) throws -> (count: Int, value: Double)? {
        var (low, knownBits) = (UInt64(0), 0)
        var position: (count: Int, rank: Int)?
        while knownBits < 64 {
            let digitBits = min(Candidates.digitBits, 64 - knownBits)
            let (range, shift) = (low...(low | UInt64.max >> knownBits), 64 - knownBits - digitBits)
            let candidates = try reduce("\(name).\(knownBits)") { Candidates($0, in: range, shift: shift) }.get()
            let total = candidates.counts.values.reduce(0, +)
            guard total > 0 else { return nil }
            var (count, rank) = position ?? (total, total / 2)
            if let keys = candidates.keys { return (count, SortKey.real(keys.elements.sorted()[rank])) }
            for (digit, size) in candidates.counts.sorted(by: { $0.key < $1.key }) {
                guard rank >= size else {
                    low |= UInt64(digit) << shift
                    break
                }
                rank -= size
            }
            position = (count, rank)
            knownBits += digitBits
        }
        return (position!.count, SortKey.real(low))
    }
}

/// The values whose sort keys lie in a range.
private struct Candidates: Mergeable {
    static let digitBits = 11
    private static let maxKeys = 2048

    /// The number of values, by the next digit of their keys.
    private(set) var counts: [Int: Int] = [:]
    /// Nil if there are too many.
    private(set) var keys: Packed<UInt64>?

    init(_ values: [Double], in range: ClosedRange<UInt64>, shift: Int) {
        let inRange: [UInt64] = values.lazy.map { SortKey.of($0) }.filter { range.contains($0) }
        var sizes = [Int](repeating: 0, count: 1 << Self.digitBits)
        for key in inRange { sizes[Int((key - range.lowerBound) >> shift)] += 1 }
        for (digit, size) in sizes.enumerated() where size > 0 { counts[digit] = size }
        keys = inRange.count <= Self.maxKeys ? Packed(inRange) : nil
    }

    mutating func merge(_ other: Candidates) {
        counts.merge(other.counts) { $0 + $1 }
        guard let own = keys?.elements, let more = other.keys?.elements, own.count + more.count <= Self.maxKeys else {
            keys = nil
            return
        }
        keys = Packed(own + more)
    }
}
