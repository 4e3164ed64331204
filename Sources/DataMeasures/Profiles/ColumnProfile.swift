internal import DatasetReader
internal import MapReduce
internal import Statistics
internal import TableIO
internal import TableScans

/// The inferred type and summary statistics of a column.
struct ColumnProfile: Sendable {
    enum Kind: String, Sendable {
        case integer, number, boolean, date, category, text, binary
        /// All cells are missing.
        case empty
    }

    /// Text with at most this many distinct values can be categorical, regardless of the row count.
    private static let maxCategories = 50
    static let topLimit = 10

    let name: String
    let kind: Kind
    /// The number of nulls and NaNs. In numeric columns it includes markers such as `NA`.
    let missing: Int
    let distinct: Int
    let top: [(value: ReportValue, count: Int)]
    /// Present only for numeric columns.
    let distribution: Distribution?
    let limits: (min: ReportValue, max: ReportValue)
    /// What a baseline records of the numbers. Nil unless all of them were in memory.
    private(set) var histogram: Histogram?

    var isConstant: Bool { distinct == 1 }

    /// Profiles a numeric column from two passes over its numbers.
    init(_ name: String, rows: Int, numbers: NumberSummary, _ secondPass: NumberSummary.SecondPass, kind: SortKeyKind) {
        self.name = name
        self.kind = kind == .reals ? .number : .integer
        missing = rows - numbers.order.count
        distinct = numbers.distinct
        top = Self.worthShowing(numbers.top.sorted.map { (kind.reported($0.key), $0.rows) }, distinct: distinct)
        distribution = numbers.distribution(secondPass, kind: kind)
        limits = (kind.reported(numbers.order.min), kind.reported(numbers.order.max))
    }

    /// Profiles a column that is not numeric.
    init(_ name: String, rows: Int, values: ValueSummary, type: StorageType, form: TextForm) {
        func text(_ bytes: [UInt8]) -> ReportValue { .text(String(decoding: bytes, as: UTF8.self)) }
        self.name = name
        kind = Self.kind(values, type, form)
        missing = rows - values.rows
        distinct = values.distinct
        top = Self.worthShowing(values.top.sorted.map { (.text(Excerpt.of($0.value)), $0.rows) }, distinct: distinct)
        distribution = nil
        limits = kind == .date ? (text(values.earliest ?? []), text(values.latest)) : (.null, .null)
    }

    private static func kind(_ values: ValueSummary, _ type: StorageType, _ form: TextForm) -> Kind {
        guard values.rows > 0 else { return .empty }
        switch type {
        case .bool: return .boolean
        case .binary: return .binary
        case .int64, .float64: return .number
        case .utf8:
            if form.areBooleans { return .boolean }
            if form.areDates { return .date }
            // Categories are few (or at most 5 % of the cells), average at most 64 bytes, and repeat.
            let hasFewValues = values.distinct <= maxCategories || values.distinct * 20 <= values.rows
            return hasFewValues && form.bytes <= values.rows * 64 && values.distinct < values.rows ? .category : .text
        }
    }

    /// Drops values that occur only once, unless all distinct values fit in the list.
    private static func worthShowing(
        _ top: [(value: ReportValue, count: Int)], distinct: Int
    ) -> [(value: ReportValue, count: Int)] {
        distinct <= topLimit ? top : top.filter { $0.count > 1 }
    }
}

/// Profiles of columns that are in memory as a whole.
extension ColumnProfile {
    /// Fails if the column has no numbers, or anything else.
    init?(numbersOf column: Column) {
        guard let form = NumberForm(column), form.count > 0 else { return nil }
        let kind = form.kind { column.unsignedIntegers != nil }
        let counted = kind == .integers ? SortedKeys(countingIntegers: column.typed) : nil
        let sorted = counted ?? SortedKeys(column.sortKeys(as: kind)!)
        let numbers = NumberSummary(KeyRange(whole: [sorted]), table: 0, kind: kind)
        self.init(
            column.name, rows: column.count, numbers: numbers, numbers.secondPass(over: sorted, kind: kind), kind: kind)
        histogram =
            sorted.hasWeights
            ? Histogram(distinctCount: sorted.keys.count) { (kind.number(sorted.keys[$0]), sorted.weight(at: $0)) }
            : Histogram(sortedCount: sorted.count) { kind.number(sorted.keys[$0]) }
    }

    /// Profiles a column that is not numeric.
    ///
    /// - Parameter table: The index of the column's table in `values`.
    init(_ column: Column, _ values: ValueCounts, table: Int) {
        let type = StorageType(column)
        let form = TextForm(column)
        let summary = ValueSummary(values, table: table, type: type, form: form)
        self.init(column.name, rows: column.count, values: summary, type: type, form: form)
    }
}
