package import TableIO

extension Column {
    /// The cells as numbers, with NaN for missing values. Nil if any cell is not a number.
    package func asNumbers() -> [Double]? {
        switch storage {
        case .int64(let values): return values.indices.map { isNull($0) ? .nan : Double(values[$0]) }
        case .float64(let values): return values.indices.map { isNull($0) ? .nan : values[$0] }
        case .bool(let values): return values.indices.map { isNull($0) ? .nan : values[$0] ? 1 : 0 }
        case .binary: return nil
        case .utf8(let text):
            var numbers: [Double] = []
            numbers.reserveCapacity(count)
            let areNumbers = text.withCells { cells in
                for row in 0..<count {
                    guard !isNull(row) else {
                        numbers.append(.nan)
                        continue
                    }
                    switch NumberParser.parse(cells[row]) {
                    case .integer(let value): numbers.append(Double(value))
                    case .real(let value): numbers.append(value)
                    case .missing: numbers.append(.nan)
                    case .other: return false
                    }
                }
                return true
            }
            return areNumbers ? numbers : nil
        }
    }

    /// Like `asNumbers()`, but returns only `rows` if given. All rows must still be numeric.
    package func asNumbers(_ rows: [Int]?) -> [Double]? {
        guard let rows else { return asNumbers() }
        switch storage {
        case .int64(let values): return rows.map { isNull($0) ? .nan : Double(values[$0]) }
        case .float64(let values): return rows.map { isNull($0) ? .nan : values[$0] }
        case .bool(let values): return rows.map { isNull($0) ? .nan : values[$0] ? 1 : 0 }
        case .binary: return nil
        case .utf8: return asNumbers().map { numbers in rows.map { numbers[$0] } }
        }
    }

    package var isNumeric: Bool {
        switch storage {
        case .int64, .float64: true
        case .utf8, .binary, .bool: false
        }
    }

    /// Whether the column is text that does not parse as numbers.
    package var isText: Bool {
        guard case .utf8 = storage else { return false }
        return asNumbers() == nil
    }

    /// The cells as integers, with 0 for missing values. Nil if any cell is not an integer.
    package var wholeNumbers: [Int64]? { wholeNumbers(readsCodes: false) }

    /// - Parameter readsCodes: whether to parse `007` as 7.
    package func wholeNumbers(readsCodes: Bool) -> [Int64]? {
        switch storage {
        case .int64(let values): return values
        case .utf8(let text):
            var numbers: [Int64] = []
            let areWhole = text.withCells { cells in
                for row in 0..<count {
                    switch isNull(row) ? .missing : NumberParser.parse(cells[row], readsCodes: readsCodes) {
                    case .integer(let value): numbers.append(value)
                    case .missing: numbers.append(0)
                    case .real, .other: return false
                    }
                }
                return true
            }
            return areWhole ? numbers : nil
        case .float64, .bool, .binary: return nil
        }
    }
}
