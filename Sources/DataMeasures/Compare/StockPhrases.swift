internal import DatasetReader
internal import TableIO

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
        let columns = variant.map { comparedColumns($0).filter { $0 != labelColumn } } ?? [roles.text!.column]
        guard !columns.isEmpty, columns.allSatisfy(textColumns.contains), !roles.textIsAnswer,
            variant != nil || schema.hasInputText || !schema.hasParts
        else { return splitPairs.map { _ in 0 } }
        let name = "stock_phrases.\(variant?.rawValue ?? "words")"
        let bytes = try parts.reduce("\(name).bytes") { part in
            columns.flatMap(part.columns(named:)).reduce(0) { $0 + $1.asText().bytes.count }
        }.get()
        let maxBytes = min(Self.maxBytes, bytes / max(1, rowCount) / 2)
        return try SharedPieces(name, self) { part in
            // Most datasets have no short texts, and need no keys.
            lazy var keys = variant.map(part.rowKeys)
            return part.splits.enumerated().flatMap { index, split -> [RowPiece] in
                let texts = columns.map { split.table[$0]!.asText() }
                let rows = (0..<split.rowCount).filter { row in
                    texts.reduce(0) { $0 + $1.range(row).count } <= maxBytes
                        && texts.reduce(0) { $0 + $1.bytes[$1.range(row)].count { $0 == 0x20 } } <= Self.maxSpaces
                }
                let words = NGramCorpus(split.table[columns[0]]!.rows(rows), threads: 1).contentHashes
                return zip(rows, words).map { row, words in
                    RowPiece(
                        key: keys?[index][row] ?? RowKey(high: words, low: words), owner: UInt64(index),
                        ordinal: split.ordinal(row), split: Int16(index), kind: 0)
                }
            }
        }.counts.map(\.rows)
    }
}
