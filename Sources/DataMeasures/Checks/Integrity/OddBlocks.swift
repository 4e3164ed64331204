internal import DatasetReader
internal import RowAnalysis

/// `integrity.blocks`: finds consecutive rows that differ from the rest of their split. `OddBatches` has the method.
struct OddBlocks: InMemoryCheck {
    let id = "integrity.blocks"
    let title = "A batch of rows unlike the rest"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.advisory]
    let advice =
        "Find out where this batch came from, and whether it has other units, columns, labels or preprocessing."

    func measure(_ data: MeasuredData) -> CheckOutcome {
        if let reason = data.reasonRowsAreVotes { return .skipped(reason) }
        let samples = data.splits.indices.map(data.traitSample).filter {
            $0.rows.count >= BlockSearch.minRows && !$0.columns.isEmpty
        }
        guard !samples.isEmpty else { return .skipped("no split has \(BlockSearch.minRows) rows") }
        var symptoms: [Symptom] = []
        var ordered: [String] = []
        for sample in samples {
            let batches = OddBatches(in: sample, data)
            symptoms += batches.found.map { symptom($0, data) }
            if batches.isOrdered { ordered.append(data.splits[sample.split].name) }
        }
        let limit = "the rows of \(Wording.series(ordered)) are in some order, in which a batch cannot be told apart"
        guard ordered.count < samples.count else { return .skipped(limit) }
        var measurement = Measurement(
            symptoms, otherwise: "no batch of rows stands out" + (ordered.isEmpty ? "" : ", but " + limit),
            exampleLimit: data.settings.exampleLimit)
        measurement.columns = symptoms.compactMap(\.columns.first)
        measurement.possibleCauses = [
            symptoms.allSatisfy { $0.kind == "labels" } ? LabelAlignment().id : OddMinorities().id
        ]
        return .measured(measurement)
    }

    private func symptom(_ batch: OddBatches.Batch, _ data: MeasuredData) -> Symptom {
        let (sample, block) = (batch.sample, batch.differences)
        let split = data.splits[sample.split]
        let cells = block[0].rows
        let (first, last) = (batch.rows.lowerBound, batch.rows.upperBound - 1)
        let end = split.file(first) == split.file(last) ? String(split.fileRow(last) + 1) : split.place(of: last)
        let kind = if case .errors = block[0].sign { "labels" } else { "cells" }
        let reason = FlaggedRow.Reason(kind, column: sample.sources[block[0].column].name)
        let phrases = block.prefix(2).map { "in \(sample.sources[$0.column].title), \($0.phrase)" }
        let outside = cells.lowerBound > sample.rows.count - cells.upperBound ? 0 : sample.rows.count - 1
        return Symptom(
            kind: kind,
            summary: "from about \(split.place(of: first)) to \(end), the rows differ from the rest: "
                + phrases.joined(separator: "; "),
            advice: kind == "labels"
                ? "Check whether the labels of this batch were coded differently, or lost their rows." : advice,
            columns: [reason.column!],
            values: .init([
                "split": .text(split.name), "rows": .integer(last - first + 1), "of_rows": .integer(split.rowCount),
            ])
                + split.location(of: first, prefix: "first_") + split.location(of: last, prefix: "last_"),
            examples: [cells.lowerBound + cells.count / 2, outside].map {
                sample.example($0, of: block[0].column, data)
            },
            rows: { [split = sample.split] in (first...last).map { FlaggedRow(split: split, row: $0, reason: reason) } }
        )
    }
}

extension BlockSearch.Difference {
    fileprivate var phrase: String {
        let shares = [values.inside, values.outside].map { Wording.percent(abs($0)) }
        let medians = [values.inside, values.outside].map(Wording.number)
        return switch sign {
        case .trait(let trait): "\(shares[0]) \(trait.phrase), against \(shares[1]) elsewhere"
        case .measure(let measure): "the median \(measure.rawValue) is \(medians[0]), against \(medians[1]) elsewhere"
        case .errors: "a simple model gets \(shares[0]) wrong, against \(shares[1]) elsewhere"
        }
    }
}
