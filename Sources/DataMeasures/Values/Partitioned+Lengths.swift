internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import Statistics

private struct LengthCount: BitwiseCopyable {
    let length: Int
    var count: Int
}

/// Statistics of lengths, or of other whole numbers that are not negative and have few distinct values.
extension Partitioned where Element == [Int] {
    /// Counts how often each length occurs, and brings the counts to one task.
    ///
    /// Long documents can have a million different lengths, which is too many for a summary.
    func lengthFrequencies(_ name: String) -> Gathered<FrequencyTable> {
        map { lengths -> [LengthCount] in
            var sorted = lengths.map { UInt64($0) }
            RadixSort.sort(&sorted)
            return combined(sorted.lazy.map { LengthCount(length: Int($0), count: 1) })
        }
        .shuffled("\(name).counts") { (entry: LengthCount) in UInt64(entry.length) }
        .map { combined($0.sorted { $0.length < $1.length }) }
        .gathered("\(name).totals", piece: { Packed($0) }, merge: { $0.flatMap(\.elements) })
        .map { FrequencyTable($0.map { (Double($0.length), $0.count) }) }
    }

    /// The exact distribution, or nil if there are no lengths.
    func lengthDistribution(_ name: String) -> Deferred<Distribution?> {
        guard !job.isLocal else { return reduce(name) { Single(Distribution(of: $0)) }.map(\.value) }
        return lengthFrequencies(name).result(name) { Distribution(of: $0) }
    }
}

/// Adds up the counts of equal lengths.
private func combined(_ sorted: some Sequence<LengthCount>) -> [LengthCount] {
    var sums: [LengthCount] = []
    for entry in sorted {
        if sums.last?.length == entry.length { sums[sums.count - 1].count += entry.count } else { sums.append(entry) }
    }
    return sums
}
