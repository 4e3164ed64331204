internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore
package import TableIO

/// A column's typed cells as rules and baselines read them, with the text that the file has.
package struct Cells: Sendable {
    package enum Reading: Codable, Sendable {
        case text
        /// Numbers, booleans and times are recognised. `007` is text.
        case values
        /// As `values`, but `007` is 7.
        case numbers
    }

    /// Above this, neighbouring integers are one double.
    private static let maxExactInteger = 0x1p53

    private(set) var typed: TypedCells
    /// The column after the reader has normalised its numbers and dates.
    let column: Column
    /// The text that the file has, if it stores the column as text.
    let written: UTF8Column?
    /// The type of each of those texts in the file. Empty if its format has no types.
    let storedTypes: [Column.StoredType]
    /// Rows with the same code are equal in every respect.
    let dictionary: CellDictionary?
    /// How most of the column's numbers or dates are written, if the reader has rewritten any.
    package var usualNotation: String?

    /// - Parameter original: The column as it is in the file, if that differs.
    package init(_ column: Column, original: Column? = nil, as reading: Reading) {
        self.column = column
        let source = [original, column].lazy.compactMap(\.self).first(where: \.isUTF8)
        written = source?.asText()
        dictionary = source?.dictionary
        storedTypes = source?.storedTypes ?? []
        if reading == .text, let written {
            typed = TypedCells(
                kinds: .tabulating(column.count) {
                    column.isNull($0) ? .null : written.range($0).isEmpty ? .marker : .text
                })
            return
        }
        typed = reading == .numbers ? column.typedWithCodes : column.typed
        // Among numbers, the reader takes any frequent word for a missing value. A rule must still see it.
        guard let source, original != nil, !column.validity.isEmpty, column.validity != source.validity else { return }
        typed = source.asText().withCells { [typed] cells in
            typed.replacing {
                guard column.isNull($0), !source.isNull($0) else { return nil }
                let cell = TypedCell(cells[$0], readsCodes: reading == .numbers)
                return cell.kind == .text && MissingMarker.matches(cells[$0]) ? TypedCell(.placeholder) : cell
            }
        }
    }

    var count: Int { typed.count }
    @inline(__always) var kinds: [TypedCells.Kind] { typed.kinds }

    /// Reads these texts as values, even if they usually mark a missing one.
    package mutating func keep(_ values: Set<String>) {
        guard let written, values.contains(where: MissingMarker.matches(text:)) else { return }
        typed = typed.replacing { row in
            kinds[row].isMissing && kinds[row] != .null && values.contains(written.string(row)) ? TypedCell(.text) : nil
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
    func number(_ row: Int) -> Double { typed.number(row) }

    @inline(__always)
    func integer(_ row: Int) -> Int64 { typed.integer(row) }

    /// The text of every cell: as the file has it, or else as a report shows it.
    var texts: UTF8Column { written ?? column.asText() }

    /// A hash of each cell's value, which is the same for `3` and `3.0` and in every file format.
    ///
    /// Baselines store these hashes, so they must not change between releases.
    ///
    /// - Parameters:
    ///   - rounds: Whether to round reals to single precision, which some files have.
    ///   - spellsOutMarkers: Whether words such as `None` are told apart, since they may be categories.
    func hashes(of rows: Range<Int>? = nil, seed: UInt64 = 0, rounds: Bool = false, spellsOutMarkers: Bool = false)
        -> [UInt64]
    {
        let rows = rows ?? 0..<count
        let typed = typed
        let isWritten = written != nil
        @inline(__always) func hash(integer: Int64) -> UInt64 {
            ByteHash.hash(word: UInt64(bitPattern: integer), seed: seed &+ 2)
        }
        @inline(__always) func hash(real: Double) -> UInt64 {
            if abs(real) < Self.maxExactInteger, real == Double(Int64(real)) { return hash(integer: Int64(real)) }
            return ByteHash.hash(word: (rounds ? Double(Float(real)) : real).bitPattern, seed: seed &+ 5)
        }
        // Most columns have cells of one kind.
        if typed.count(of: .integer) == count {
            return .tabulating(rows.count) { hash(integer: typed.integer(rows.lowerBound &+ $0)) }
        }
        if typed.count(of: .real) == count, rounds {
            return .tabulating(rows.count) { hash(real: typed.reals[rows.lowerBound &+ $0]) }
        }
        return (typed.counts[TypedCells.Kind.binary.index] > 0 ? texts : written ?? UTF8Column()).withCells { cells in
            .tabulating(rows.count) { index in
                let row = rows.lowerBound &+ index
                switch typed.kinds[row] {
                case .text, .binary,
                    .marker where spellsOutMarkers, .placeholder where spellsOutMarkers:
                    return ByteHash.hash(cells[row], seed: seed)
                case .null, .marker, .placeholder: return ByteHash.hash(word: 0, seed: seed &+ 1)
                case .integer: return hash(integer: typed.integer(row))
                case .boolean: return ByteHash.hash(word: UInt64(bitPattern: typed.integer(row)), seed: seed &+ 3)
                case .date, .timestamp: return ByteHash.hash(word: typed.number(row).bitPattern, seed: seed &+ 4)
                case .real:
                    let value = typed.number(row)
                    // Long identifiers are parsed as reals, and only their text tells them apart.
                    if abs(value) >= Self.maxExactInteger, isWritten, !rounds {
                        return ByteHash.hash(cells[row], seed: seed)
                    }
                    return hash(real: value)
                }
            }
        }
    }

    /// Passes the `hashes` of all rows in order, in blocks that fit the processor's cache.
    func forEachBlockOfHashes(
        seed: UInt64 = 0, rounds: Bool = false, spellsOutMarkers: Bool = false, _ body: (Range<Int>, [UInt64]) -> Void
    ) {
        func hash(_ rows: Range<Int>) -> [UInt64] {
            hashes(of: rows, seed: seed, rounds: rounds, spellsOutMarkers: spellsOutMarkers)
        }
        let blocks = (0..<count).blocks(of: 4096)
        guard let dictionary else {
            for rows in blocks { body(rows, hash(rows)) }
            return
        }
        let distinct = dictionary.firstRows.flatMap { hash($0..<$0 + 1) }
        for rows in blocks {
            body(rows, .tabulating(rows.count) { distinct[Int(dictionary.codes[rows.lowerBound &+ $0])] })
        }
    }

    /// Reads a few texts as cells.
    package init(texts: [String]) { self.init(Column(name: "", storage: .utf8(UTF8Column(texts))), as: .values) }
}
