internal import MapReduce
internal import TableIO

/// What the cells of a text column reveal about its type. Arrays have one element for each table.
struct ValueEvidence: Mergeable, Sendable {
    /// The results of reading every cell of one table as a number or a date.
    struct Scans: Mergeable, Sendable {
        var plain: LazySummary<NumberSpellings.Scan>
        var numbers: LazySummary<NumberColumn.Summary>
        /// How points are used in plain numbers.
        var points: LazySummary<NumberFormat.Evidence>
        var range: LazySummary<NumberRange>
        /// The precision of the numbers as times, in each of `NumericTime.all`.
        var timeFormats: [LazySummary<DateTimeFormat>]
        var dates: LazySummary<DateValues.Summary>

        mutating func merge(_ other: Scans) {
            plain.merge(other.plain)
            numbers.merge(other.numbers)
            points.merge(other.points)
            range.merge(other.range)
            timeFormats.merge(other.timeFormats)
            dates.merge(other.dates)
        }
    }

    /// What only columns that resemble numbers or dates need.
    struct Details: Mergeable, Sendable {
        var tables: [Scans]
        var numeric: LazySummary<NumericColumnScan>
        var distinct: LazySummary<FewValues>

        mutating func merge(_ other: Details) {
            tables.merge(other.tables)
            numeric.merge(other.numeric)
            distinct.merge(other.distinct)
        }
    }

    let name: String
    /// Nil for a table without the column.
    let types: [StorageType?]
    var sample: ColumnSample
    var lengths: [LazySummary<CellLengths>]
    var sampledSeparators: [LazySummary<DecimalSeparators.Sample>]
    /// Nil if a part left them out.
    var details: Details?

    /// Whether the column's type can be inferred from this.
    var isSufficient: Bool { details != nil || sample.kind == .other }

    /// Whether any file stores the column as numbers. Text in the others must then be converted to be comparable.
    var anyIsNumeric: Bool { types.contains { $0 == .int64 || $0 == .float64 } }

    mutating func merge(_ other: ValueEvidence) {
        sample.merge(other.sample)
        lengths.merge(other.lengths)
        sampledSeparators.merge(other.sampledSeparators)
        if let others = other.details { details?.merge(others) } else { details = nil }
    }
}

/// What a column is like after a `Conversion.Rewriting`. Arrays have one element for each table.
struct RewrittenEvidence: Mergeable {
    /// The number of parts with a cell that is not a number in the format.
    var failures = 0
    var plain: [LazySummary<NumberSpellings.Scan>] = []
    var numbers: [LazySummary<NumberColumn.Summary>] = []

    mutating func merge(_ other: RewrittenEvidence) {
        failures += other.failures
        plain.merge(other.plain)
        numbers.merge(other.numbers)
    }
}

/// The lengths of a column's cells, and the short cells that decide what counts as missing.
struct CellLengths: Mergeable {
    /// Of the cells that are not empty.
    private var shortest = Int.max
    private var longest = 0
    private(set) var hasEmpty = false
    private(set) var hasPlus = false

    init(_ column: Column?) {
        guard let column, case .utf8(let text) = column.storage else { return }
        text.withCells { cells in
            for row in 0..<text.count {
                let cell = cells[row]
                if !cell.isEmpty { (shortest, longest) = (min(shortest, cell.count), max(longest, cell.count)) }
                guard cell.count <= 1, !column.isNull(row) else { continue }
                if cell.isEmpty { hasEmpty = true } else if cell[0] == UInt8(ascii: "+") { hasPlus = true }
            }
        }
    }

    /// Whether all non-empty cells are `length` bytes long.
    func areAll(_ length: Int) -> Bool { longest == 0 || shortest == length && longest == length }

    mutating func merge(_ other: CellLengths) {
        (shortest, longest) = (min(shortest, other.shortest), max(longest, other.longest))
        (hasEmpty, hasPlus) = (hasEmpty || other.hasEmpty, hasPlus || other.hasPlus)
    }
}
