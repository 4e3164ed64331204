internal import DatasetReader
internal import MapReduce
internal import TableIO
internal import TextSimilarity

/// Short phrases such as "thank you", which people write independently of one another.
///
/// A text is one if it has at most four words, and is at most half as long as the dataset's texts are on average. So in
/// a list of names or keywords, none is.
extension PartitionedData {
    private static let maxSpaces = 3
    private static let maxBytes = 32

    /// For each of `splitPairs`, the rows that are stock phrases and occur in the other split.
    ///
    /// - Parameter variant: How rows are compared; nil for the words of their input.
    func sharedStockPhrases(_ variant: RowEquality?) throws -> [Int] {
        guard let pieces = try stockPhrases(variant) else { return splitPairs.map { _ in 0 } }
        return try SharedPieces(Self.name(variant), self, pieces: pieces).counts.map(\.rows)
    }

    /// For each split, the rows whose input is a stock phrase that an earlier row of the split has too.
    func repeatedStockPhrases() throws -> [Int] {
        guard let pieces = try stockPhrases(nil) else { return splits.map { _ in 0 } }
        let name = Self.name(nil) + ".repeats"
        return try parts.map(pieces).shuffled("\(name).pieces") { (piece: RowPiece) in piece.key.low }
            .reduce(name) { [splits = splits.indices] pieces in
                splits.map { split in
                    let keys = pieces.filter { $0.split == split && $0.words > 0 }.map(\.key)
                    return keys.count - Set(keys).count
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
        let maxBytes = min(Self.maxBytes, try meanBytes(of: columns) / 2)
        return { part in
            // Most datasets have no short texts, and need no keys.
            lazy var keys = variant.map(part.rowKeys)
            return part.splits.enumerated().flatMap { index, split -> [RowPiece] in
                let texts = columns.map { split.table[$0]!.asText() }
                let rows = (0..<split.rowCount).filter { row in
                    texts.reduce(0) { $0 + $1.range(row).count } <= maxBytes
                        && texts.reduce(0) { $0 + $1.bytes[$1.range(row)].count { $0 == 0x20 } } <= Self.maxSpaces
                }
                let corpus = NGramCorpus(split.table[columns[0]]!.rows(rows), threads: 1)
                return rows.enumerated().map { position, row in
                    let words = corpus.contentHashes[position]
                    return RowPiece(
                        key: keys?[index][row] ?? RowKey(high: words, low: words), owner: UInt64(index),
                        ordinal: split.ordinal(row), split: Int16(index), kind: 0, words: corpus.wordCounts[position])
                }
            }
        }
    }
}
