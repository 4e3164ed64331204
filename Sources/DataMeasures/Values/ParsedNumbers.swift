internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// How the numbers of a column are encoded as sort keys.
enum SortKeyKind: Sendable {
    case integers, reals
    /// Unsigned 64-bit integers, such as hashes, which would collide as floats.
    case unsigned

    @inline(__always)
    func number(_ key: UInt64) -> Double {
        switch self {
        case .integers: Double(SortKey.integer(key))
        case .unsigned: Double(key)
        case .reals: SortKey.real(key)
        }
    }

    func reported(_ key: UInt64) -> ReportValue {
        switch self {
        case .integers: .integer(Int(SortKey.integer(key)))
        case .unsigned: Int(exactly: key).map { .integer($0) } ?? .number(Double(key))
        case .reals: .number(SortKey.real(key))
        }
    }
}

/// The non-missing values of a numeric column, in no particular order.
struct ParsedNumbers {
    /// What decides the `SortKeyKind` of a column.
    struct Form: Mergeable {
        fileprivate(set) var count: Int
        fileprivate var hasReals: Bool
        /// Whether text has integers beyond the range of `Int64`, which are parsed as reals.
        fileprivate var exceedsInt64: Bool

        mutating func merge(_ other: Form) {
            count += other.count
            hasReals = hasReals || other.hasReals
            exceedsInt64 = exceedsInt64 || other.exceedsInt64
        }

        /// - Parameter areUnsigned: Whether every cell is an unsigned integer. It is rarely called.
        func kind(areUnsigned: () throws -> Bool) rethrows -> SortKeyKind {
            if exceedsInt64, try areUnsigned() { return .unsigned }
            return hasReals ? .reals : .integers
        }
    }

    private let column: Column
    private var integers: [Int64] = []
    private var reals: [Double] = []

    /// Fails if any cell is not a number.
    init?(_ column: Column) {
        self.column = column
        switch column.storage {
        case .int64(let values): integers = Self.present(values, in: column)
        case .float64(let values):
            reals = Self.present(values, in: column)
            if reals.contains(where: \.isNaN) { reals.removeAll(where: \.isNaN) }
        case .utf8(let text):
            guard let parsed = Self.parsed(text, column) else { return nil }
            (integers, reals) = parsed
        case .bool, .binary: return nil
        }
    }

    var form: Form {
        Form(
            count: integers.count + reals.count, hasReals: !reals.isEmpty,
            exceedsInt64: column.isUTF8 && reals.contains { $0 >= 0x1p63 })
    }

    func keys(as kind: SortKeyKind) -> [UInt64] {
        switch kind {
        case .integers: return integers.map { SortKey.of($0) }
        case .unsigned: return Self.unsigned(column)!
        case .reals:
            var keys = reals.map { SortKey.of($0) }
            keys.append(contentsOf: integers.lazy.map { SortKey.of(Double($0)) })
            return keys
        }
    }

    /// Returns nil unless every cell of a text column is an unsigned integer.
    static func unsigned(_ column: Column) -> [UInt64]? {
        let text = column.asText()
        var numbers: [UInt64] = []
        for row in 0..<text.count where !column.isNull(row) && !text.range(row).isEmpty {
            guard let number = UInt64(text.string(row)) else { return nil }
            numbers.append(number)
        }
        return numbers
    }

    private static func present<Value>(_ values: [Value], in column: Column) -> [Value] {
        guard !column.validity.isEmpty else { return values }
        var present: [Value] = []
        present.reserveCapacity(values.count)
        for (value, isValid) in zip(values, column.validity) where isValid { present.append(value) }
        return present
    }

    /// Returns the integers and the other numbers, or nil if any cell is not a number.
    private static func parsed(_ text: UTF8Column, _ column: Column) -> ([Int64], [Double])? {
        var integers: [Int64] = []
        var reals: [Double] = []
        let isNumeric = text.withCells { cells in
            for row in 0..<text.count where !column.isNull(row) {
                switch NumberParser.parse(cells[row]) {
                case .integer(let value): integers.append(value)
                case .real(let value): reals.append(value)
                case .missing: break
                case .other: return false
                }
            }
            return true
        }
        return isNumeric ? (integers, reals) : nil
    }
}
