internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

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
    /// Scripts without spaces have about two characters of three bytes in a word.
    private static let bytesPerUnspacedWord = 6.0

    private var cells = 0
    private var tokenBytes = 0
    private var words = 0.0
    private var wordBytes = 0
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
                    count(UnsafeRawBufferPointer(rebasing: cells[row].prefix(Self.maxCellBytes)))
                }
            }
        }
    }

    mutating func merge(_ other: ColumnSurvey) {
        cells += other.cells
        tokenBytes += other.tokenBytes
        words += other.words
        wordBytes += other.wordBytes
        areStrings = areStrings && other.areStrings
    }

    /// Whether the cells are natural language, whose meaning does not depend on case. A column's role does not say so:
    /// users also declare molecules and code as the text.
    var areSentences: Bool {
        cells > 0 && words >= Self.minWordsPerCell * Double(cells) && Double(wordBytes) >= Self.minBytesPerWord * words
            && Double(wordBytes) >= Self.minShareInWords * Double(tokenBytes)
    }

    private static func storesStrings(_ column: Column) -> Bool {
        let types = column.storedTypes
        return !types.isEmpty && types.indices.allSatisfy { types[$0] == .string || column.isNull($0) }
    }

    private mutating func count(_ cell: UnsafeRawBufferPointer) {
        cells += 1
        for token in cell.split(whereSeparator: { $0 <= 0x20 }) {
            tokenBytes += token.count
            // These are the first bytes of Thai, Chinese, Japanese and Korean characters, among others.
            let unspacedBytes = 3 * token.count { $0 == 0xE0 || (0xE3...0xED).contains($0) }
            guard 2 * unspacedBytes > token.count || Self.isWord(token) else { continue }
            words += max(1, (Double(unspacedBytes) / Self.bytesPerUnspacedWord).rounded(.down))
            wordBytes += token.count
        }
    }

    /// Whether a token has only letters between its punctuation, and no capital after a small letter.
    private static func isWord(_ token: Slice<UnsafeRawBufferPointer>) -> Bool {
        func isSmall(_ byte: UInt8) -> Bool { (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte) }
        func isCapital(_ byte: UInt8) -> Bool { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) }
        func isLetter(_ byte: UInt8) -> Bool { isSmall(byte) || isCapital(byte) || byte >= 0x80 }
        guard let first = token.firstIndex(where: isLetter), let last = token.lastIndex(where: isLetter),
            !token.contains(where: { $0.isASCIIDigit })
        else { return false }
        let letters = token[first...last]
        return letters.allSatisfy { isLetter($0) || $0 == UInt8(ascii: "'") || $0 == UInt8(ascii: "-") }
            && !zip(letters, letters.dropFirst()).contains { isSmall($0) && isCapital($1) }
    }
}
