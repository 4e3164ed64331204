internal import CoreAlgorithms
package import TableIO

extension Column {
    /// A word in one of this many rows saves reading a column of text to its end.
    private static let probedRows = 8

    private var startsWithWord: Bool {
        guard case .utf8(let text) = storage else { return false }
        let rows = (0..<count).lazy.filter { !isNull($0) }.prefix(Self.probedRows)
        return text.withCells { cells in rows.contains { NumberParser.parse(cells[$0], readsCodes: true).isOther } }
    }

    /// The typed cells, if each is a number or missing. Booleans are not numbers here.
    package var typedNumbers: TypedCells? {
        guard isUTF8 || isNumeric, !startsWithWord, case let cells = typed else { return nil }
        return cells.count(of: .null, .marker, .integer, .real) == count ? cells : nil
    }

    /// The cells as numbers, with NaN for missing values. Nil if any cell is not a number.
    package func asNumbers() -> [Double]? {
        switch storage {
        case .int64(let values): [Double].tabulating(count) { isNull($0) ? .nan : Double(values[$0]) }
        case .float64(let values):
            validity.isEmpty ? values : [Double].tabulating(count) { isNull($0) ? .nan : values[$0] }
        case .bool(let values): [Double].tabulating(count) { isNull($0) ? .nan : values[$0] ? 1 : 0 }
        case .binary: nil
        case .utf8: typedNumbers.map { $0.reals.isEmpty ? Array(repeating: .nan, count: count) : $0.reals }
        }
    }

    /// Like `asNumbers()`, but returns only `rows` if given. All rows must still be numeric.
    package func asNumbers(_ rows: [Int]?) -> [Double]? {
        guard let rows else { return asNumbers() }
        guard !isNumeric else { return self.rows(rows).asNumbers() }
        return asNumbers().map { numbers in .tabulating(rows.count) { numbers[rows[$0]] } }
    }

    package var isNumeric: Bool {
        switch storage {
        case .int64, .float64: true
        case .utf8, .binary, .bool: false
        }
    }

    /// Whether the column is text that does not parse as numbers.
    package var isText: Bool { isUTF8 && typedNumbers == nil }

    /// The cells as integers, with 0 for missing values. Nil if any cell is not an integer.
    package var wholeNumbers: [Int64]? { wholeNumbers(readsCodes: false) }

    /// - Parameter readsCodes: whether to parse `007` as 7.
    package func wholeNumbers(readsCodes: Bool) -> [Int64]? {
        if case .int64(let values) = storage { return values }
        guard isUTF8, !startsWithWord, let cells = readsCodes ? typedWithCodes : typedNumbers,
            cells.count(of: .null, .marker, .integer) == count
        else { return nil }
        return .tabulating(count) { cells.kinds[$0] == .integer ? cells.integer($0) : 0 }
    }

    /// Like `typed`, but `007` is 7.
    package var typedWithCodes: TypedCells {
        let cells = typed
        guard cells.count(of: .text) > 0 else { return cells }
        return asText().withCells { text in
            cells.replacing { cells.kinds[$0] == .text ? TypedCell(text[$0], readsCodes: true) : nil }
        }
    }
}
