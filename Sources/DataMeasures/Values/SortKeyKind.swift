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

/// What decides the `SortKeyKind` of a numeric column.
struct NumberForm: Mergeable {
    private(set) var count: Int
    private var hasReals: Bool
    /// Whether text has integers beyond the range of `Int64`, which are parsed as reals.
    private var exceedsInt64: Bool

    /// Fails if any cell is not a number.
    init?(_ column: Column) {
        guard let cells = column.typedNumbers else { return nil }
        count = cells.count(of: .integer, .real)
        hasReals = cells.count(of: .real) > 0
        exceedsInt64 = column.isUTF8 && hasReals && cells.reals.contains { $0 >= 0x1p63 }
    }

    mutating func merge(_ other: NumberForm) {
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

extension Column {
    /// The keys of the numbers that are not missing. Nil if any cell is not a number.
    func sortKeys(as kind: SortKeyKind) -> [UInt64]? {
        guard kind != .unsigned else { return unsignedIntegers }
        guard let cells = typedNumbers else { return nil }
        let areIntegers = kind == .integers
        return Array(count: cells.count(of: .integer, .real)) { keys in
            var next = 0
            for row in 0..<cells.count where cells.kinds[row].isNumber {
                keys[next] = areIntegers ? SortKey.of(cells.integer(row)) : SortKey.of(cells.number(row))
                next &+= 1
            }
        }
    }

    /// Nil unless every cell of a text column is an unsigned integer.
    var unsignedIntegers: [UInt64]? {
        let text = asText()
        var numbers: [UInt64] = []
        for row in 0..<text.count where !isNull(row) && !text.range(row).isEmpty {
            guard let number = UInt64(text.string(row)) else { return nil }
            numbers.append(number)
        }
        return numbers
    }
}
