internal import DatasetReader
internal import QuorumCore
internal import SemanticSimilarity
internal import TableIO
internal import TextSimilarity

/// The rows that say the same in other words, for `leakage.semantic` and `duplicates.semantic`.
///
/// Pairs that other checks report are left out: near duplicates, and inputs that share a part such as their passage.
final class Rewordings {
    typealias Pair = RewordingSearch.Pair

    /// About a minute's work, most of it on one core: 188 MB of short texts take 8 seconds, and more take longer per byte.
    static let defaultMaxBytes = 1_000_000_000
    /// A part that more rows have is an instruction, which makes no two of them stand out.
    static let maxRowsOfSharedPart = 20

    /// The number of rows whose vector was computed without the part that tells them from another row.
    let rowsCutOff: Int

    private unowned let data: MeasuredData
    private let texts: [Column]?
    private let numbers: RowNumbers
    /// The rows of each split, and then of the reference.
    private let tables: [[Int]]
    /// The `RowNumbers` of the rows that are compared, if a limit leaves some out. `search` numbers only these.
    private let comparedRows: [Int]?
    private var cachedSearch: RewordingSearch?
    /// By the two tables. They outlast the search, because the trial of a repair asks for them again.
    private var cachedPairs: [[Int]: [Pair]?] = [:]

    /// Returns nil if the search applies to the dataset.
    static func outcomeIfSkipped(_ data: MeasuredData) -> CheckOutcome? {
        guard data.settings.embeddings == nil else { return nil }
        if let outcome = data.outcomeWithoutProse { return outcome }
        if data.roles.textIsAnswer || data.schema.hasParts && !data.schema.hasInputText {
            return .skipped("the inputs are not texts")
        }
        return nil
    }

    static let reasonForTooFew =
        "it takes \(RewordingSearch.minTexts) different texts to tell which are unusually alike"

    /// - Parameters:
    ///   - splits: The `RowNumbers` in each split, to search as if the data were divided like that.
    ///   - maxBytes: The most text to compare by its words. Vectors have no limit.
    init(_ data: MeasuredData, splits: [[Int]]? = nil, maxBytes: Int = .max) {
        self.data = data
        let numbers = RowNumbers(data.input)
        self.numbers = numbers
        let given = numbers.ranges.map { Array($0) }
        tables = splits.map { $0 + given[data.splits.count...] } ?? given
        let texts = data.input.textsToEmbed
        self.texts = texts
        rowsCutOff = data.settings.embeddings.map { SharedOpenings(texts ?? []).rowsCutOff(in: $0.vectors) } ?? 0
        let compared =
            data.settings.embeddings == nil
            ? ComparedTexts(of: texts ?? [], maxBytes: maxBytes, threads: data.settings.threads) : nil
        comparedRows = compared?.rows.enumerated().flatMap { table, rows in
            rows.map { numbers.number(split: table, row: $0) }
        }
    }

    /// Frees what only a further search needs.
    func releaseSearch() { cachedSearch = nil }

    private var search: RewordingSearch {
        if let cachedSearch { return cachedSearch }
        var (packed, members) = (texts?.map(PackedTexts.init), tables)
        if let comparedRows, let all = packed {
            packed = [PackedTexts(copying: comparedRows.map(numbers.place).map { ($0.split, $0.row) }, from: all)]
            var positions = [Int](repeating: -1, count: numbers.ranges.last!.upperBound)
            for (position, number) in comparedRows.enumerated() { positions[number] = position }
            members = tables.map { $0.map { positions[$0] }.filter { $0 >= 0 } }
        }
        cachedSearch = RewordingSearch(
            texts: packed, vectors: data.settings.embeddings?.vectors, tables: members, threads: data.settings.threads)
        return cachedSearch!
    }

    /// What the limit leaves out of some tables.
    func gaps(of subject: String, in tables: Range<Int>) -> [SearchGap] {
        let all = numbers.ranges[tables.lowerBound].lowerBound..<numbers.ranges[tables.upperBound - 1].upperBound
        guard let compared = comparedRows?.count(where: all.contains), compared < all.count else { return [] }
        return [SearchGap(subject: subject, rows: .init(count: all.count - compared, total: all.count))]
    }

    /// The outcome if no two tables had enough texts.
    func outcomeForTooFew(of subject: String) -> CheckOutcome {
        comparedRows == nil
            ? .skipped(Self.reasonForTooFew)
            : .omitted("enough texts are compared only with \(option: .thorough)", SearchGap(subject: subject))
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
        if let cached = cachedPairs[[split, other]] { return cached }
        let pairs = search.pairs(of: split, in: other).map { found in
            withoutCopies(found.map(renumbered), in: other)
        }
        cachedPairs[[split, other]] = pairs
        return pairs
    }

    private func renumbered(_ found: Pair) -> Pair {
        guard let comparedRows else { return found }
        var pair = found
        (pair.rows, pair.twins) = (found.rows.map { comparedRows[$0] }, found.twins.map { comparedRows[$0] })
        return pair
    }

    /// Leaves out the pairs that other checks report.
    private func withoutCopies(_ found: [Pair], in other: Int) -> [Pair] {
        var pairs = found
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

    /// Whether an index chose which texts to compare.
    func isApproximate(_ searched: [RewordedRows]) -> Bool {
        searched.contains { search.isApproximate($0.split, in: $0.other) }
    }

    /// Says how the rows were compared, and which were left out. `cutOffStatement` is not included.
    func caveats(of searched: [RewordedRows]) -> [Message] {
        let approximation =
            isApproximate(searched) ? [Message("the search is approximate, and may miss a few pairs")] : []
        guard let embeddings = data.settings.embeddings else {
            let shortened = search.shortenedRowCount
            let shortening = Message(
                "only the first \(count: RewordingSearch.maxWords) words of \(count: shortened) longer "
                    + "text\(plural: shortened) were compared")
            let alternative = Message("\(option: .embed, "MODEL") also finds freer paraphrases and translations")
            return [Message("texts were compared by their words")] + approximation
                + (shortened == 0 ? [] : [shortening])
                + [alternative]
        }
        let missing = tables.joined().count(where: embeddings.vectors.isMissing)
        let omission = Message("\(count: missing) row\(plural: missing) without a vector could not be compared")
        return [Message("texts were compared by the vectors of \(embeddings.source)")] + approximation
            + (missing == 0 ? [] : [omission])
    }

    /// States `rowsCutOff`, or is nil if no row was cut off.
    var cutOffStatement: Message? {
        guard rowsCutOff > 0 else { return nil }
        return
            "the model cut off \(count: rowsCutOff) text\(plural: rowsCutOff) before the first difference from another text"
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
