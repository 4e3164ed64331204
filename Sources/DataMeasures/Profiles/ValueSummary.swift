internal import DatasetReader
internal import MapReduce
internal import TableIO

/// What the cells of a column look like. Only text columns have any bytes, dates or booleans.
struct TextForm: Mergeable {
    private(set) var bytes = 0
    /// Whether every cell that is not null is a date or a timestamp.
    private(set) var areDates = false
    private(set) var areBooleans = false

    init(_ column: Column) {
        guard case .utf8(let text) = column.storage else { return }
        bytes = text.byteCount
        areDates = column.hasOnly(where: \.isTime)
        areBooleans = column.hasOnly { $0 == .boolean }
    }

    mutating func merge(_ other: TextForm) {
        bytes += other.bytes
        areDates = areDates && other.areDates
        areBooleans = areBooleans && other.areBooleans
    }
}

/// The distinct values that one table has in a column that is not numeric.
struct ValueSummary: Mergeable {
    /// With this many distinct values, a profile depends only on the number of those that occur once.
    static let manyValues = ColumnProfile.topLimit + 1

    private(set) var distinct: Int
    /// The number of cells that are not missing.
    private(set) var rows: Int
    private(set) var top: Smallest<FrequentValue>
    /// The first and last date in byte order, if the values are dates.
    private(set) var earliest: [UInt8]?
    private(set) var latest: [UInt8] = []

    /// - Parameter values: All values, or those of one bucket.
    init(_ values: ValueCounts, table: Int, type: StorageType, form: TextForm) {
        let counts = values.counts[table]
        let distinct = counts.count { $0 > 0 }
        self.distinct = distinct
        rows = counts.reduce(0, +)
        let limit = ColumnProfile.topLimit
        top = values.top(counts, limit: type == .binary ? 0 : limit, minCount: distinct > limit ? 2 : 1)
        if form.areDates { values.forEachValue { code, value in if counts[code] > 0 { include(date: value) } } }
    }

    mutating func merge(_ other: ValueSummary) {
        distinct += other.distinct
        rows += other.rows
        top.merge(other.top)
        guard let first = other.earliest else { return }
        for date in [first, other.latest] { date.withUnsafeBytes { include(date: $0) } }
    }

    /// Counts further values that occur once. There must be `manyValues` already, unless `count` is 0.
    mutating func addUniqueValues(_ count: Int) {
        distinct += count
        rows += count
    }

    private mutating func include(date: UnsafeRawBufferPointer) {
        if earliest == nil || date.precedes(earliest!) { earliest = Array(date) }
        if !date.precedes(latest) {
            latest.removeAll(keepingCapacity: true)
            latest.append(contentsOf: date)
        }
    }
}
