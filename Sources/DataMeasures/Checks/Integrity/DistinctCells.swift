internal import DatasetReader
internal import TableIO

/// The distinct values of one column in one part, across all splits, as they appear in the files.
///
/// A value is identified by its value code, its index in the dictionary encoding and in the arrays.
struct DistinctCells: Sendable {
    /// The number of rows whose kind can be looked up in the time that parsing one number takes.
    private static let rowsPerParse = 16

    let name: String
    let splits: [Dataset.Split]
    /// Nil if it is not a text column. The arrays are then empty.
    let codes: ValueCodes?
    /// The number of rows with each value.
    let counts: [Int]
    /// Whether each value stands for a missing one, as `n/a` does.
    let isMissing: [Bool]
    let isNumber: [Bool]
    let isPunctuation: [Bool]
    let isGarbled: [Bool]
    /// The length of each value in Unicode scalars.
    let lengths: [Int]

    /// - Parameter shared: The part's cached encoding of the column, if `isUnconvertedText`.
    init(_ name: String, _ splits: [Dataset.Split], shared: ValueCodes?) {
        self.name = name
        self.splits = splits
        let columns = splits.map { $0.original(name)! }
        let codes = shared ?? (columns.allSatisfy { $0.isUTF8 || $0.count == 0 } ? ValueCodes(columns) : nil)
        self.codes = codes
        var counts = [Int](repeating: 0, count: codes?.count ?? 0)
        for rows in codes?.codes ?? [] { for code in rows where code >= 0 { counts[Int(code)] += 1 } }
        var isMissing = [Bool](repeating: false, count: counts.count)
        var isNumber = isMissing
        var isPunctuation = isMissing
        var isGarbled = isMissing
        var lengths = [Int](repeating: 0, count: counts.count)
        let typed = columns.compactMap(\.typedCache.stored)
        // With few distinct values, parsing each of them again is quicker than a pass over the rows.
        let hasFewValues = counts.count * Self.rowsPerParse < columns.reduce(0) { $0 + $1.count }
        let isTyped = typed.count == columns.count && !hasFewValues
        for (cells, rows) in zip(typed, codes?.codes ?? []) where isTyped && cells.count(of: .integer, .real) > 0 {
            for row in rows.indices where cells.kinds[row].isNumber { isNumber[Int(rows[row])] = true }
        }
        var plausibleMarkers: Set<Int32> = []
        codes?.forEachValue { code, cell in
            switch CellText.marker(cell)?.certainty {
            case .certain: isMissing[code] = true
            case .amongNumbers: plausibleMarkers.insert(Int32(code))
            case nil: break
            }
            if !isTyped { isNumber[code] = NumberParser.isNumber(cell) }
            isPunctuation[code] = CellText.isPunctuation(cell)
            isGarbled[code] = CellText.isGarbled(cell)
            lengths[code] = CellText.scalarCount(cell)
        }
        // The reader has decided whether a marker such as `unknown` is missing in this column.
        for (split, rows) in zip(splits, codes?.codes ?? []) where !plausibleMarkers.isEmpty {
            guard let read = split.table[name], !read.validity.isEmpty else { continue }
            for row in rows.indices where read.isNull(row) && plausibleMarkers.contains(rows[row]) {
                isMissing[Int(rows[row])] = true
            }
        }
        self.counts = counts
        self.isMissing = isMissing
        self.isNumber = isNumber
        self.lengths = lengths
        self.isPunctuation = isPunctuation
        self.isGarbled = isGarbled
    }

    init(_ name: String, in part: MeasuredData) {
        self.init(name, part.splits, shared: part.isUnconvertedText(name) ? part.valueCodes(name) : nil)
    }

    /// The codes of the values that do not stand for a missing one.
    var present: some Sequence<Int> { counts.indices.lazy.filter { [isMissing] in !isMissing[$0] } }

    /// The values with their numbers of rows.
    var stringCounts: StringCounts {
        var strings = StringCounts()
        codes?.forEachValue { strings.append($1, count: counts[$0]) }
        return strings
    }
}

extension MeasuredData {
    /// Whether a column is text that the reader has left as it is in the files.
    func isUnconvertedText(_ name: String) -> Bool {
        splits.allSatisfy { $0.originals[name] == nil && $0.table[name]!.isUTF8 }
    }
}
