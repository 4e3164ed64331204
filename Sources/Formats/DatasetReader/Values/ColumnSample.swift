internal import MapReduce
internal import TableIO

/// Samples a column across all splits to see whether it may hold numbers or dates.
struct ColumnSample: Mergeable {
    enum Kind { case plainNumbers, localisedNumbers, dates, mostlyNumbers, other }

    /// Cells sampled per split.
    private static let size = 100
    /// More distinct words than this among numbers are real values, not missing-value markers.
    private static let maxWords = 2

    /// The number of text cells sampled, and how many were plain numbers, localised numbers and dates.
    private var texts = 0
    private var plainTexts = 0
    private var localised = 0
    private var dates = 0
    /// The tables in which the column has more than nulls.
    private(set) var tablesWithValues: Set<Int> = []
    /// Those of them in which it is not text, and in which it is numeric. Each counts as one sampled cell.
    private var typedTables: Set<Int> = []
    private var numericTables: Set<Int> = []
    /// The first few distinct cells that are neither numbers nor dates.
    private var words: Set<String> = []
    /// The cells that say true or false in any case, and their spellings.
    private var booleans = 0
    private var booleanSpellings: Set<String> = []
    private var spellings: Set<ISO8601Cell.Spelling> = []
    /// The byte lengths of ISO 8601 cells, plus 0 if there is a localised date.
    private var lengths: Set<Int> = []

    init(_ parts: [PartColumn]) {
        for part in parts where part.column.hasValues {
            tablesWithValues.insert(part.table)
            guard case .utf8(let text) = part.column.storage else {
                typedTables.insert(part.table)
                if part.column.isNumeric { numericTables.insert(part.table) }
                continue
            }
            text.withCells { cells in
                for row in part.rows(in: .evenlySpaced(Self.size))
                where !part.column.isNull(row) && !MissingMarker.matches(cells[row]) {
                    add(cells[row])
                }
            }
        }
    }

    mutating func merge(_ other: ColumnSample) {
        texts += other.texts
        plainTexts += other.plainTexts
        localised += other.localised
        dates += other.dates
        booleans += other.booleans
        booleanSpellings.formUnion(other.booleanSpellings)
        tablesWithValues.formUnion(other.tablesWithValues)
        typedTables.formUnion(other.typedTables)
        numericTables.formUnion(other.numericTables)
        for word in other.words where words.count <= Self.maxWords { words.insert(word) }
        spellings.formUnion(other.spellings)
        lengths.formUnion(other.lengths)
    }

    private var sampled: Int { texts + typedTables.count }
    private var plain: Int { plainTexts + numericTables.count }

    var isEmpty: Bool { sampled == 0 }

    private mutating func add(_ cell: UnsafeRawBufferPointer) {
        texts += 1
        if BooleanCells.value(of: cell) != nil {
            booleans += 1
            booleanSpellings.insert(String(decoding: cell, as: UTF8.self))
        }
        if NumberParser.isNumber(cell) {
            plainTexts += 1
        } else if let text = ISO8601Cell(cell) {
            dates += 1
            spellings.insert(text.spelling)
            lengths.insert(cell.count)
        } else if LocalisedDate(cell) != nil {
            dates += 1
            lengths.insert(0)
        } else if LocalisedNumber(cell) != nil {
            localised += 1
        } else if words.count <= Self.maxWords {
            words.insert(String(decoding: cell.prefix(64), as: UTF8.self))
        }
    }

    var kind: Kind {
        guard sampled > 0 else { return .other }
        if plain == sampled { return .plainNumbers }
        if plain + localised == sampled { return .localisedNumbers }
        if dates > 0, dates + plain == sampled { return .dates }
        let numbers = plain + localised
        // Mostly numeric means 90%, or a majority if the rest could be missing-value markers.
        return numbers * 10 >= sampled * 9 || numbers * 2 > sampled && words.count <= Self.maxWords
            ? .mostlyNumbers : .other
    }

    /// Whether the cells are booleans, and one value is spelled in two ways, such as `TRUE` and `True`.
    var hasMixedBooleans: Bool {
        booleans == texts && Set(booleanSpellings.map { $0.lowercased() }).count < booleanSpellings.count
    }

    /// The common length of the cells, if they are all dates in the same format.
    var lengthOfDates: Int? { dates == sampled && spellings.count == 1 && lengths.count == 1 ? lengths.first : nil }
}
