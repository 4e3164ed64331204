internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO
internal import TextSimilarity

/// `leakage.ngram`: finds texts that share a word n-gram with another split or with the reference.
///
/// It follows the GPT-3 contamination study (Brown et al. 2020, appendix C): n is the 5th percentile of the text
/// lengths, clamped to 8...13, and a text with any shared n-gram is contaminated. It also reports shared spans of at
/// least 50 words (Lee et al. 2022). One machine verifies these word by word; a distributed job relies on
/// their hashes. Texts that share only a phrase (`NGramHits`) are counted but pass, unless the phrase is from the
/// reference, or many texts consist of such a phrase.
///
/// Boilerplate such as a system prompt is ignored. That is any passage in more than 10 distinct texts of one side, or
/// in most texts of a small dataset (`Boilerplate`).
struct NGramOverlap: Check {
    let id = "leakage.ngram"
    let title = "N-gram contamination"
    let approach = CheckApproach.search
    let problemTitle = "Shared passages"
    let traits: Set<CheckTrait> = [.comparesTexts, .findsCopies]
    let advice =
        "Read the longest spans. Drop the rows if the spans leak the task, and keep them if they are common "
        + "quotations. Report scores with and without these rows."

    static let lengths = 8...13
    static let longSpan = 50
    static let failShare = Threshold(
        "leakage.ngram.span_rows_fail", 0.01,
        "share of a split's rows with a shared span of 50 words above which the check fails; scores are then "
            + "unreliable")
    static let warnShare = Threshold(
        "leakage.ngram.phrase_rows_warn", 0.01,
        "share of a split's rows that are one shared phrase of under 13 words at which the check warns; in a narrow "
            + "domain, a few recur by chance", within: 0...1)
    var thresholds: [Threshold] { [Self.warnShare, Self.failShare] }

    /// A split, or the reference dataset, which comes after all splits.
    private struct Side {
        let table: Int
        let name: String
        let rows: Int
        /// Whether a model has seen these texts: true for the training split and the reference.
        let isSeen: Bool
        let lengths: TextLengths

        /// The length of the n-grams that this side's texts are searched by.
        var length: Int { min(max(Int(lengths.low), NGramOverlap.lengths.lowerBound), NGramOverlap.lengths.upperBound) }
    }

    /// The texts of `source` that share passages with `other`.
    private struct Overlap {
        let source: Side
        let other: Side
        let hits: NGramHits
        /// Every text that shares an n-gram, and a long span. They are known only on one machine.
        var listed: (short: [SharedPassages.Hit], long: [SharedPassages.Hit]) = ([], [])

        var words: Int { source.lengths.words }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard let column = data.roles.text?.column, data.hasColumn(column), data.outline.comparisonNote == nil else {
            return data.outcomeWithoutTexts
        }
        let tables = data.outline.tables.indices.filter { data.outline.type(of: column, in: $0) != nil }
        guard tables.count > 1 else { return .missingInput(.splitsOrReference) }
        if tables.count <= data.splits.count, let outcome = try data.outcomeWithoutProse() { return outcome }
        let corpora = data.parts.map { part in
            tables.map { NGramCorpus(part.input[table: $0].table[column]!, threads: part.settings.threads) }
        }
        // This shares the pass that finds the lengths, so it assumes the longest n-grams.
        let screening = Screening("ngram.screening", of: data, tables: tables.count, scope: .otherTable) {
            Screening.Hashes(passagesOf: $0, column: column, length: Self.lengths.upperBound)
        }
        let lengths = try corpora.reduce("ngram.lengths") { $0.map(TextLengths.init) }.get()
        let sides = zip(tables, data.outline.tables).map { table, split in
            Side(
                table: table, name: split.name, rows: split.rowCount,
                isSeen: table == data.trainingSplit || table == data.splits.count, lengths: lengths[table])
        }
        let overlaps = try corpora.whole.map { search(sides, $0, data) } ?? join(sides, column, screening, data)
        let ranked = overlaps.sorted { rank($0) > rank($1) }
        let worst = ranked[0]
        let isClean = overlaps.allSatisfy { $0.hits.rows == 0 && $0.hits.spanRows == 0 }
        let notable = overlaps.filter { isNotable($0, data) }
        // Different recordings of the same words are different examples.
        let isSpoken = data.roles.textIsAnswer || data.outline.hasRecordings && data.schema.hasParts
        let isSerious =
            Double(worst.hits.fullSpanRows) > data[Self.failShare] * Double(worst.source.rows) && !isSpoken
        var findings = ranked.map { overlap in
            let hits = overlap.hits
            let isNotable = isNotable(overlap, data)
            let fails = isNotable && Double(hits.fullSpanRows) > data[Self.failShare] * Double(overlap.source.rows)
            let rows = overlap.other.table == data.splits.count ? hits.rows : hits.tellingRows
            return data.finding(
                Verdict(fails: fails && isSerious, warns: isNotable), rows: max(rows, hits.spanRows),
                from: overlap.source.table, other: overlap.other.table, statement: statement(overlap))
        }
        let examples = isClean ? [] : try findings.quoteRows { try self.examples(ranked[$0], column, data) }
        return .measured(
            Measurement(
                findings: findings,
                overview: isClean ? "no text shares a passage with another split" : findings[0].statement.text,
                values: ["pairs": table.values(overlaps), "method": method],
                examples: examples,
                figures: [table.figure("Texts with shared n-grams", overlaps)],
                extent: data.splitPairs.map { pair in
                    notable.first { ($0.source.table, $0.other.table) == pair }?.hits.tellingRows ?? 0
                }, possibleCauses: possibleCauses(notable, data),
                rows: try data.flaggedRows { whole in overlaps.flatMap { flaggedRows($0, whole) } },
                ties: overlaps.filter { isSerious || $0.other.isSeen }.flatMap(ties)))
    }

    /// Returns the sets of rows of an undivided dataset that share a long span.
    func ties(in data: MeasuredData) -> [[Int]] {
        let corpus = NGramCorpus(data.splits[0].table[data.roles.text!.column]!, threads: data.settings.threads)
        return SharedPassages.rowsSharingSpans(in: corpus, length: Self.longSpan, within: Self.lengths.upperBound)
    }

    private func ties(_ overlap: Overlap) -> [[RowAddress]] {
        overlap.listed.long.map { hit in
            [
                RowAddress(table: overlap.source.table, ordinal: Int(hit.row)),
                RowAddress(table: overlap.other.table, ordinal: hit.matchingRow),
            ]
        }
    }

    private func isNotable(_ overlap: Overlap, _ data: PartitionedData) -> Bool {
        let hits = overlap.hits
        return hits.passageRows + hits.spanRows > 0 || hits.rows > 0 && overlap.other.table == data.splits.count
            || hits.phraseRows > 0 && Double(hits.phraseRows) >= data[Self.warnShare] * Double(overlap.source.rows)
    }

    /// Texts that are mostly covered are copies, which other checks find too.
    private func possibleCauses(_ found: [Overlap], _ data: PartitionedData) -> [String] {
        let withReference = found.count { $0.other.table == data.splits.count }
        if withReference > 0 { return withReference == found.count ? ["leakage.reference"] : [] }
        let areCopies = found.allSatisfy { Measures.explains($0.hits.coveredRows, of: $0.hits.tellingRows) }
        let copies = areCopies ? ["leakage.exact_overlap", "leakage.near_overlap"] : []
        return copies + ["leakage.parts", "leakage.neighbours"]
    }

    private func flaggedRows(_ overlap: Overlap, _ data: MeasuredData) -> [FlaggedRow] {
        let (short, long) = overlap.listed
        let ngram = FlaggedRow.Reason("ngram", otherSplit: overlap.other.name)
        let span = FlaggedRow.Reason("span", otherSplit: overlap.other.name)
        let hasNGram = Set(short.map(\.row))
        let hasSpan = Set(long.map(\.row))
        let isSurplus = overlap.other.isSeen || !data.keepsSharedRows(overlap.source.table, over: overlap.other.table)
        return (short + long.filter { !hasNGram.contains($0.row) }).map { hit in
            FlaggedRow(
                split: overlap.source.table, row: Int(hit.row), reason: hasSpan.contains(hit.row) ? span : ngram,
                isSurplus: isSurplus, score: Double(hit.covered) / Double(hit.words))
        }
    }

    /// Compares each split with every other split and the reference, in memory.
    private func search(_ sides: [Side], _ corpora: [NGramCorpus], _ data: PartitionedData) -> [Overlap] {
        var found: [Overlap] = []
        for first in sides.indices {
            for second in sides.indices where second > first {
                var passages = SharedPassages(
                    corpora[first], corpora[second], threads: data.settings.threads, memory: data.settings.memory)
                for (side, (from, other)) in [(first, second), (second, first)].enumerated()
                where from < data.splits.count {
                    let short = passages.hits(of: side, length: sides[from].length)
                    let long = passages.verifiedHits(of: side, length: Self.longSpan, within: sides[from].length)
                    let hits = NGramHits(short: short, long: long, limit: data.settings.exampleLimit) { (1, [$0]) }
                    found.append(Overlap(source: sides[from], other: sides[other], hits: hits, listed: (short, long)))
                }
            }
        }
        return found.sorted { ($0.source.table, $0.other.table) < ($1.source.table, $1.other.table) }
    }

    /// Makes the same comparisons in a distributed job.
    private func join(
        _ sides: [Side], _ column: String, _ screening: Screening?, _ data: PartitionedData
    ) throws -> [Overlap] {
        let isScreened = sides.prefix(data.splits.count).allSatisfy { $0.length == Self.lengths.upperBound }
        let suspects = isScreened ? try screening?.marks() : nil
        let join = NGramJoin(data, column: column, tables: sides.count, suspects: suspects)
        let pairs = sides.prefix(data.splits.count).flatMap { from in
            sides.filter { $0.table != from.table }.map { (from, $0) }
        }
        return try pairs.mapTogether { from, other in
            let hits = join.hits(
                of: from.table, in: other.table, length: from.length, spanLength: Self.longSpan,
                textCount: from.lengths.texts + other.lengths.texts)
            return Overlap(source: from, other: other, hits: try hits.get())
        }
    }

    /// Ranks overlap with training data highest, then by long spans, then by n-grams.
    private func rank(_ overlap: Overlap) -> (Int, Double, Double) {
        let hits = overlap.hits
        let rows = Double(max(1, overlap.source.rows))
        return (overlap.other.isSeen && hits.rows > 0 ? 1 : 0, Double(hits.spanRows) / rows, Double(hits.rows) / rows)
    }

    private func statement(_ overlap: Overlap) -> Message {
        let (source, hits) = (overlap.source, overlap.hits)
        let short = Message(
            "\(count: hits.rows) of \(count: source.rows) \(source.name) texts \(hits.rows == 1 ? "shares" : "share") "
                + "\(count: source.length) consecutive words with \(overlap.other.name) "
                + "(\(percent: hits.covered, of: overlap.words) of all words)")
        guard hits.spanRows > 0 else { return short }
        return "\(short); \(count: hits.spanRows) \(hits.spanRows == 1 ? "shares" : "share") "
            + "\(count: Self.longSpan) or more, up to \(count: hits.longestSpan)"
    }

    private var table: FindingTable<Overlap> {
        [
            .text("from", heading: "Split") { $0.source.name },
            .text("in", heading: "Also in") { $0.other.name },
            .text("variant") { _ in "ngram" },
            .count("n", heading: "n") { $0.source.length },
            .count("rows", heading: "Texts") { $0.hits.rows },
            .proportion("rows_interval", heading: "Overlap") { ($0.hits.rows, of: $0.source.rows) },
            .count("words") { $0.words },
            .count("covered_words") { $0.hits.covered },
            .fraction("covered_share", heading: "Words covered") {
                $0.words == 0 ? nil : Double($0.hits.covered) / Double($0.words)
            },
            .count("short_rows") { $0.source.lengths.texts(shorterThan: $0.source.length) },
            .count("span_rows", heading: "Texts sharing \(Self.longSpan)+ words") { $0.hits.spanRows },
            .proportion("span_interval") { ($0.hits.spanRows, of: $0.source.rows) },
            .count("longest_span", heading: "Longest span") { $0.hits.longestSpan },
        ]
    }

    private var method: ReportValue {
        [
            "n": "5th percentile of the words of a text in `from`, 8 to 13", "words": .text(WordHasher.definition),
            "most_texts": .integer(Boilerplate.maxTexts), "span_words": .integer(Self.longSpan),
        ]
    }

    private func examples(_ overlap: Overlap, _ column: String, _ data: PartitionedData) throws -> [ReportValue] {
        let shown = overlap.hits.examples.sorted
        let pairs = shown.map { example in
            RowPair(
                row: RowAddress(table: overlap.source.table, ordinal: example.ordinal),
                twin: RowAddress(table: overlap.other.table, ordinal: example.twin), texts: ([column], [column]))
        }
        let name = "ngram.examples.\(overlap.source.table).\(overlap.other.table)"
        return zip(shown, try data.describe(name, pairs: pairs)).map { example, members in
            ReportValue(
                members,
                adding: [
                    "longest_span": example.span == 0 ? .null : .integer(example.span),
                    "covered_words": .integer(example.covered),
                    "words": .integer(example.words),
                ])
        }
    }
}
