internal import DatasetReader
internal import TableIO

/// `leakage.ngram`: finds texts that share a word n-gram with another split or with the reference.
///
/// It follows the GPT-3 contamination study (Brown et al. 2020, appendix C): n is the 5th percentile of the text
/// lengths, clamped to 8...13, and a text with any shared n-gram is contaminated. It also reports shared spans of at
/// least 50 words (Lee et al. 2022), verified word by word.
///
/// Boilerplate such as a system prompt is ignored. That is any passage in more than 10 distinct texts of one side, or
/// in most texts of a small dataset (`Boilerplate`).
struct NGramOverlap: InMemoryCheck {
    let id = "leakage.ngram"
    let title = "N-gram contamination"

    private static let lengths = 8...13
    private static let longSpan = 50
    static let failShare = Threshold(
        "leakage.ngram.span_rows_fail", 0.01,
        "share of a split's rows with a shared span of 50 words above which the check fails; scores are then "
            + "unreliable")
    var thresholds: [Threshold] { [Self.failShare] }

    /// A split, or the reference dataset, which comes after all splits.
    private struct Side {
        let name: String
        let split: Dataset.Split
        /// Whether a model has seen these texts: true for the training split and the reference.
        let isSeen: Bool
        let texts: NGramCorpus
    }

    /// The texts of `source` that share passages with `other`. `from` and `otherIndex` are their indices as sides.
    private struct Overlap {
        let from: Int
        let otherIndex: Int
        let source: Side
        let other: Side
        let length: Int
        /// The texts that share an n-gram of `length` words.
        let short: [SharedPassages.Hit]
        /// The texts that share a span of at least `longSpan` words.
        let long: [SharedPassages.Hit]
        let words: Int

        /// The number of words inside shared n-grams.
        var covered: Int { short.reduce(0) { $0 + $1.covered } }
        var coveredShare: Double? { words == 0 ? nil : Double(covered) / Double(words) }
        var rows: Int { source.split.rowCount }
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard let column = data.roles.text?.column, data.hasColumn(column), data.input.comparisonNote == nil else {
            return .skipped(data.reasonForNoTexts)
        }
        let reference = data.input.reference.flatMap { $0.table[column] == nil ? nil : $0 }
        guard data.splits.count > 1 || reference != nil else {
            return .missingInput(.splitsOrReference)
        }
        let sides = (data.splits + [reference].compactMap { $0 }).enumerated().map { index, split in
            Side(
                name: split.name, split: split, isSeen: index == data.trainingSplit || index == data.splits.count,
                texts: NGramCorpus(split.table[column]!, threads: data.settings.threads))
        }
        let overlaps = overlaps(sides, ofSplits: data.splits.count, data.settings)
        let worst = overlaps.max { rank($0) < rank($1) }!
        let isClean = overlaps.allSatisfy { $0.short.isEmpty && $0.long.isEmpty }
        let isSerious =
            Double(worst.long.count) > data[Self.failShare] * Double(worst.rows) && !data.roles.textIsAnswer
        return .measured(
            Measurement(
                verdict: isClean ? .pass : isSerious ? .fail : .warn,
                summary: isClean ? "no text shares a passage with another split" : summary(worst),
                advice: "Read the longest spans. Drop the rows if the spans leak the task, and keep them if they are "
                    + "common quotations. Report scores with and without these rows.",
                values: ["pairs": table.values(overlaps), "method": method],
                examples: isClean ? [] : examples(worst, data),
                figures: [table.figure("Texts with shared n-grams", overlaps)],
                rows: { overlaps.flatMap { flaggedRows($0, data) } }))
    }

    private func flaggedRows(_ overlap: Overlap, _ data: MeasuredData) -> [FlaggedRow] {
        let ngram = FlaggedRow.Reason("ngram", otherSplit: overlap.other.name)
        let span = FlaggedRow.Reason("span", otherSplit: overlap.other.name)
        let (hasNGram, hasSpan) = (Set(overlap.short.map(\.row)), Set(overlap.long.map(\.row)))
        let isSurplus = overlap.other.isSeen || !data.keepsSharedRows(overlap.from, over: overlap.otherIndex)
        return (overlap.short + overlap.long.filter { !hasNGram.contains($0.row) }).map { hit in
            FlaggedRow(
                split: overlap.from, row: Int(hit.row), reason: hasSpan.contains(hit.row) ? span : ngram,
                isSurplus: isSurplus, score: Double(hit.covered) / Double(hit.words))
        }
    }

    /// Compares each split with every other split and the reference.
    private func overlaps(_ sides: [Side], ofSplits splits: Int, _ settings: MeasureSettings) -> [Overlap] {
        var found: [Overlap] = []
        for first in sides.indices {
            for second in sides.indices where second > first {
                var passages = SharedPassages(
                    sides[first].texts, sides[second].texts, threads: settings.threads, memory: settings.memory)
                for (side, (from, other)) in [(first, second), (second, first)].enumerated() where from < splits {
                    found.append(overlap(sides, from, other, side, &passages))
                }
            }
        }
        return found.sorted { ($0.from, $0.otherIndex) < ($1.from, $1.otherIndex) }
    }

    /// Compares two sides in one direction. `side` is the position of `from` in `passages`, 0 or 1.
    private func overlap(
        _ sides: [Side], _ from: Int, _ other: Int, _ side: Int, _ passages: inout SharedPassages
    ) -> Overlap {
        let texts = sides[from].texts
        let length = Self.ngramLength(texts)
        let short = passages.hits(of: side, length: length)
        return Overlap(
            from: from, otherIndex: other, source: sides[from], other: sides[other], length: length, short: short,
            long: passages.verifiedHits(of: side, length: Self.longSpan, within: length), words: texts.words)
    }

    /// Returns the 5th percentile of the text lengths in words, clamped to `lengths`.
    private static func ngramLength(_ texts: NGramCorpus) -> Int {
        let low = Distribution(of: texts.wordCounts.filter { $0 >= 0 }.map { Int($0) })?.quantiles[0] ?? 0
        return max(lengths.lowerBound, min(lengths.upperBound, Int(low)))
    }

    /// Ranks overlap with training data highest, then by long spans, then by n-grams.
    private func rank(_ overlap: Overlap) -> (Int, Double, Double) {
        let rows = Double(max(1, overlap.rows))
        return (
            overlap.other.isSeen && !overlap.short.isEmpty ? 1 : 0, Double(overlap.long.count) / rows,
            Double(overlap.short.count) / rows
        )
    }

    private func summary(_ worst: Overlap) -> String {
        let name = worst.source.name
        let hits = worst.short.count
        let short =
            "\(Wording.count(hits)) of \(Wording.count(worst.rows)) \(name) texts \(hits == 1 ? "shares" : "share") "
            + "\(worst.length) consecutive words with \(worst.other.name) "
            + "(\(Wording.percent(worst.covered, of: worst.words)) of all words)"
        guard let longest = worst.long.map(\.longest).max() else { return short }
        return short + "; \(Wording.count(worst.long.count)) "
            + "\(worst.long.count == 1 ? "shares" : "share") \(Self.longSpan) or more, up to \(Wording.count(longest))"
    }

    private var table: FindingTable<Overlap> {
        [
            .text("from", heading: "Split") { $0.source.name },
            .text("in", heading: "Also in") { $0.other.name },
            .text("variant") { _ in "ngram" },
            .count("n", heading: "n") { $0.length },
            .count("rows", heading: "Texts") { $0.short.count },
            .proportion("rows_interval", heading: "Overlap") { ($0.short.count, of: $0.rows) },
            .count("words") { $0.words },
            .count("covered_words") { $0.covered },
            .fraction("covered_share", heading: "Words covered") { $0.coveredShare },
            .count("short_rows") { $0.source.texts.shortTexts($0.length) },
            .count("span_rows", heading: "Texts sharing \(Self.longSpan)+ words") { $0.long.count },
            .proportion("span_interval") { ($0.long.count, of: $0.rows) },
            .count("longest_span", heading: "Longest span") { $0.long.map(\.longest).max() ?? 0 },
        ]
    }

    private var method: ReportValue {
        [
            "n": "5th percentile of the words of a text in `from`, 8 to 13", "words": .text(WordHasher.definition),
            "most_texts": .integer(Boilerplate.maxTexts), "span_words": .integer(Self.longSpan),
        ]
    }

    /// Returns the texts with the longest spans, followed by those with the highest coverage.
    private func examples(_ worst: Overlap, _ data: MeasuredData) -> [ReportValue] {
        let hasSpan = Set(worst.long.map(\.row))
        var found = worst.long.map { (hit: $0, span: $0.longest) }
        found += worst.short.filter { !hasSpan.contains($0.row) }.map { ($0, 0) }
        found.sort { a, b in
            let (x, y) = (Double(a.hit.covered) / Double(a.hit.words), Double(b.hit.covered) / Double(b.hit.words))
            return (b.span, y, a.hit.row) < (a.span, x, b.hit.row)
        }
        return found.prefix(data.settings.exampleLimit).map { hit, span in
            ReportValue(
                data.example(split: worst.from, row: Int(hit.row)),
                adding: [
                    "in": .text(worst.other.name),
                    "twin_row": worst.other.split.reportedLocation(of: Int(hit.matchingRow)),
                    "longest_span": span == 0 ? .null : .integer(span),
                    "covered_words": .integer(hit.covered),
                    "words": .integer(hit.words),
                ])
        }
    }
}
