internal import MapReduce
internal import QuorumCore
internal import TableIO

/// Detects ID columns: counters and opaque codes.
///
/// Duplicate rows rarely share an ID, so rows are compared without these columns. Texts and measurements are never IDs,
/// even if unique.
enum IdentifierColumns {
    /// With fewer rows, numbers could be consecutive by chance.
    private static let minRows = 20
    /// The fraction of the integers between the minimum and maximum that must occur.
    private static let minDensity = 0.8
    private static let codeLength = 4...64

    /// A column's position, which helps distinguish an index from an increasing measurement.
    private enum Position {
        /// An unnamed first column, as pandas writes its index.
        case index
        case first
        case later
    }

    enum Kind {
        case rowNumbers
        /// The index of tables that pandas has concatenated, whose numbers repeat.
        case repeatingIndex
        /// Opaque codes, which can also be a model's input, as short DNA sequences are.
        case codes
    }

    /// Returns the kind of IDs that a column's values look like in every split, regardless of the column's name.
    static func kind(of name: String, in tables: PartitionedTables) throws -> Kind? {
        let position = position(of: name, in: tables.splits[0].table)
        if position == .index, tables.splits[0].table.notes.contains(.rowNames) {
            return try isNearlyUnique(name, in: tables) ? .rowNumbers : nil
        }
        guard position == .index || tables.rowCount >= minRows,
            tables.types(of: name).allSatisfy({ $0 == .int64 || $0 == .utf8 })
        else { return nil }
        let numbers = wholeNumbers(name, in: tables)
        let codes = tables.summary("codes", of: name, Codes.init)
        let first = try tables.firstValues(name).get()
        let areUnique = first.allSatisfy { $0.distinct * 100 >= $0.rows * 99 }
        if areUnique, try areRowNumbers(name, numbers.get(), position, in: tables) { return .rowNumbers }
        if position == .index, tables.rowCount >= minRows, first.allSatisfy({ $0.distinct * 4 > $0.rows }),
            try numbers.get().allSatisfy({ $0.areWhole && !$0.hasNulls && $0.low >= 0 })
        {
            return .repeatingIndex
        }
        guard areUnique else { return nil }
        return try codes.get().haveCommonForm && isNearlyUnique(name, in: tables) ? .codes : nil
    }

    /// Whether at least 90% of all values are distinct within their split. A few stray rows that form a split of their
    /// own do not change the answer.
    static func isNearlyUnique(_ name: String, in tables: PartitionedTables) throws -> Bool {
        let distinct = try tables.types(of: name).enumerated().mapTogether { split, type -> Int in
            let areIncreasing = try type == .int64 && wholeNumbers(name, in: tables).get()[split].areIncreasing
            return areIncreasing ? tables.rowCounts[split] : try tables.distinctCount(name, in: split)
        }
        return distinct.reduce(0, +) * 10 >= tables.rowCount * 9
    }

    private static func position(of name: String, in table: Table) -> Position {
        guard table.columns.first?.name == name else { return .later }
        // Unnamed columns are called `column_N`. If the second one is too, the file just has no header.
        let isUnnamed = name == "column_1" && table.columns.count > 1 && table.columns[1].name != "column_2"
        return isUnnamed ? .index : .first
    }

    private static func wholeNumbers(_ name: String, in tables: PartitionedTables) -> Deferred<[WholeNumbers]> {
        tables.summaries("whole_numbers", of: name, WholeNumbers.init)
    }

    /// Whether the values are a dense range of integers in any order, or an index with gaps.
    private static func areRowNumbers(
        _ name: String, _ splits: [WholeNumbers], _ position: Position, in tables: PartitionedTables
    ) throws -> Bool {
        guard splits.allSatisfy({ $0.areWhole && !$0.hasNulls }) else { return false }
        func areDistinct() throws -> Bool {
            try splits.indices.mapTogether { split in
                try splits[split].areIncreasing
                    || tables.distinctCount(name, in: split, asIntegers: true) == tables.rowCounts[split]
            }.allSatisfy(\.self)
        }
        if position == .index { return try areDistinct() }
        let filled = splits.filter { $0.low <= $0.high }.sorted { $0.low < $1.low }
        guard let low = filled.first?.low, let high = filled.map(\.high).max(),
            !TimeValues.couldInclude(low...high, name)
        else { return false }
        if position == .first, splits.allSatisfy(\.areIncreasing) { return true }
        func isDense(_ count: Int) -> Bool { Double(count) >= minDensity * (Double(high) - Double(low) + 1) }
        guard isDense(tables.rowCount) else { return false }
        // Unless the splits overlap and each is too small alone, the numbers are dense if each split's are distinct.
        let areApart = zip(filled, filled.dropFirst()).allSatisfy { $0.high < $1.low }
        if areApart || splits.indices.contains(where: { isDense(tables.rowCounts[$0]) }) { return try areDistinct() }
        let (distinct, count) = try together(areDistinct) { try tables.distinctCount(name, asIntegers: true) }
        return distinct && isDense(count)
    }

    /// The lengths and the common prefix of cells such as UUIDs, hashes or `PID-00017`.
    private struct Codes: Mergeable {
        private static let minPrefix = 2
        private static let maxWordLength = 16

        /// The number of cells of each length; nil if a cell is not a code.
        private var lengths: [Int]?
        /// The first bytes of the cells, until two differ.
        private var prefixes: Set<[UInt8]> = []
        /// The short cells without a digit. Some random codes have none.
        private var words = 0

        init(_ parts: [PartColumn]) {
            var lengths = [Int](repeating: 0, count: codeLength.upperBound + 1)
            for column in parts.map(\.column) {
                guard case .utf8(let text) = column.storage else { return }
                let areCodes = text.withCells { cells in
                    for row in 0..<text.count where !column.isNull(row) {
                        guard isToken(cells[row]) else { return false }
                        if cells[row].count < Self.maxWordLength, !cells[row].contains(where: \.isASCIIDigit) {
                            words += 1
                        }
                        lengths[cells[row].count] += 1
                        if prefixes.count < 2 { prefixes.insert(Array(cells[row].prefix(Self.minPrefix))) }
                    }
                    return true
                }
                guard areCodes else { return }
            }
            self.lengths = lengths
        }

        mutating func merge(_ other: Codes) {
            if let others = other.lengths { lengths?.merge(others) } else { lengths = nil }
            words += other.words
            for prefix in other.prefixes where prefixes.count < 2 { prefixes.insert(prefix) }
        }

        /// Whether the cells are codes with a common length or prefix.
        var haveCommonForm: Bool {
            guard let lengths, let most = lengths.max(), most > 0 else { return false }
            let count = lengths.reduce(0, +)
            return words == 0 ? most * 10 >= count * 9 || prefixes.count == 1 : most == count && words * 2 < count
        }
    }

    /// Whether a cell is an ASCII token that is neither a number nor a time.
    private static func isToken(_ cell: UnsafeRawBufferPointer) -> Bool {
        guard codeLength.contains(cell.count), !NumberParser.isNumber(cell), !TimeValues.isDate(cell),
            TimeParser.parse(cell) == nil, !TimeValues.isMonthOrTime(cell)
        else { return false }
        return cell.allSatisfy { byte in
            switch byte {
            case 0x30...0x39, 0x41...0x5A, 0x61...0x7A, UInt8(ascii: "-"), UInt8(ascii: "_"), UInt8(ascii: ":"): true
            default: false
            }
        }
    }
}

/// Recognises years, months, dates and times, which can be unique per row without being IDs.
private enum TimeValues {
    /// Years; days such as 20250131; seconds and milliseconds since 1970, from 2001 on.
    private static let ranges: [ClosedRange<Int64>] = [
        1500...2100, 15_000_101...21_001_231, 1_000_000_000...4_000_000_000, 1_000_000_000_000...4_000_000_000_000,
    ]

    /// Whether the numbers could be times, judging by their range or the column's name.
    static func couldInclude(_ numbers: ClosedRange<Int64>, _ name: String) -> Bool {
        ranges.contains { $0.contains(numbers.lowerBound) && $0.contains(numbers.upperBound) }
            || RoleNames.suggestsTime(name)
    }

    /// Whether a token is a date such as `27-Oct-2025`. Parsing one is slow, so most codes are ruled out before.
    static func isDate(_ token: UnsafeRawBufferPointer) -> Bool {
        var digits = 0
        for byte in token {
            digits = byte.isASCIIDigit ? digits + 1 : 0
            if digits > 4 { return false }
        }
        return token.contains(UInt8(ascii: "-")) && LocalisedDate(token) != nil
    }

    /// Whether a cell is a month or a time of day, such as `1949-01`, `Jan-10`, `2020Q1` and `00:01:10`.
    static func isMonthOrTime(_ cell: UnsafeRawBufferPointer) -> Bool {
        guard cell.count <= 12 else { return false }
        let parts = cell.split { !$0.isASCIIDigit }
        let first = parts.first?.count ?? 0
        let others = parts.dropFirst()
        if cell.allSatisfy({ $0.isASCIIDigit || $0 == UInt8(ascii: ":") }) {
            return (2...3).contains(parts.count) && first <= 3 && others.allSatisfy { $0.count == 2 }
        }
        // A year with a month or quarter, or a month name with a year.
        if first == 4, cell.count <= 7, cell[0].isASCIIDigit { return others.count == 1 && others.first!.count <= 2 }
        let letters = cell.prefix { $0 | 0x20 >= UInt8(ascii: "a") && $0 | 0x20 <= UInt8(ascii: "z") }
        return letters.count == 3 && parts.count == 1 && [2, 4].contains(first) && cell.count == 4 + first
            && MonthNames.month(String(decoding: letters, as: UTF8.self).lowercased()) != nil
    }
}
