internal import DatasetReader
internal import QuorumCore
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

    /// A finding and all of its rows.
    private struct Group {
        let finding: Finding
        let columns: [String]
        let split: Int
        let rows: [Int]

        var flaggedRows: [FlaggedRow] {
            let reason = FlaggedRow.Reason(finding.kind!, column: columns[0])
            return rows.map { FlaggedRow(split: split, row: $0, reason: reason) }
        }
    }

    func measure(_ data: MeasuredData) -> CheckOutcome {
        if let reason = data.reasonRowsAreVotes { return .skipped(reason) }
        let samples = data.splits.indices.map(data.traitSample)
        guard samples.contains(where: { $0.columns.contains { $0.kind == .prose } }) else {
            return .missingInput(.texts)
        }
        guard samples.contains(where: { $0.rows.count >= Minority.minCells }) else {
            return .skipped("no split has \(Minority.minCells) texts")
        }
        let groups = samples.flatMap { sample in
            swaps(in: sample, data).map { [$0] }
                ?? sample.sources.indices.filter { sample.sources[$0].isUsed }.flatMap { column in
                    Minority.all(in: column, of: sample.columns, isPlaceholder: Self.isPlaceholder).prefix(
                        Self.maxMarksPerColumn
                    ).map {
                        group($0, sample.sources[column], sample, data)
                    }
                }
        }
        var measurement = Measurement(
            listing: groups.map(\.finding), overview: "no group of texts stands out from its column",
            exampleLimit: data.settings.exampleLimit, addsUp: true,
            rows: groups.isEmpty ? nil : { groups.flatMap(\.flaggedRows) })
        measurement.columns = groups.flatMap(\.columns)
        if groups.allSatisfy({ $0.finding.kind == "repeated" }) { measurement.possibleCauses = [DamagedTexts().id] }
        return .measured(measurement)
    }

    /// Returns whether a text is a missing-value marker. Blank texts are another check's finding.
    private static func isPlaceholder(_ text: [UInt8]) -> Bool {
        text.withUnsafeBytes(CellText.marker).map { $0.certainty == .certain && !$0.spelling.isEmpty } ?? false
    }

    private func group(
        _ minority: Minority, _ source: TraitSample.Source, _ sample: TraitSample, _ data: MeasuredData
    ) -> Group {
        var scanner = TextScanner()
        let found = sample.rows(of: source, quoting: data.settings.exampleLimit) { minority.includes($0, &scanner) }
        let split = data.splits[sample.split]
        let (mark, count) = (minority.mark, found.rows.count)
        let finding = data.finding(
            .warn, rows: count, in: [sample.split], column: source.name, kind: mark.kind,
            statement: "in \(count: count) row\(plural: count) of \(split.name), \(source.subject) \(mark.phrase)",
            advice: mark.advice
        ).with(
            examples: zip(found.rows, found.texts).map {
                sample.example($1, around: mark.quotedParts, of: source, row: $0, data)
            },
            values: ["split": .text(split.name), "rows": .integer(count), "of_rows": .integer(split.rowCount)])
        return Group(finding: finding, columns: [source.name], split: sample.split, rows: found.rows)
    }

    private func swaps(in sample: TraitSample, _ data: MeasuredData) -> Group? {
        guard let input = sample.sources.firstIndex(where: { $0.role == .prompt || $0.role == .text }),
            let target = sample.sources.firstIndex(where: { $0.role == .response || $0.role == .chosen }),
            let swapped = SwappedCells(inputs: sample.columns[input], targets: sample.columns[target])
        else { return nil }
        let split = data.splits[sample.split]
        let sources = [input, target].map { sample.sources[$0] }
        let cells = swapped.sampled
        let rows = Set(cells.map { sample.rows[$0] } + otherRows(swapped, sources, sample, data)).sorted()
        let columns = Set(sources.map(\.name)).sorted()
        let finding = data.finding(
            .warn, rows: rows.count, in: [sample.split], column: columns.joined(separator: ", "), kind: "swapped",
            statement: "in \(count: rows.count) row\(plural: rows.count) of \(split.name), \(sources[0].title) and "
                + "\(sources[1].title) seem to be swapped",
            advice: "Swap them back, or the model learns to write the input."
        ).with(
            examples: cells.prefix(data.settings.exampleLimit).flatMap { cell in
                [input, target].map { sample.example(cell, of: $0, data) }
            },
            values: [
                "split": .text(split.name), "rows": .integer(rows.count), "of_rows": .integer(split.rowCount),
                "columns": .list(columns.map { .text($0) }),
            ])
        return Group(finding: finding, columns: sources.map(\.name).distinct, split: sample.split, rows: rows)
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
    fileprivate var subject: Message { speaker == nil ? "the texts in \(title)" : title }
}

extension Minority.Mark {
    fileprivate var kind: String {
        switch self {
        case .placeholder: "placeholder"
        case .value: "repeated"
        case .ends: "ends"
        case .loops: "loops"
        case .words: "words"
        }
    }

    /// What the texts with the mark do.
    fileprivate var phrase: Message {
        switch self {
        case .placeholder(let text): return "say only \(quoting: text)"
        case .value(let text): return "are all \(quoting: text)"
        case .ends(let head, []): return "begin with \(quoting: head), unlike the others"
        case .ends([], let tail): return "end with \(quoting: tail), unlike the others"
        case .ends(let head, let tail):
            return "begin with \(quoting: head) and end with \(quoting: tail), unlike the others"
        case .loops: return "repeat themselves"
        case .words(_, let examples):
            let words = Message(series: examples.map { Message("\(quoting: $0)") })
            return "have words of their own, such as \(words)"
        }
    }

    fileprivate var advice: Message {
        switch self {
        case .placeholder: "Programs write this for a missing text. Get the real texts, or drop the rows."
        case .value: "If it is a refusal, an error message or a placeholder, get the real texts or drop the rows."
        case .ends: "If a program or a template has added this, remove it. If they are refusals, drop them."
        case .loops: "A model would learn to loop. Generate these texts again, or drop the rows."
        case .words: "They may be in another language, or markup. Translate, clean or drop them."
        }
    }

    /// The parts that a quote should show, if the start of a text does not show the mark.
    fileprivate var quotedParts: [[UInt8]] {
        switch self {
        case .ends([], let tail): [tail]
        case .words(_, let examples): examples
        case .placeholder, .value, .ends, .loops: []
        }
    }
}
