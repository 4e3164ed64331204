internal import DatasetReader
internal import MapReduce
internal import TableIO
internal import TextSimilarity

/// The distinct texts of a table's column, ordered by their first row, with the number of rows that have each.
struct DistinctTexts: Codable {
    let texts: PackedColumn
    let counts: [Int]
    /// The first rows of each text in turn. `ends` delimits the texts.
    private let ordinals: [Int]
    private let ends: [Int]

    /// - Parameters:
    ///   - chosen: The rows to take, in ascending order.
    ///   - limit: The number of rows to remember for each text. The first always is.
    init(_ split: Dataset.Split, column name: String, rows chosen: [Int], limit: Int) {
        let column = chosen.count == split.rowCount ? split.table[name]! : split.table[name]!.rows(chosen)
        let codes = ValueCodes([Column(name: name, storage: .utf8(column.asText()), validity: column.validity)])
        var rows = [[Int]](repeating: [], count: codes.count)
        for (row, code) in zip(chosen, codes.codes[0]) where code >= 0 && rows[Int(code)].count < max(1, limit) {
            rows[Int(code)].append(split.ordinal(row))
        }
        self.init(codes.values, counts: codes.counts(table: 0), rows: rows)
    }

    init(merging pieces: [DistinctTexts], limit: Int) {
        let codes = ValueCodes(pieces.map(\.texts.column) + [Column(nulls: 0, name: "")])
        var counts = [Int](repeating: 0, count: codes.count)
        var rows = [[Int]](repeating: [], count: codes.count)
        for (piece, codes) in zip(pieces, codes.codes) {
            for (text, code) in codes.enumerated() {
                counts[Int(code)] += piece.counts[text]
                rows[Int(code)] = Array(
                    (rows[Int(code)] + piece.firstOrdinals(of: text)).sorted().prefix(max(1, limit)))
            }
        }
        let order = rows.indices.sorted { rows[$0][0] < rows[$1][0] }
        self.init(codes.values.rows(order), counts: order.map { counts[$0] }, rows: order.map { rows[$0] })
    }

    private init(_ texts: Column, counts: [Int], rows: [[Int]]) {
        self.texts = PackedColumn(texts)
        self.counts = counts
        ordinals = rows.flatMap { $0 }
        ends = rows.reduce(into: []) { $0.append(($0.last ?? 0) + $1.count) }
    }

    func firstOrdinals(of text: Int) -> [Int] { Array(ordinals[(text == 0 ? 0 : ends[text - 1])..<ends[text]]) }

    /// Texts with the same words go to the same bucket, where they count as one towards boilerplate.
    func divided(among buckets: Buckets) -> [Int: DistinctTexts] {
        let hashes = NGramCorpus(texts.column, threads: 1).contentHashes(threads: 1)
        return buckets.divide(counts.indices) { hashes[$0] }.mapValues { taken in
            DistinctTexts(texts.column.rows(taken), counts: taken.map { counts[$0] }, rows: taken.map(firstOrdinals))
        }
    }
}
