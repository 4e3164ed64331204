internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore
package import TableIO

/// The cells of a column, each read by itself. One bad cell therefore does not turn the numbers around it into text.
package struct Cells: Sendable {
    package enum Kind: UInt8, CaseIterable, Sendable {
        case null
        /// Empty text or, unless all cells are read as text, one of the spellings of a null that pandas knows.
        case marker
        /// A word such as `?` or `unknown`. It counts as missing, but a program that expects a number fails on it.
        case placeholder
        case integer, real, boolean
        /// A time at midnight.
        case date
        case timestamp, text, binary

        var isMissing: Bool { rawValue <= Self.placeholder.rawValue }
        var isNumber: Bool { self == .integer || self == .real }
        var isTime: Bool { self == .date || self == .timestamp }
    }

    package enum Reading: Codable, Sendable {
        case text
        /// Numbers, booleans and times are recognised. `007` is text.
        case values
        /// As `values`, but `007` is 7.
        case numbers
    }

    /// Above this, neighbouring integers are one double.
    private static let maxExactInteger = 0x1p53

    private(set) var kinds: [Kind]
    /// The bits of each integer, boolean, real or time. Times are seconds since 1970.
    private var words: [UInt64]
    /// The column after the reader has normalised its numbers and dates.
    let column: Column
    /// The text that the file has, if it stores the column as text.
    let written: UTF8Column?
    /// The type of each of those texts in the file. Empty if its format has no types.
    let storedTypes: [Column.StoredType]
    /// How most of the column's numbers or dates are written, if the reader has rewritten any.
    package var usualNotation: String?

    /// - Parameter original: The column as it is in the file, if that differs.
    package init(_ column: Column, original: Column? = nil, as reading: Reading) {
        self.column = column
        let source = [original, column].lazy.compactMap(\.self).first(where: \.isUTF8)
        written = source?.asText()
        storedTypes = source?.storedTypes ?? []
        var kinds = [Kind](repeating: .null, count: column.count)
        var words = [UInt64](repeating: 0, count: column.count)
        func read(_ cell: (Int) -> (Kind, UInt64)) {
            for row in kinds.indices where !column.isNull(row) { (kinds[row], words[row]) = cell(row) }
        }
        switch column.storage {
        case _ where reading == .text && written != nil:
            written!.withCells { cells in read { (cells[$0].isEmpty ? .marker : .text, 0) } }
        case .utf8(let text): text.withCells { cells in read { Self.parse(cells[$0], reading) } }
        case .binary: read { _ in (.binary, 0) }
        case .int64(let values): read { (.integer, UInt64(bitPattern: values[$0])) }
        case .float64(let values): read { (values[$0].isNaN ? .null : .real, values[$0].bitPattern) }
        case .bool(let values): read { (.boolean, values[$0] ? 1 : 0) }
        }
        // Among numbers, the reader takes any frequent word for a missing value. A rule must still see it.
        if let source, original != nil, reading != .text, !column.validity.isEmpty {
            written!.withCells { cells in
                for row in kinds.indices where column.isNull(row) && !source.isNull(row) {
                    (kinds[row], words[row]) = Self.parse(cells[row], reading)
                }
            }
        }
        (self.kinds, self.words) = (kinds, words)
    }

    var count: Int { kinds.count }

    /// Reads these texts as values, even if they usually mark a missing one.
    package mutating func keep(_ values: Set<String>) {
        guard let written, values.contains(where: MissingMarkers.contains) else { return }
        for row in kinds.indices where kinds[row] == .marker || kinds[row] == .placeholder {
            if values.contains(written.string(row)) { kinds[row] = .text }
        }
    }

    /// How each number or date is written in the file; nil for other cells. Empty if the file does not store text.
    package var notations: [String?] {
        written?.withCells { cells in
            kinds.indices.map { row -> String? in
                if kinds[row].isNumber { return Notation.ofNumber(cells[row]) }
                return kinds[row].isTime ? Notation.ofDate(cells[row]) : nil
            }
        } ?? []
    }

    /// The value of a number, boolean or time.
    @inline(__always)
    func number(_ row: Int) -> Double {
        kinds[row] == .integer || kinds[row] == .boolean ? Double(integer(row)) : Double(bitPattern: words[row])
    }

    @inline(__always)
    func integer(_ row: Int) -> Int64 { Int64(bitPattern: words[row]) }

    /// The text of every cell: as the file has it, or else as a report shows it.
    var texts: UTF8Column { written ?? column.asText() }

    /// A hash of each cell's value, which is the same for `3` and `3.0` and in every file format.
    ///
    /// Baselines store these hashes, so they must not change between releases.
    ///
    /// - Parameters:
    ///   - rounds: Whether to round reals to single precision, which some files have.
    ///   - spellsOutMarkers: Whether words such as `None` are told apart, since they may be categories.
    func hashes(seed: UInt64 = 0, rounds: Bool = false, spellsOutMarkers: Bool = false) -> [UInt64] {
        let texts = kinds.contains(.binary) ? texts : written ?? UTF8Column()
        return texts.withCells { cells in
            kinds.indices.map { row in
                switch kinds[row] {
                case .text, .binary,
                    .marker where spellsOutMarkers, .placeholder where spellsOutMarkers:
                    return ByteHash.hash(cells[row], seed: seed)
                case .null, .marker, .placeholder: return ByteHash.hash(word: 0, seed: seed &+ 1)
                case .integer: return ByteHash.hash(word: words[row], seed: seed &+ 2)
                case .boolean: return ByteHash.hash(word: words[row], seed: seed &+ 3)
                case .date, .timestamp: return ByteHash.hash(word: words[row], seed: seed &+ 4)
                case .real:
                    let value = number(row)
                    if abs(value) < Self.maxExactInteger, value == value.rounded() {
                        return ByteHash.hash(word: UInt64(bitPattern: Int64(value)), seed: seed &+ 2)
                    }
                    // Long identifiers are parsed as reals, and only their text tells them apart.
                    if abs(value) >= Self.maxExactInteger, written != nil, !rounds {
                        return ByteHash.hash(cells[row], seed: seed)
                    }
                    return ByteHash.hash(word: (rounds ? Double(Float(value)) : value).bitPattern, seed: seed &+ 5)
                }
            }
        }
    }

    /// Reads a few texts as cells.
    package init(texts: [String]) { self.init(Column(name: "", storage: .utf8(UTF8Column(texts))), as: .values) }

    private static func parse(_ cell: UnsafeRawBufferPointer, _ reading: Reading) -> (Kind, UInt64) {
        switch NumberParser.parse(cell, readsCodes: reading == .numbers) {
        case .integer(let value): return (.integer, UInt64(bitPattern: value))
        case .real(let value): return (.real, value.bitPattern)
        case .missing: return (.marker, 0)
        case .other: break
        }
        if let value = BooleanCells.value(of: cell) { return (.boolean, value ? 1 : 0) }
        if let seconds = TimeParser.parse(cell), isCalendarDay(cell) {
            return (seconds.truncatingRemainder(dividingBy: 86_400) == 0 ? .date : .timestamp, seconds.bitPattern)
        }
        return (MissingMarkers.contains(cell) ? .placeholder : .text, 0)
    }

    /// The parser of times lets 30 February pass.
    private static func isCalendarDay(_ cell: UnsafeRawBufferPointer) -> Bool {
        ISO8601Parser.dateTime(UnsafeRawBufferPointer(rebasing: cell.prefix(10)))?.date.isValid ?? true
    }
}
