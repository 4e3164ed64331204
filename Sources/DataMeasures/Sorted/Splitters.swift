internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

/// Divides sort keys into consecutive ranges of about equal size. No result depends on where they are divided.
struct Splitters: Codable, Sendable {
    private static let samplesPerRange = 32

    /// The lowest key of every range but the first, strictly ascending.
    private let bounds: [UInt64]

    /// Divides the keys below `end` evenly.
    init(evenlyUpTo end: Int, ranges: Int) {
        let step = end / ranges + 1
        bounds = stride(from: step, to: end, by: step).map { UInt64($0) }
    }

    private init(sample: [UInt64], ranges: Int) {
        var sorted = sample
        RadixSort.sort(&sorted)
        var bounds: [UInt64] = []
        for range in 1..<ranges where !sorted.isEmpty {
            let bound = sorted[range * sorted.count / ranges]
            if bound != bounds.last { bounds.append(bound) }
        }
        self.bounds = bounds
    }

    /// Chooses splitters for each of several series of keys from a random sample.
    ///
    /// - Parameters:
    ///   - rows: The maximum number of keys in a series.
    ///   - keys: Returns a part's keys of one series.
    static func sampled<Part>(
        _ name: String, from parts: Partitioned<Part>, series: Int, rows: Int, ranges: Int,
        keys: @escaping (Part, _ series: Int) -> [UInt64]
    ) throws -> [Splitters] {
        guard ranges > 1 else { return Array(repeating: Splitters(sample: [], ranges: 1), count: series) }
        let share = Double(ranges * samplesPerRange) / Double(max(1, rows))
        let maxHash = share < 1 ? UInt64(share * 0x1p64) : .max
        let samples = parts.enumerated().map { number, part -> [[UInt64]] in
            let seed = ByteHash.hash(word: UInt64(number), seed: 0)
            return (0..<series).map { series in
                let keys = keys(part, series)
                return keys.indices.filter { ByteHash.hash(word: UInt64($0), seed: seed) <= maxHash }.map { keys[$0] }
            }
        }
        let gathered = samples.gathered(
            "\(name).sample", piece: { $0 },
            merge: { pieces in (0..<series).map { series in pieces.flatMap { $0[series] } } })
        return try gathered.result("\(name).splitters") { $0.map { Splitters(sample: $0, ranges: ranges) } }.get()
    }

    var rangeCount: Int { bounds.count + 1 }

    /// The lowest key of a range, and that of the next range.
    func limits(of range: Int) -> (lower: UInt64, upper: UInt64) {
        (range == 0 ? 0 : bounds[range - 1], range == bounds.count ? .max : bounds[range])
    }

    /// Divides the indices of `count` ascending keys among the ranges. Ranges without keys are left out.
    func divide(count: Int, key: (Int) -> UInt64) -> [(range: Int, indices: Range<Int>)] {
        var end = 0
        return (0..<rangeCount).compactMap { range in
            let start = end
            while end < count, range == bounds.count || key(end) < bounds[range] { end += 1 }
            return start < end ? (range, start..<end) : nil
        }
    }
}
