internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The facts about a column that decide which of its values count as inconsistent.
struct CellCounts: Mergeable {
    /// If this is false, only `isConstant` is valid.
    private(set) var isText: Bool
    private var rows: Int
    /// The number of rows that are not null.
    private var filled: Int
    /// The number of rows with a value that does not stand for a missing one. `numbers` of them are numbers.
    private(set) var present = 0
    private(set) var numbers = 0
    /// The shortest and longest length of these values.
    private(set) var minLength = Int.max
    private(set) var maxLength = 0
    /// Their total length.
    private var length = 0
    /// The number of rows with each text that stands for a missing value.
    private var missingSpellings: [String: Int] = [:]
    /// The keys of up to two distinct values.
    private var someValues: Set<RowKey>

    init(_ values: DistinctCells, isFreeText: Bool) {
        isText = values.codes != nil
        rows = values.splits.reduce(0) { $0 + $1.rowCount }
        filled = values.counts.reduce(0, +)
        guard let codes = values.codes else {
            someValues = Self.firstTwoValues(values.splits.map { $0.original(values.name)! })
            return
        }
        someValues = Set((0..<Int32(min(2, codes.count))).map { codes.withValue($0) { RowKey(value: $0) } })
        for (code, count) in values.counts.enumerated() {
            guard !values.isMissing[code] else {
                if !isFreeText { missingSpellings[codes.value(Int32(code)), default: 0] += count }
                continue
            }
            present += count
            if values.isNumber[code] { numbers += count }
            length += count * values.lengths[code]
            minLength = min(minLength, values.lengths[code])
            maxLength = max(maxLength, values.lengths[code])
        }
    }

    private static func firstTwoValues(_ columns: [Column]) -> Set<RowKey> {
        var keys: Set<RowKey> = []
        for column in columns {
            for row in rowsOfFirstTwoValues(in: column) {
                guard var value = column.text(row).map({ ArraySlice($0.utf8) }) else { continue }
                // The text of a binary cell gives only its length.
                if case .binary(let cells) = column.storage { value = cells.cell(row) }
                keys.insert(value.withUnsafeBytes { RowKey(value: $0) })
                if keys.count == 2 { return keys }
            }
        }
        return keys
    }

    /// Returns the first row that has a value, and the first row that has another value.
    private static func rowsOfFirstTwoValues(in column: Column) -> [Int] {
        guard let first = (0..<column.count).first(where: { !column.isNull($0) }) else { return [] }
        @inline(__always) func firstRow(where differs: (Int) -> Bool) -> Int? {
            (first..<column.count).first { differs($0) && !column.isNull($0) }
        }
        let second =
            switch column.storage {
            case .int64(let values): firstRow { values[$0] != values[first] }
            case .bool(let values): firstRow { values[$0] != values[first] }
            case .float64(let values):
                firstRow { values[$0].bitPattern != values[first].bitPattern && column.text($0) != column.text(first) }
            case .utf8(let cells), .binary(let cells): firstRow { cells.cell($0) != cells.cell(first) }
            }
        return [first, second].compactMap(\.self)
    }

    mutating func merge(_ other: CellCounts) {
        isText = isText && other.isText
        rows += other.rows
        filled += other.filled
        present += other.present
        numbers += other.numbers
        length += other.length
        minLength = min(minLength, other.minLength)
        maxLength = max(maxLength, other.maxLength)
        missingSpellings.merge(other.missingSpellings, uniquingKeysWith: +)
        someValues = Set(someValues.union(other.someValues).sorted().prefix(2))
    }

    /// Whether the values are longer on average than names, addresses and categories are.
    var areSentences: Bool { length > 50 * present }

    var isConstant: Bool { someValues.count == 1 && (isText ? filled : rows) > 1 }

    /// The spellings of missing values and their counts, if there are several. True nulls appear as `(null)`.
    var nullSpellings: [(spelling: String, rows: Int)] {
        var spellings = missingSpellings.map { (spelling: $0.key, rows: $0.value) }
        // Among words, a common "None" is a category, such as a house without a garage.
        if 2 * numbers < present {
            spellings.removeAll { MissingMarker(text: $0.spelling)?.mayBeCategory == true && 5 * $0.rows > rows }
        }
        if rows > filled { spellings.append(("(null)", rows - filled)) }
        guard isText, spellings.count > 1 else { return [] }
        return spellings.sorted { ($1.rows, $0.spelling) < ($0.rows, $1.spelling) }
    }
}
