internal import DatasetReader
internal import TableIO

/// `content.unsafe`: finds texts that contain words or phrases from a lexicon, by category.
///
/// It matches whole words after normalisation and reports row locations, never the texts. A match does not prove
/// intent: news, medicine and fiction use these words too. Moderation datasets (`ModerationDataset`) always pass.
struct UnsafeContent: InMemoryCheck {
    let id = "content.unsafe"
    let title = "Unsafe content"

    static let warnShare = Threshold(
        "content.unsafe.rows_warn", 0.001,
        "share of texts with a lexicon term at which the check warns; fewer are probably isolated quotations")
    static let failShare = Threshold(
        "content.unsafe.rows_fail", 0.05,
        "share of texts with a lexicon term at which the check fails; a model is likely to pick up the tone")
    var thresholds: [Threshold] { [Self.warnShare, Self.failShare] }

    private struct SplitMatches: Sendable {
        let split: Int
        /// The matching rows of each category.
        var rows: [[Int]]
        var flaggedRows = 0
        /// The rows with the most matches.
        var worst: [(row: Int, words: Int, categories: [Int])] = []

        /// Inserts a row into `worst` if it is among the `limit` rows with the most matches (`words`).
        mutating func offer(_ row: (row: Int, words: Int, categories: [Int]), limit: Int) {
            let index = worst.firstIndex { $0.words < row.words } ?? worst.count
            if index < limit { worst.insert(row, at: index) }
            if worst.count > limit { worst.removeLast() }
        }

        /// Merges the counts of a later range of rows.
        mutating func merge(_ other: SplitMatches, limit: Int) {
            flaggedRows += other.flaggedRows
            for category in rows.indices { rows[category] += other.rows[category] }
            for row in other.worst { offer(row, limit: limit) }
        }
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard let name = data.roles.text?.column, data.hasColumn(name) else { return .skipped(data.reasonForNoTexts) }
        let lexicon = data.settings.lexicon.merging(UnsafeLexicon.defaults) { custom, defaults in
            defaults + custom.filter { !defaults.contains($0) }
        }
        let categories = lexicon.keys.sorted()
        let matcher = PhraseMatcher(categories.map { lexicon[$0]! })
        let limit = data.settings.exampleLimit
        let columns = data.splits.map { $0.table[name]! }
        let counts = columns.enumerated().map { split, column in
            Self.count(split, column, matcher, limit: limit, threads: data.settings.threads)
        }
        let worst = counts.max { share($0, data) < share($1, data) }!
        let moderationEvidence = ModerationDataset.evidence(in: data)
        let verdict: Verdict =
            moderationEvidence != nil || worst.flaggedRows == 0 || share(worst, data) < data[Self.warnShare]
            ? .pass : share(worst, data) >= data[Self.failShare] ? .fail : .warn
        return .measured(
            Measurement(
                verdict: verdict,
                summary: summary(worst, categories, data)
                    + (worst.flaggedRows > 0
                        ? moderationEvidence.map { ", as expected for a dataset with the \($0)" } ?? "" : ""),
                advice: "Review these rows. Drop or label them if the model must not produce such language.",
                values: [
                    "column": .text(name), "splits": .list(counts.map { value($0, categories, data) }),
                    "terms": .object(
                        categories.map { .init(name: $0, value: .integer(lexicon[$0]!.count)) }),
                ],
                examples: counts.flatMap { count in
                    count.worst.map { entry -> ReportValue in
                        ReportValue(
                            data.splits[count.split].qualifiedLocation(of: entry.row),
                            adding: [
                                "words": .integer(entry.words),
                                "categories": .list(entry.categories.map { .text(categories[$0]) }),
                            ])
                    }
                }.prefix(limit).map { $0 }, figures: figures(counts, categories, data),
                rows: { flaggedRows(counts, categories, column: name) }))
    }

    private func flaggedRows(_ counts: [SplitMatches], _ categories: [String], column: String) -> [FlaggedRow] {
        categories.enumerated().flatMap { category, name in
            let reason = FlaggedRow.Reason(name, column: column)
            return counts.flatMap { count in
                count.rows[category].map { FlaggedRow(split: count.split, row: $0, reason: reason) }
            }
        }
    }

    private static func count(
        _ split: Int, _ column: Column, _ matcher: PhraseMatcher, limit: Int, threads: Int
    ) -> SplitMatches {
        let text = column.asText()
        let parts = threads * 8
        let length = (text.count + parts - 1) / parts
        let counts = parallelMap(parts, threads: threads) { part in
            let rows = min(part * length, text.count)..<min((part + 1) * length, text.count)
            return count(split, column, text, rows, matcher, limit: limit)
        }
        return counts.dropFirst().reduce(into: counts[0]) { $0.merge($1, limit: limit) }
    }

    private static func count(
        _ split: Int, _ column: Column, _ text: UTF8Column, _ rows: Range<Int>, _ matcher: PhraseMatcher, limit: Int
    ) -> SplitMatches {
        var count = SplitMatches(split: split, rows: Array(repeating: [], count: matcher.categories))
        var search = PhraseSearch(matcher)
        text.withCells { cells in
            for row in rows where !column.isNull(row) {
                let words = search.count(in: cells[row])
                guard words > 0 else { continue }
                let found = search.counts
                count.flaggedRows += 1
                let categories = found.indices.filter { found[$0] > 0 }
                for category in categories { count.rows[category].append(row) }
                count.offer((row, words, categories), limit: limit)
            }
        }
        return count
    }

    private func share(_ count: SplitMatches, _ data: MeasuredData) -> Double {
        Double(count.flaggedRows) / Double(max(1, data.splits[count.split].rowCount))
    }

    private func summary(_ worst: SplitMatches, _ categories: [String], _ data: MeasuredData) -> String {
        guard worst.flaggedRows > 0 else { return "no text contains a lexicon term" }
        let parts = categories.indices.filter { !worst.rows[$0].isEmpty }.map {
            "\(categories[$0]) \(Wording.count(worst.rows[$0].count))"
        }
        return "\(Wording.count(worst.flaggedRows, "text")) in \(data.splits[worst.split].name) "
            + "\(worst.flaggedRows == 1 ? "has" : "have") lexicon terms: \(parts.joined(separator: ", "))"
    }

    private func value(_ count: SplitMatches, _ categories: [String], _ data: MeasuredData) -> ReportValue {
        let rows = data.splits[count.split].rowCount
        return [
            "split": .text(data.splits[count.split].name), "rows": .integer(count.flaggedRows),
            "rows_interval": WilsonInterval.of(count.flaggedRows, in: rows),
            "categories": .list(
                categories.enumerated().map { index, name in
                    ["category": .text(name), "rows": .integer(count.rows[index].count)]
                }),
        ]
    }

    private func figures(_ counts: [SplitMatches], _ categories: [String], _ data: MeasuredData) -> [Figure] {
        counts.filter { $0.flaggedRows > 0 }.map { count in
            .bars(
                title: "Texts in \(data.splits[count.split].name) with lexicon terms",
                categories.enumerated().map { ($1, count.rows[$0].count) })
        }
    }
}
