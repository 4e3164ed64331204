internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// `leakage.test_labels`: finds a model's labels outside the training split, and splits that a model has chosen.
///
/// A model is right about every label that it gave itself, and so are models that are trained on its labels. The column
/// `label_source` of Quorum's exports tells which those are. Only a project's version knows how its splits were chosen.
struct TestLabels: InMemoryCheck {
    let id = "leakage.test_labels"
    let title = "Origin of the test labels"
    let approach = CheckApproach.search
    let problemTitle = "Test labels that depend on a model"
    let traits: Set<CheckTrait> = []
    let advice = "Have people label a random sample, and take validation and test from it."

    private static let column = RoleNames.labelSource

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        if let whole = try data.inMemory { return measure(whole) }
        return try skipped(data) ?? outcomeInJob(data)
    }

    func measure(_ data: MeasuredData) -> CheckOutcome {
        let origin = data.input.testOrigin
        if origin != .chosen, origin != .sample, let skipped = skipped(data) { return skipped }
        let predicted = data.splits.indices.filter { $0 != data.trainingSplit }.map { split in
            let sources = data.splits[split].table[Self.column]
            return (split: split, rows: (0..<data.splits[split].rowCount).filter { sources?.text($0) == "model" })
        }.filter { !$0.rows.isEmpty }
        let verdict = Verdict(fails: !data.input.toleratesModelLabels, warns: true)
        var findings = predicted.map { split, rows in
            let quoted = rows.prefix(min(Finding.maxQuotedRows, data.settings.exampleLimit))
            return data.finding(
                verdict, rows: rows.count, in: [split], kind: "model",
                statement: Message(
                    "\(count: rows.count) of \(count: data.splits[split].rowCount) \(data.splits[split].name) rows "
                        + "have a model's label")
            ).with(examples: quoted.map { .object(data.example(split: split, row: $0)) })
        }
        if origin == .chosen {
            findings.append(
                Finding(
                    verdict: .warn, kind: "not_representative", size: .whole,
                    statement: Message(
                        "validation and test are not representative: they are not a random sample of all tasks")))
        }
        let sound =
            origin == .sample
            ? "validation and test are from the random sample" : "no model gave a label outside training"
        let reason = FlaggedRow.Reason("model_label", column: Self.column)
        return .measured(
            Measurement(
                findings: findings, overview: sound,
                values: [
                    "model_labels": .integer(predicted.reduce(0) { $0 + $1.rows.count }),
                    "representative": origin == .chosen ? .bool(false) : origin == .sample ? .bool(true) : .null,
                ],
                rows: {
                    predicted.flatMap { split, rows in rows.map { FlaggedRow(split: split, row: $0, reason: reason) } }
                }))
    }

    private func skipped(_ data: some MeasurementContext) -> CheckOutcome? {
        let splits = data.outline.splits.indices
        guard splits.count > 1 else { return .missingInput(.splits) }
        let hasSources = splits.contains { data.outline.type(of: Self.column, in: $0) != nil }
        return hasSources ? nil : .skipped("no column '\(Self.column)' marks a model's labels")
    }
}
