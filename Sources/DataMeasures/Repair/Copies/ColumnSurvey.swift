internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO
internal import TextSimilarity

/// What a column holds, as far as that decides how cleaning compares its cells.
struct ColumnSurvey: Mergeable {
    /// The number of rows of each split whose words are counted.
    private static let sampleSize = 1000
    /// Only the start of a longer cell is read.
    private static let maxCellBytes = 2000
    private static let minWordsPerCell = 3.0
    /// Genotypes such as `Aa Bb cc` consist of letters too, but their tokens are shorter than words.
    private static let minBytesPerWord = 2.5
    /// Formulas, chess positions and programs have most of their bytes in tokens that are not words.
    private static let minShareInWords = 0.6

    private var tally = WordTally()
    /// Whether every file says that the cells are strings. A delimited file has no types.
    private(set) var areStrings = true

    /// - Parameter rowCounts: The rows of each whole split, so that all parts take the same sample as one machine.
    init(_ name: String, in part: MeasuredData, rowCounts: [Int]) {
        for (split, rowCount) in zip(part.splits, rowCounts) {
            guard let column = split.original(name), column.hasValues else { continue }
            areStrings = areStrings && Self.storesStrings(column)
            guard case .utf8(let texts) = column.storage else { continue }
            let step = max(1, rowCount / Self.sampleSize)
            texts.withCells { cells in
                for row in 0..<texts.count where split.ordinal(row).isMultiple(of: step) && !cells[row].isEmpty {
                    tally.add(UnsafeRawBufferPointer(rebasing: cells[row].prefix(Self.maxCellBytes)))
                }
            }
        }
    }

    mutating func merge(_ other: ColumnSurvey) {
        tally.add(other.tally)
        areStrings = areStrings && other.areStrings
    }

    /// Whether the cells are natural language, whose meaning does not depend on case. A column's role does not say so:
    /// users also declare molecules and code as the text.
    var areSentences: Bool {
        let wordBytes = Double(tally.wordBytes)
        return tally.texts > 0 && tally.words >= Self.minWordsPerCell * Double(tally.texts)
            && wordBytes >= Self.minBytesPerWord * tally.words
            && wordBytes >= Self.minShareInWords * Double(tally.tokenBytes)
    }

    private static func storesStrings(_ column: Column) -> Bool {
        let types = column.storedTypes
        return !types.isEmpty && types.indices.allSatisfy { types[$0] == .string || column.isNull($0) }
    }
}
