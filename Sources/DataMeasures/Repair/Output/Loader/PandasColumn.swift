internal import DatasetReader
internal import TableIO

/// What pandas must be told about a column of delimited files to keep its values.
///
/// pandas guesses a type for each block of rows, and `datasets` converts all blocks to the type of the first. That
/// turns `007` into 7, and fails if a word follows a block of numbers.
struct PandasColumn {
    private struct Kinds: OptionSet {
        let rawValue: UInt8

        static let missing = Kinds(rawValue: 1)
        static let boolean = Kinds(rawValue: 2)
        static let integer = Kinds(rawValue: 4)
        /// An integer that a double may not hold.
        static let longInteger = Kinds(rawValue: 8)
        static let real = Kinds(rawValue: 16)
        /// Text that pandas takes for a number.
        static let code = Kinds(rawValue: 32)
        static let text = Kinds(rawValue: 64)
    }

    /// pandas' default `na_values`.
    private static let missingWords = Set(
        [
            "#N/A", "#N/A N/A", "#NA", "-1.#IND", "-1.#QNAN", "-NaN", "-nan", "1.#IND", "1.#QNAN", "<NA>", "N/A", "NA",
            "NULL", "NaN", "None", "n/a", "nan", "null",
        ])
    private static let maxWordLength = 8
    /// A double holds every integer of this many digits.
    private static let maxExactLength = 15
    /// `datasets` asks for this many rows at a time.
    private static let chunkLength = 10_000
    /// pandas divides a chunk further if it has more cells than this.
    private static let maxBlockCells = 1 << 20

    let name: String
    /// The kinds of cells in each block. Words such as `NA` count as missing.
    private var blocks: [(kinds: Kinds, words: Set<String>, setsType: Bool)] = []
    private var kinds: Kinds = []
    /// The words in the column that pandas takes for missing values.
    private var words: Set<String> = []
    /// The `words` that Quorum has read as missing.
    private var markers: Set<String> = []

    init(name: String) { self.name = name }

    /// Adds the column's cells in one file.
    ///
    /// - Parameters:
    ///   - width: The number of columns in the file.
    ///   - isFirst: Whether `datasets` may read this file first.
    ///   - isMissing: Whether Quorum has read a row's cell as missing.
    mutating func add(_ column: UTF8Column, width: Int, isFirst: Bool, isMissing: (Int) -> Bool) {
        var blockLength = 1
        while blockLength * 2 < Self.maxBlockCells / width { blockLength *= 2 }
        column.withCells { cells in
            for row in 0..<column.count {
                if (row % Self.chunkLength).isMultiple(of: blockLength) { blocks.append(([], [], isFirst && row == 0)) }
                let cell = cells[row]
                var kind = Kinds.missing
                if let word = Self.missingWord(cell) {
                    words.insert(word)
                    blocks[blocks.count - 1].words.insert(word)
                    if isMissing(row) { markers.insert(word) }
                } else if !cell.isEmpty {
                    kind = Self.kind(of: cell)
                }
                blocks[blocks.count - 1].kinds.insert(kind)
                kinds.insert(kind)
            }
        }
    }

    // MARK: - Arguments

    /// The type to declare. pandas cannot read missing values into declared integers or booleans.
    var type: String {
        guard !isText else { return "string" }
        if kinds.contains(.boolean) { return kinds.contains(.missing) ? "string" : "bool" }
        return kinds.isDisjoint(with: [.real, .missing]) ? "int64" : "float64"
    }

    /// Whether `datasets` could change a value, or fail, unless the type is declared.
    var needsType: Bool {
        guard !values.isEmpty else { return !textWords.isEmpty && blocks.contains { $0.setsType && $0.words.isEmpty } }
        return blocks.contains { block in
            guard isText else {
                if kinds.contains(.boolean) { return block.setsType && block.kinds == .missing }
                return block.setsType && kinds.contains(.real) && block.kinds == .integer
            }
            let hasText = block.kinds.contains(.text) || !block.words.isDisjoint(with: textWords)
            return !hasText && (block.setsType || block.kinds != .missing)
        }
    }

    /// Whether pandas would take some of the column's texts for missing values, such as a class named `None`.
    var needsMissingValues: Bool { !textWords.isEmpty }

    /// The cells that are missing values.
    var missingValues: [String] { [""] + words.subtracting(textWords).sorted() }

    // MARK: - Cells

    private var values: Kinds { kinds.subtracting(.missing) }

    private var isText: Bool {
        let areExactIntegers = kinds.isSubset(of: [.integer, .longInteger])
        return values.isEmpty || !(values == .boolean || values.isSubset(of: [.integer, .real]) || areExactIntegers)
    }

    /// The `words` that are values. Among numbers and booleans, all are missing.
    private var textWords: Set<String> {
        values.isEmpty || !values.isDisjoint(with: [.text, .code]) ? words.subtracting(markers) : []
    }

    private static func missingWord(_ cell: UnsafeRawBufferPointer) -> String? {
        // Every such word has an N.
        guard cell.count <= maxWordLength, cell.contains(where: { $0 | 0x20 == UInt8(ascii: "n") }) else { return nil }
        let word = String(decoding: cell, as: UTF8.self)
        return missingWords.contains(word) ? word : nil
    }

    private static func kind(of cell: UnsafeRawBufferPointer) -> Kinds {
        if BooleanCells.value(of: cell) != nil { return .boolean }
        guard cell.allSatisfy(isInPlainNumber) else { return isInfinity(cell) ? .real : .text }
        switch TypedCell(cell).kind {
        case .integer: return cell.count > maxExactLength ? .longInteger : .integer
        // Quorum reads an integer beyond 64 bits as a real, but keeps its digits.
        case .real: return cell.contains { $0 == UInt8(ascii: ".") || isExponent($0) } ? .real : .code
        default: return Double(trimmed(cell)) == nil ? .text : .code
        }
    }

    private static func isInPlainNumber(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "0"..."9", "+", "-", ".", "e", "E", " ", "\t": true
        default: false
        }
    }

    private static func isExponent(_ byte: UInt8) -> Bool { byte | 0x20 == UInt8(ascii: "e") }

    private static func isInfinity(_ cell: UnsafeRawBufferPointer) -> Bool {
        guard cell.prefix(2).contains(where: { $0 | 0x20 == UInt8(ascii: "i") }), cell.count <= "-infinity".count else {
            return false
        }
        return Double(String(decoding: cell, as: UTF8.self))?.isInfinite == true
    }

    private static func trimmed(_ cell: UnsafeRawBufferPointer) -> String {
        let parts = cell.split { $0 == .space || $0 == .tab }
        return String(decoding: parts.count == 1 ? parts[0] : cell[...], as: UTF8.self)
    }
}
