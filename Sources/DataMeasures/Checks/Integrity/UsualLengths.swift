internal import DatasetReader
internal import Glibc
internal import MapReduce
internal import Statistics

/// The range of log lengths outside which a value is an outlier by the median absolute deviation.
struct UsualLengths: Codable, Sendable {
    private static let minValues = 100
    private static let maxDeviations = 8.0
    private static let minDeviation = 0.1

    private let median: Double
    private let maxDistance: Double

    /// A distinct value on its way to the task that removes its copies in other parts.
    private struct Entry: BitwiseCopyable {
        let value: RowKey
        let length: Int
    }

    func contains(_ length: Int) -> Bool { abs(Self.logLength(Double(length)) - median) <= maxDistance }

    private static func logLength(_ length: Double) -> Double { log(length + 1) }

    /// Judges the lengths of the distinct values of a column. Returns nil if none can be unusual.
    static func of(_ values: Partitioned<DistinctCells>, _ cells: CellCounts, name: String) throws -> UsualLengths? {
        // Skip columns of numbers, and those whose lengths are too alike to have outliers, such as dates and hashes.
        guard cells.numbers * 2 < cells.present,
            logLength(Double(cells.maxLength)) - logLength(Double(cells.minLength)) > maxDeviations * minDeviation
        else { return nil }
        return try distinctLengths(values, name: name).lengthFrequencies(name).result(name) { UsualLengths($0) }.get()
    }

    /// The length of each distinct value that is present.
    private static func distinctLengths(_ values: Partitioned<DistinctCells>, name: String) -> Partitioned<[Int]> {
        guard !values.job.isLocal else { return values.map { values in values.present.map { values.lengths[$0] } } }
        return values.map { values in
            values.present.map { code in
                Entry(value: values.codes!.withValue(Int32(code)) { RowKey(value: $0) }, length: values.lengths[code])
            }
        }.shuffled("\(name).values") { (entry: Entry) in entry.value.low }.map { entries in
            let sorted = entries.sorted { $0.value < $1.value }
            return sorted.indices.filter { $0 == 0 || sorted[$0 - 1].value != sorted[$0].value }.map {
                sorted[$0].length
            }
        }
    }

    private init?(_ lengths: FrequencyTable) {
        let logs = FrequencyTable(lengths.entries.map { (Self.logLength($0.value), $0.count) })
        guard lengths.count >= Self.minValues, let spread = RobustSpread(of: logs) else { return nil }
        median = spread.median
        maxDistance = Self.maxDeviations * max(Self.minDeviation, spread.medianDeviation)
        let outliers = lengths.entries.reduce(0) { contains(Int($1.value)) ? $0 : $0 + $1.count }
        // Lengths are unusual only if at most 1 % of the distinct values have them.
        guard outliers * 100 <= lengths.count else { return nil }
    }
}
