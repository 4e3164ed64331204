internal import DatasetReader
internal import MapReduce
internal import Statistics
internal import TableIO
internal import TextSimilarity

/// Phrases such as "thank you" or "a dog runs on the beach", which people write independently of one another.
///
/// A text is one if it has at most four words and half the mean length of the dataset's texts, or if its words are few
/// and common (`WordRarity`). So in a list of names or keywords, none is.
extension PartitionedData {
    private static let maxSpaces = 3
    private static let maxBytes = 32
    /// A longer text is distinctive, whatever its words.
    private static let maxCommonBytes = 100

    /// For each of `splitPairs`, the rows that are stock phrases and occur in the other split. None count as such if they
    /// do so clearly more often than the other split's own rows recur.
    ///
    /// - Parameter variant: How rows are compared; nil for the words of their input.
    func sharedStockPhrases(_ variant: RowEquality?) throws -> [Int] {
        guard let pieces = try stockPhrases(variant) else { return splitPairs.map { _ in 0 } }
        let (shared, recurring) = try together(
            { try SharedPieces(Self.name(variant), self, pieces: pieces).counts.map(\.rows) },
            { try repeats(variant, pieces).map(\.rows) })
        return zip(splitPairs, shared).map { pair, rows in
            let (sizes, usual) = ([pair.from, pair.other].map { splits[$0].rowCount }, recurring[pair.other])
            let excess = Double(rows) / Double(max(1, sizes[0])) - Double(usual) / Double(max(1, sizes[1]))
            let test = ChiSquare.likelihoodRatio([[rows, sizes[0] - rows], [usual, sizes[1] - usual]])
            return excess >= 0.01 && test.statistic >= 16 ? 0 : rows
        }
    }

    /// For each split, the rows whose input is a stock phrase that an earlier row of the split has too.
    func repeatedStockPhrases() throws -> [Int] {
        guard let pieces = try stockPhrases(nil) else { return splits.map { _ in 0 } }
        return try repeats(nil, pieces).map(\.surplus)
    }

    func releaseStockPhrases() { releasePartValues(startingWith: "stock_phrases.") }

    private struct Repeats: Mergeable {
        /// The rows whose phrase another row of their split has, and those of them that are not the first.
        var rows: Int
        var surplus: Int

        mutating func merge(_ other: Repeats) { (rows, surplus) = (rows + other.rows, surplus + other.surplus) }
    }

    private func repeats(_ variant: RowEquality?, _ pieces: @escaping (MeasuredData) -> [RowPiece]) throws -> [Repeats]
    {
        let name = Self.name(variant) + ".repeats"
        return try parts.map(pieces).shuffled("\(name).pieces") { (piece: RowPiece) in piece.key.low }
            .reduce(name) { [splits = splits.indices] pieces in
                splits.map { split in
                    let own = pieces.filter { $0.split == split && (variant != nil || $0.words > 0) }
                    let counts = Dictionary(own.map { ($0.key, 1) }, uniquingKeysWith: +).values
                    return Repeats(rows: counts.filter { $0 > 1 }.reduce(0, +), surplus: own.count - counts.count)
                }
            }.get()
    }

    private static func name(_ variant: RowEquality?) -> String { "stock_phrases.\(variant?.rawValue ?? "words")" }

    /// Lists the stock phrases of a part; nil if the dataset can have none.
    private func stockPhrases(_ variant: RowEquality?) throws -> ((MeasuredData) -> [RowPiece])? {
        let columns = variant.map { comparedColumns($0).filter { $0 != labelColumn } } ?? [roles.text!.column]
        guard !columns.isEmpty, columns.allSatisfy(textColumns.contains), !roles.textIsAnswer,
            variant != nil || schema.hasInputText || !schema.hasParts
        else { return nil }
        // A translation, or a list of tags, adds nothing to how distinctive its sentence is.
        let telling = [.translation, .tokens].contains(schema.shape) ? Array(columns.prefix(1)) : columns
        let (meanBytes, rarity) = try together(
            { try self.meanBytes(of: columns) },
            { try modelSample().result("word_rarity\(telling)") { WordRarity($0, columns: telling) }.get() })
        let maxBytes = min(Self.maxBytes, meanBytes / 2)
        func pieces(in part: MeasuredData) -> [RowPiece] {
            // Most datasets have no short texts, and need no keys.
            lazy var keys = variant.map(part.rowKeys)
            return part.splits.enumerated().flatMap { index, split -> [RowPiece] in
                let phrases = oncePerPart("stock_phrases.\(index).\(columns)") {
                    UTF8Column.withCells(columns.map { split.table[$0]!.asText() }) {
                        Self.phrases(in: $0, rows: split.rowCount, telling: telling.count, maxBytes: maxBytes, rarity)
                    }
                }
                return phrases.map { row, hash, words in
                    RowPiece(
                        key: keys?[index][row] ?? RowKey(high: hash, low: hash), owner: UInt64(index),
                        ordinal: split.ordinal(row), split: Int16(index), kind: 0,
                        words: split.table[columns[0]]!.isNull(row) ? -1 : Int32(words))
                }
            }
        }
        return { [unowned self] part in oncePerPart(Self.name(variant)) { pieces(in: part) } }
    }

    /// The rows that are stock phrases, with the hash and the number of the words in their first column.
    ///
    /// - Parameter telling: How many of the columns, from the first, can make a row distinctive by their words.
    private static func phrases(
        in columns: [CellBytes], rows: Int, telling: Int, maxBytes: Int, _ rarity: WordRarity
    ) -> [(row: Int, hash: UInt64, words: Int)] {
        var (hasher, words) = (WordHasher(), [UInt64]())
        let telling = Array(columns[..<telling])
        return (0..<rows).compactMap { row in
            guard telling.reduce(0, { $0 + $1[row].count }) <= maxCommonBytes else { return nil }
            words.removeAll(keepingCapacity: true)
            for cells in telling {
                hasher.read(cells[row])
                words += hasher.words
            }
            let isPhrase =
                columns.reduce(0) { $0 + $1[row].count } <= maxBytes
                && columns.reduce(0) { $0 + $1[row].count { $0 == 0x20 } } <= maxSpaces
            guard isPhrase || rarity.isCommon(words) else { return nil }
            if telling.count > 1 { hasher.read(telling[0][row]) }
            return (row, hasher.contentHash, hasher.words.count)
        }
    }
}
