internal import DatasetReader
internal import RowAnalysis
internal import TableIO

/// `integrity.minority`: finds texts that share a mark which the rest of their column lacks, in inputs, targets and
/// each turn of a chat. A sample shows the mark (`Minority`), and then all rows are searched for it.
struct OddMinorities: InMemoryCheck {
    let id = "integrity.minority"
    let title = "Texts unlike the rest"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.advisory]
    let advice = "Read these texts. If a program has damaged them, repair or drop them."

    private static let maxMarksPerColumn = 5

    func measure(_ data: MeasuredData) -> CheckOutcome {
        if let reason = data.reasonRowsAreVotes { return .skipped(reason) }
        let samples = data.splits.indices.map(data.traitSample)
        guard samples.contains(where: { $0.columns.contains { $0.kind == .prose } }) else {
            return .missingInput(.texts)
        }
        guard samples.contains(where: { $0.rows.count >= Minority.minCells }) else {
            return .skipped("no split has \(Minority.minCells) texts")
        }
        let symptoms = samples.flatMap { sample in
            swaps(in: sample, data).map { [$0] }
                ?? sample.sources.indices.filter { sample.sources[$0].isUsed }.flatMap { column in
                    Minority.all(in: column, of: sample.columns, isPlaceholder: Self.isPlaceholder).prefix(
                        Self.maxMarksPerColumn
                    ).map {
                        symptom($0, sample.sources[column], sample, data)
                    }
                }
        }
        var measurement = Measurement(
            symptoms, otherwise: "no group of texts stands out from its column",
            exampleLimit: data.settings.exampleLimit)
        measurement.columns = symptoms.flatMap(\.columns)
        if symptoms.allSatisfy({ $0.kind == "repeated" }) { measurement.possibleCauses = [DamagedTexts().id] }
        return .measured(measurement)
    }

    /// Returns whether a text is a missing-value marker. Blank texts are another check's finding.
    private static func isPlaceholder(_ text: [UInt8]) -> Bool {
        text.withUnsafeBytes(CellText.marker).map { $0.certainty == .certain && !$0.spelling.isEmpty } ?? false
    }

    private func symptom(
        _ minority: Minority, _ source: TraitSample.Source, _ sample: TraitSample, _ data: MeasuredData
    ) -> Symptom {
        var scanner = TextScanner()
        let found = sample.rows(of: source, quoting: data.settings.exampleLimit) { minority.includes($0, &scanner) }
        let split = data.splits[sample.split]
        let (kind, phrase, advice) = minority.mark.wording
        let reason = FlaggedRow.Reason(kind, column: source.name)
        return Symptom(
            kind: kind,
            summary: "in \(Wording.count(found.rows.count, "row")) of \(split.name), \(source.subject) \(phrase)",
            advice: advice, columns: [source.name],
            values: .init([
                "split": .text(split.name), "rows": .integer(found.rows.count), "of_rows": .integer(split.rowCount),
            ]),
            examples: zip(found.rows, found.texts).map { sample.example($1, of: source, row: $0, data) },
            rows: { [split = sample.split] in found.rows.map { FlaggedRow(split: split, row: $0, reason: reason) } })
    }

    private func swaps(in sample: TraitSample, _ data: MeasuredData) -> Symptom? {
        guard let input = sample.sources.firstIndex(where: { $0.role == .prompt || $0.role == .text }),
            let target = sample.sources.firstIndex(where: { $0.role == .response || $0.role == .chosen }),
            let swapped = SwappedCells(inputs: sample.columns[input], targets: sample.columns[target])
        else { return nil }
        let split = data.splits[sample.split]
        let sources = [input, target].map { sample.sources[$0] }
        let cells = swapped.sampled
        let rows = Set(cells.map { sample.rows[$0] } + otherRows(swapped, sources, sample, data)).sorted()
        let reason = FlaggedRow.Reason("swapped", column: sources[0].name)
        return Symptom(
            kind: reason.kind,
            summary:
                "in \(Wording.count(rows.count, "row")) of \(split.name), \(sources[0].title) and \(sources[1].title) seem to be swapped",
            advice: "Swap them back, or the model learns to write the input.",
            columns: Set(sources.map(\.name)).sorted(),
            values: .init([
                "split": .text(split.name), "rows": .integer(rows.count), "of_rows": .integer(split.rowCount),
            ]),
            examples: cells.prefix(data.settings.exampleLimit).flatMap { cell in
                [input, target].map { sample.example(cell, of: $0, data) }
            },
            rows: { [split = sample.split] in rows.map { FlaggedRow(split: split, row: $0, reason: reason) } })
    }

    /// Returns the swapped rows outside the sample.
    private func otherRows(
        _ swapped: SwappedCells, _ sources: [TraitSample.Source], _ sample: TraitSample, _ data: MeasuredData
    ) -> [Int] {
        let (all, sampled) = (0..<data.splits[sample.split].rowCount, Set(sample.rows))
        guard sampled.count < all.count else { return [] }
        let batches = all.count / TraitSample.maxCells + 1
        return (0..<batches).flatMap { index in
            let batch = TraitSample(
                data, split: sample.split, range: all.part(index, of: batches), maxCells: nil, like: sample,
                sources: sources)
            return swapped.cells(inputs: batch.columns[0], targets: batch.columns[1]).map { batch.rows[$0] }
                .filter { !sampled.contains($0) }
        }
    }
}

extension TraitSample.Source {
    /// The title in the plural.
    fileprivate var subject: String { speaker == nil ? "the texts in \(title)" : title }
}

extension Minority.Mark {
    fileprivate var wording: (kind: String, phrase: String, advice: String) {
        switch self {
        case .placeholder(let text):
            return (
                "placeholder", "say only " + Excerpt.quoted(text),
                "Programs write this for a missing text. Get the real texts, or drop the rows."
            )
        case .value(let text):
            return (
                "repeated", "are all " + Excerpt.quoted(text),
                "If it is a refusal, an error message or a placeholder, get the real texts or drop the rows."
            )
        case .ends(let head, let tail):
            let phrases =
                (head.isEmpty ? [] : [Trait.begins(head).phrase]) + (tail.isEmpty ? [] : [Trait.ends(tail).phrase])
            return (
                "ends", phrases.joined(separator: " and ") + ", unlike the others",
                "If a program or a template has added this, remove it. If they are refusals, drop them."
            )
        case .loops:
            return (
                "loops", "repeat themselves",
                "A model would learn to loop. Generate these texts again, or drop the rows."
            )
        case .words(_, let examples):
            return (
                "words", "have words of their own, such as " + Wording.series(examples.map(Excerpt.quoted)),
                "They may be in another language, or markup. Translate, clean or drop them."
            )
        }
    }
}
