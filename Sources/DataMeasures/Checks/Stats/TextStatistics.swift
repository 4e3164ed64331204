internal import DatasetReader
internal import TableIO

/// `stats.text`: reports text lengths, vocabulary, frequent n-grams and languages. Only the language shares are
/// estimates.
struct TextStatistics: InMemoryCheck {
    let id = "stats.text"
    let title = "Text statistics"

    static let warnLanguageShift = Threshold(
        "stats.text.language_warn", 0.1,
        "difference in a language's share between training and another split (lower confidence bound) at "
            + "which the check warns", within: 0...1)
    var thresholds: [Threshold] { [Self.warnLanguageShift] }

    private static let maxListed = 20
    private static let languageColumns = ["language", "lang", "locale"]

    func measure(_ data: MeasuredData) -> Finding {
        guard let name = data.roles.text?.column, data.hasColumn(name) else {
            return .missingInput(.texts)
        }
        var splits: [ReportValue] = []
        var figures: [Figure] = []
        var notes: [String] = []
        var overview: [String] = []
        let detector: LanguageDetector?
        var detectorError: String?
        do { detector = try LanguageDetector() } catch { (detector, detectorError) = (nil, error.reason) }
        var mixes: [LanguageMix] = []
        var emptyRows: [[Int]] = []
        for split in data.splits {
            let column = split.table[name]!
            let text = column.asText()
            let counts = TextCounts.count(text, validity: column.validity, threads: data.settings.threads)
            let mix = detector.map {
                LanguageMix(text, validity: column.validity, detector: $0, threads: data.settings.threads)
            }
            if let mix { mixes.append(mix) }
            splits.append(value(split, name, counts, mix))
            figures += self.figures(split.name, counts) + (mix.map { languages(split.name, $0) } ?? [])
            emptyRows.append(counts.emptyRows)
            let empty = counts.emptyRows.count + split.rowCount - counts.characterLengths.count
            if empty > 0 { notes.append("\(Wording.count(empty, "row")) in \(split.name) without text") }
            overview.append(
                "\(split.name): \(Wording.count(counts.words.total, "word")), "
                    + "\(Wording.count(counts.words.vocabulary)) distinct\(mix.map(mainLanguage) ?? "")")
        }
        var advice = notes.isEmpty ? [] : ["Drop the rows without text, or find out where it was lost."]
        let shifts = shifts(data, mixes)
        let largeShifts = shifts.filter { $0.minDifference >= data[Self.warnLanguageShift] }
        if !largeShifts.isEmpty {
            notes += largeShifts.map(\.summary)
            advice.append("Stratify the splits by language, or evaluate each language separately.")
        }
        if let detectorError {
            overview.append("no language detection: CLD2 (libcld2-0) is not installed: \(detectorError)")
        }
        return .measured(
            Measurement(
                verdict: notes.isEmpty ? .pass : .warn, summary: (notes + overview).joined(separator: "; "),
                advice: advice.joined(separator: " "),
                values: [
                    "column": .text(name), "language_detector": ReportValue(detector?.name),
                    "splits": .list(splits), "language_shifts": .list(shifts.map(\.reported)),
                ], figures: figures,
                rows: { flaggedRows(name, emptyRows, data) }))
    }

    private func flaggedRows(_ name: String, _ emptyRows: [[Int]], _ data: MeasuredData) -> [FlaggedRow] {
        let (missing, empty) = (FlaggedRow.Reason("missing", column: name), FlaggedRow.Reason("empty", column: name))
        return data.splits.indices.flatMap { split in
            let column = data.splits[split].table[name]!
            let nulls = (0..<column.count).filter(column.isNull).map {
                FlaggedRow(split: split, row: $0, reason: missing)
            }
            return nulls + emptyRows[split].map { FlaggedRow(split: split, row: $0, reason: empty) }
        }
    }

    /// Returns, for each other split, the language whose share differs most from training. Only prose is compared,
    /// because language detection is unreliable on names.
    private func shifts(_ data: MeasuredData, _ mixes: [LanguageMix]) -> [LanguageShift] {
        guard data.textIsProse, mixes.count == data.splits.count else { return [] }
        let train = data.trainingSplit
        return mixes.indices.filter { $0 != train }.compactMap {
            LanguageShift(from: mixes[train], to: mixes[$0], split: data.splits[$0].name)
        }
    }

    private func value(
        _ split: Dataset.Split, _ name: String, _ counts: TextCounts, _ mix: LanguageMix?
    ) -> ReportValue {
        let words = counts.words
        return [
            "split": .text(split.name), "column": .text(name), "texts": .integer(counts.characterLengths.count),
            "missing": .integer(split.rowCount - counts.characterLengths.count),
            "empty": .integer(counts.emptyRows.count), "characters": .integer(counts.characterLengths.reduce(0, +)),
            "words": .integer(words.total), "vocabulary": .integer(words.vocabulary),
            "hapaxes": .integer(words.hapaxes),
            "type_token_ratio": words.total == 0
                ? .null : .number(Double(words.vocabulary) / Double(words.total)),
            "length": [
                "characters": Distribution(of: counts.characterLengths)?.reported ?? .null,
                "words": Distribution(of: counts.wordLengths)?.reported ?? .null,
            ],
            "top": .object(
                (1...3).map { length in
                    .init(
                        name: "\(length)",
                        value: .list(
                            words.top(length, limit: Self.maxListed).map {
                                ["text": .text(Excerpt.of($0.text)), "count": .integer($0.count)]
                            }))
                }),
            "scripts": .object(counts.namedScripts.map { .init(name: $0.name, value: .integer($0.count)) }),
            "languages": mix?.reported ?? .null,
            "stated_languages": statedLanguages(split.table),
        ]
    }

    /// Counts rows by the dataset's own language column, or returns `null` if there is none.
    private func statedLanguages(_ table: Table) -> ReportValue {
        guard let column = Self.languageColumns.lazy.compactMap({ table[$0] }).first else { return .null }
        let codes = ValueCodes([column])
        let counts = codes.counts(table: 0)
        return .object(
            codes.mostFrequent(counts, limit: 100).map {
                .init(name: codes.value($0), value: .integer(counts[Int($0)]))
            })
    }

    /// Returns a summary suffix with the most common language.
    private func mainLanguage(_ mix: LanguageMix) -> String {
        guard let first = mix.languages.first else { return "" }
        return ", \(Wording.percent(first.count, of: mix.texts)) of \(Wording.count(mix.texts, "text")) in "
            + "'\(first.tag)'" + (mix.languages.count > 1 ? " of \(mix.languages.count) languages" : "")
    }

    private func languages(_ split: String, _ mix: LanguageMix) -> [Figure] {
        guard mix.texts > 0 else { return [] }
        return [mix.figure("Languages in \(split)" + Wording.sampleSuffix(mix.texts, of: mix.available, "text"))]
    }

    private func figures(_ split: String, _ counts: TextCounts) -> [Figure] {
        var figures: [Figure] = []
        if let distribution = Distribution(of: counts.wordLengths) {
            figures.append(Distribution.table.figure("Text length in \(split) (words)", [distribution]))
            if !distribution.histogram.isEmpty {
                figures.append(
                    .histogram(
                        title: "Words per text in \(split)", low: distribution.min, high: distribution.max,
                        counts: distribution.histogram))
            }
        }
        let words = counts.words.top(1, limit: 15)
        if !words.isEmpty {
            figures.append(.bars(title: "Most common words in \(split)", words.map { ($0.text, $0.count) }))
        }
        let scripts = counts.namedScripts
        if scripts.count > 1 {
            figures.append(.bars(title: "Letters by script in \(split)", scripts.map { ($0.name, $0.count) }))
        }
        return figures
    }
}
