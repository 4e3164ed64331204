internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// What the cells of a column look like. Only text columns have any bytes or dates.
struct TextForm: Mergeable {
    private(set) var bytes = 0
    /// Whether every cell starts with a calendar date, `2024-05-31`.
    private(set) var areDates = false

    init(_ column: Column) {
        guard case .utf8(let text) = column.storage else { return }
        bytes = text.byteCount
        areDates = text.withCells { cells in
            let present = (0..<text.count).lazy.filter { !column.isNull($0) }
            guard present.prefix(1).allSatisfy({ Self.startsWithDate(cells[$0]) }) else { return false }
            let kinds = column.typed.kinds
            return present.allSatisfy { kinds[$0].isTime || Self.startsWithDate(cells[$0]) }
        }
    }

    mutating func merge(_ other: TextForm) {
        bytes += other.bytes
        areDates = areDates && other.areDates
    }

    private static func startsWithDate(_ cell: UnsafeRawBufferPointer) -> Bool {
        guard cell.count >= 10, cell.count <= 40 else { return false }
        guard ISO8601Parser.dateTime(UnsafeRawBufferPointer(rebasing: cell[..<10])) != nil else { return false }
        return cell.count == 10 || cell[10] == UInt8(ascii: "T") || cell[10] == UInt8(ascii: " ")
    }
}

/// The distinct values that one table has in a column that is not numeric.
struct ValueSummary: Mergeable {
    /// The number of ways to write true and false in upper and lower case.
    private static let booleanSpellings = 48
    /// With this many distinct values, a profile depends only on the number of those that occur once.
    static let manyValues = max(booleanSpellings, ColumnProfile.topLimit) + 1

    private(set) var distinct: Int
    /// The number of cells that are not missing.
    private(set) var rows: Int
    private(set) var top: Smallest<FrequentValue>
    private(set) var areBooleans: Bool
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
        areBooleans =
            type == .utf8 && distinct <= Self.booleanSpellings
            && counts.indices.allSatisfy {
                counts[$0] == 0 || ["true", "false"].contains(values.value(Int32($0)).lowercased())
            }
        if form.areDates { values.forEachValue { code, value in if counts[code] > 0 { include(date: value) } } }
    }

    mutating func merge(_ other: ValueSummary) {
        distinct += other.distinct
        rows += other.rows
        top.merge(other.top)
        areBooleans = areBooleans && other.areBooleans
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
