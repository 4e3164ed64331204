internal import DatasetReader
internal import MapReduce

/// A value and its number of rows. More frequent values come first, and ties are ordered by value.
struct FrequentValue: Comparable, Codable {
    let value: String
    let rows: Int

    static func < (a: FrequentValue, b: FrequentValue) -> Bool { (b.rows, a.value) < (a.rows, b.value) }
}

extension ValueCounts {
    /// The values with the highest `counts`, in a form that merges with those of other buckets.
    func top(_ counts: [Int], limit: Int, minCount: Int = 1) -> Smallest<FrequentValue> {
        guard limit > 0 else { return Smallest(limit: 0) }
        let codes = mostFrequent(counts, limit: limit, minCount: minCount)
        return Smallest(codes.map { FrequentValue(value: value($0), rows: counts[Int($0)]) }, limit: limit)
    }
}
