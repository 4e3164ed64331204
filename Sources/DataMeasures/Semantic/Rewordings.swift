internal import DatasetReader
internal import QuorumCore
internal import SemanticSimilarity
internal import TableIO
internal import TextSimilarity

/// The rows that say the same in other words, for `leakage.semantic` and `duplicates.semantic`.
///
/// Pairs that other checks report are left out: near duplicates, and inputs that share a part such as their passage.
struct Rewordings {
    typealias Pair = RewordingSearch.Pair

    /// Without vectors, more rows are compared only on request.
    private static let maxDefaultRows = 200_000
    /// A part that more rows have is an instruction, which makes no two of them stand out.
    static let maxRowsOfSharedPart = 20

    /// The number of rows whose vector was computed without the part that tells them from another row.
    let rowsCutOff: Int

    private unowned let data: MeasuredData
    private let texts: [Column]?
    private let search: RewordingSearch
    private let numbers: RowNumbers
    /// The rows of each split, and then of the reference.
    private let tables: [[Int]]

    static func reasonToSkip(_ data: MeasuredData) -> String? {
        guard data.settings.embeddings == nil else { return nil }
        if let reason = data.reasonForNoProse { return reason }
        if data.roles.textIsAnswer || data.schema.hasParts && !data.schema.hasInputText {
            return "the inputs are not texts"
        }
        let isLarge = data.input.tables.reduce(0) { $0 + $1.rowCount } > maxDefaultRows
        return isLarge && !data.settings.isThorough
            ? "more than \(Wording.count(maxDefaultRows)) rows are compared only with \(option: .thorough)" : nil
    }

    static let reasonForTooFew =
        "it takes \(RewordingSearch.minTexts) different texts to tell which are unusually alike"

    /// - Parameter splits: The `RowNumbers` in each split, to search as if the data were divided like that.
    init(_ data: MeasuredData, splits: [[Int]]? = nil) {
        self.data = data
        numbers = RowNumbers(data.input)
        let given = numbers.ranges.map { Array($0) }
        tables = splits.map { $0 + given[data.splits.count...] } ?? given
        let texts = data.input.textsToEmbed
        self.texts = texts
        rowsCutOff = data.settings.embeddings.map { SharedOpenings(texts ?? []).rowsCutOff(in: $0.vectors) } ?? 0
        search = RewordingSearch(
            texts: texts?.map(PackedTexts.init), vectors: data.settings.embeddings?.vectors,
            tables: tables, threads: data.settings.threads)
    }

    /// Nil if there are too few texts.
    ///
    /// - Parameter other: A split, which may be the same, or one more than the last for the reference.
    func pairs(of split: Int, in other: Int) -> [Pair]? {
        numberedPairs(of: split, in: other)?.map { numbered in
            var pair = numbered
            pair.rows = numbered.rows.map { numbers.place(of: $0).row }
            pair.twins = numbered.twins.map { numbers.place(of: $0).row }
            return pair
        }
    }

    /// The same pairs, by their `RowNumbers`.
    func numberedPairs(of split: Int, in other: Int) -> [Pair]? {
        guard var pairs = search.pairs(of: split, in: other) else { return nil }
        guard let first = pairs.first, numbers.place(of: first.twins[0]).split < data.splits.count, let texts else {
            return pairs
        }
        func code(of number: Int, in codes: [[Int32]]) -> Int32 {
            let (split, row) = numbers.place(of: number)
            return codes[split][row]
        }
        if let similar = data.similarRows {
            let copies = Set((similar.near + similar.contained).map { min($0.a, $0.b)...max($0.a, $0.b) })
            pairs.removeAll { pair in
                let a = code(of: pair.rows[0], in: similar.classOfRow)
                let b = code(of: pair.twins[0], in: similar.classOfRow)
                return a >= 0 && a == b || copies.contains(min(a, b)...max(a, b))
            }
        }
        for part in data.schema.joinedInput where data.schema.joinedInput.count > 1 && part.role != .choices {
            let values = data.valueCodes(part.column)
            let counts = Dictionary(tables[other].map { (code(of: $0, in: values.codes), 1) }, uniquingKeysWith: +)
            pairs.removeAll { pair in
                let (split, row) = numbers.place(of: pair.rows[0])
                let own = values.codes[split][row]
                guard own >= 0, own == code(of: pair.twins[0], in: values.codes),
                    counts[own, default: 0] <= Self.maxRowsOfSharedPart
                else { return false }
                return 3 * values.value(own).utf8.count > texts[split].text(row)?.utf8.count ?? 0
            }
        }
        return pairs
    }

    /// How the rows were compared, for the end of a summary.
    func method(of searched: [RewordedRows]) -> String {
        guard let embeddings = data.settings.embeddings else {
            return ", by their words; \(option: .embed, "MODEL") also finds freer paraphrases and translations"
        }
        let isApproximate = searched.contains { search.isApproximate($0.split, in: $0.other) }
        let missing = tables.joined().count(where: embeddings.vectors.isMissing)
        return ", by the vectors of \(embeddings.source)"
            + (isApproximate ? "; the search is approximate, and may miss a few pairs" : "")
            + (missing == 0 ? "" : "; \(Wording.count(missing, "row")) without a vector could not be compared")
            + (rowsCutOff == 0
                ? "" : "; the model cut off \(Wording.count(rowsCutOff, "text")) before they differ from another")
    }

    func example(_ pair: Pair, of split: Int, in other: Int) -> ReportValue {
        let table = data.input[table: other]
        let twinText = texts?[other].text(pair.twins[0]).map(Excerpt.of)
        return .object(
            data.example(split: split, row: pair.rows[0]) + [
                .init(name: "in", value: .text(table.name)),
                .init(name: "twin_row", value: table.reportedLocation(of: pair.twins[0])),
                .init(name: "twin_text", value: ReportValue(twinText)),
                .init(name: "similarity", value: .number(pair.similarity)),
            ])
    }
}
