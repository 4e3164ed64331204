internal import MapReduce
internal import TableIO

/// Scans every cell of a column that appears to be numeric, before it is converted.
struct NumericColumnScan: Mergeable {
    private struct Cell: Codable {
        let position: RowPosition
        let text: String
    }

    /// Unrecognised words count as missing values only if the column has at least this many distinct numbers. With
    /// fewer, it is probably categorical.
    private static let minDistinct = 10
    private static let maxWords = 2
    /// With more distinct values than this, a column has enough numbers whatever its words are.
    static let maxValuesNeeded = minDistinct + maxWords

    /// How commas and points are used, per table.
    private var evidence: [NumberFormat.Evidence]
    private var units: Set<String> = []
    private var missingMarkers: Set<[UInt8]> = []
    private var rows = 0
    private var numbers = 0
    private var missing = 0
    private var areAllPlain = true
    /// Whether the current column is known to use decimal points, so that plain numbers add no evidence.
    private var hasDecimalPoints = false
    /// Cells that are neither numbers nor missing.
    private var wordCounts: [String: Int] = [:]
    /// The first such cell, and how many there are.
    private var first: Cell?
    private var nonNumbers = 0
    /// Whether the column begins with too many of them.
    private var hasGivenUp = false

    /// - Parameter parts: nil for a table without the column.
    init(_ parts: [PartColumn?]) {
        evidence = parts.map { _ in NumberFormat.Evidence() }
        // Only a part that holds the first rows of the column can judge them.
        var hasEarlierTables = true
        for (table, part) in parts.enumerated() {
            guard let part, case .utf8(let text) = part.column.storage else { continue }
            hasDecimalPoints = false
            let kinds = part.column.typed.kinds
            text.withCells { cells in
                for row in 0..<text.count where kinds[row] != .null {
                    rows += 1
                    if kinds[row] == .integer || kinds[row] == .real && hasDecimalPoints {
                        numbers += 1
                        continue
                    }
                    guard !addNumber(cells[row], isPlain: kinds[row].isNumber, table: table) else { continue }
                    addWord(cells[row], at: part.position(row))
                    // Give up once the non-numeric cells are both varied and more than about 5% of the rows.
                    let isText = wordCounts.count > Self.maxWords && nonNumbers * 20 > rows + 20
                    hasGivenUp = isText && hasEarlierTables && part.ordinal(row) == row
                    if hasGivenUp { return }
                }
            }
            if hasGivenUp { return }
            hasEarlierTables = hasEarlierTables && text.count == part.totalRows
        }
    }

    mutating func merge(_ other: NumericColumnScan) {
        evidence.merge(other.evidence)
        for unit in other.units where units.count < 3 { units.insert(unit) }
        missingMarkers.formUnion(other.missingMarkers)
        rows += other.rows
        numbers += other.numbers
        missing += other.missing
        areAllPlain = areAllPlain && other.areAllPlain
        for (word, count) in other.wordCounts where wordCounts.count <= Self.maxWords {
            wordCounts[word, default: 0] += count
        }
        first = [first, other.first].compactMap { $0 }.min { $0.position < $1.position }
        nonNumbers += other.nonNumbers
        hasGivenUp = hasGivenUp || other.hasGivenUp
    }

    /// - Parameter isPlain: whether `NumberParser` reads the cell as a number.
    /// - Returns: whether the cell is a number or missing.
    private mutating func addNumber(_ cell: UnsafeRawBufferPointer, isPlain: Bool, table: Int) -> Bool {
        if MissingMarker.matches(cell) {
            missing += 1
            missingMarkers.insert(Array(cell))
            return true
        }
        if let number = LocalisedNumber(cell) {
            numbers += 1
            areAllPlain = areAllPlain && isPlain
            evidence[table].add(number)
            hasDecimalPoints = evidence[table].provenSeparator == .point
            if units.count < 3, !number.unit.isEmpty { units.insert(number.unit) }
            return true
        }
        return isPlain
    }

    private mutating func addWord(_ cell: UnsafeRawBufferPointer, at position: RowPosition) {
        if first == nil { first = Cell(position: position, text: String(decoding: cell.prefix(1024), as: UTF8.self)) }
        nonNumbers += 1
        if wordCounts.count <= Self.maxWords {
            wordCounts[String(decoding: cell.prefix(64), as: UTF8.self), default: 0] += 1
        }
    }

    /// The column's type, and the missing-value markers that also apply to the dataset's text columns.
    ///
    /// - Parameter values: the column's values, up to `maxValuesNeeded`.
    func result(values: LazySummary<FewValues>) -> (InferredType, Set<[UInt8]>) {
        guard !hasGivenUp else { return (.unchanged, []) }
        func haveManyNumbers() -> Bool {
            guard let values = values.value.values else { return true }
            return values.count { wordCounts[$0.text] == nil } >= Self.minDistinct
        }
        // The standard markers, such as `NA`, which are returned even if this column is not converted.
        let standardMarkers = missingMarkers.filter { $0.withUnsafeBytes { TypedCell($0).kind == .marker } }
        if let first, !(wordsResembleMissingMarkers && haveManyNumbers()) {
            let isReported =
                nonNumbers * 20 <= rows
                || wordCounts.count <= Self.maxWords && numbers > nonNumbers && haveManyNumbers()
            return (isReported ? .mostlyNumbers(first: first.text, count: nonNumbers) : .unchanged, [])
        }
        guard numbers > missing, units.count < 2 else { return (.unchanged, numbers > 0 ? standardMarkers : []) }
        if let marker = dashMarker {
            let isCode = missing * 20 > rows
            return (
                isCode
                    ? .mostlyNumbers(first: marker, count: missing) : .numbers(evidence: evidence, missing: [marker]),
                []
            )
        }
        // A spreadsheet's error is a fault rather than a gap, so the report names it.
        let errors = missingMarkers.map { String(decoding: $0, as: UTF8.self) }.filter { $0.hasPrefix("#") }
        return (.numbers(evidence: evidence, missing: Set(wordCounts.keys).union(errors)), missingMarkers)
    }

    /// The marker, if dashes such as `--` are the only exception among plain numbers. Other tools read such a column as
    /// text, so the report points it out. In more than 5% of the rows, the dashes are a code and the column stays text.
    private var dashMarker: String? {
        guard areAllPlain, wordCounts.isEmpty, missingMarkers.count == 1, let word = missingMarkers.first,
            word.count > 1,
            word.allSatisfy({ $0 == UInt8(ascii: "-") })
        else { return nil }
        return String(decoding: word, as: UTF8.self)
    }

    /// Whether the non-numeric cells look like missing-value markers: one or two frequent words without digits.
    private var wordsResembleMissingMarkers: Bool {
        wordCounts.count <= Self.maxWords && nonNumbers * 20 > rows && numbers > nonNumbers + missing
            && wordCounts.allSatisfy { word, count in
                // A single letter is a meaningful code, such as `T` for a trace of rain.
                count > 1 && (2..<64).contains(word.utf8.count) && !word.contains(where: \.isNumber)
            }
    }
}
