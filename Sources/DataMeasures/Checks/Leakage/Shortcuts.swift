internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import Statistics

/// `leakage.shortcuts`: finds ways to the target that bypass the task, and that no single column shows.
struct Shortcuts: Check {
    let id = "leakage.shortcuts"
    let title = "Shortcuts to the target"
    let approach = CheckApproach.estimate
    let traits: Set<CheckTrait> = [.readsLabels]
    let advice = "Remove what gives the answer away, unless the model will have it in use too."

    static let maxResidual = Threshold(
        "leakage.shortcuts.residual_fail", 0.01,
        "share of a numeric label's spread that a formula of columns may leave for the check to fail; real "
            + "predictors leave a third or more", within: 0...1)
    static let warnEchoShare = Threshold(
        "leakage.shortcuts.echo_warn", 0.05,
        "share of inputs with their own target in a fixed place at which the check warns", within: 0...1)
    static let warnLengthShare = Threshold(
        "leakage.shortcuts.length_warn", 0.8,
        "share of preferences that the longer answer wins, or the shorter, at which the check warns", within: 0...1)
    var thresholds: [Threshold] { [Self.maxResidual, Self.warnEchoShare, Self.warnLengthShare] }

    private static let minRows = 50
    private static let maxTexts = 2000
    /// As in `leakage.target`, a shortcut fails if the lower bound of its accuracy reaches this.
    private static let failAccuracy = 0.95

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard data.labelColumn != nil || !data.schema.target.isEmpty else { return .missingInput(.label) }
        if let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        guard data.splits[data.trainingSplit].rowCount >= Self.minRows else {
            return .skipped("there are fewer than \(Self.minRows) rows")
        }
        return try data.modelSample().result(id, measure).get()
    }

    private func measure(_ sample: ModelSample) -> CheckOutcome {
        let formula = formula(sample)
        let biases = [lengthOfAnswers(sample), placeOfAnswers(sample)].compactMap(\.self)
        var measurement = Measurement(
            listing: [formula.map { finding(for: $0, label: sample.label!.name) }, echo(sample)].compactMap(\.self)
                + biases,
            overview: "no shortcut to the target was found", exampleLimit: sample.data.settings.exampleLimit)
        if biases.isEmpty, formula?.columns.count ?? 1 == 1 { measurement.possibleCauses = ["leakage.target"] }
        return .measured(measurement)
    }

    private func formula(_ sample: ModelSample) -> Formula? {
        guard let label = sample.label, sample.data.schema.windows == nil else { return nil }
        return Formula(
            label: label, columns: sample.features, rows: sample.labeledRows(of: sample.data.trainingSplit),
            maxResidual: sample.data[Self.maxResidual])
    }

    private func finding(for formula: Formula, label: String) -> Finding {
        let columns = formula.columns
        return Finding(
            verdict: .fail, column: columns.isEmpty ? nil : columns.joined(separator: ", "), kind: "formula",
            size: .whole,
            statement: formula.form == .sum
                ? Message("'\(label)' is a weighted sum of \(names: columns)")
                : Message("'\(label)' is a product or ratio of \(names: columns)"),
            advice: Message(
                "Find out which of \(names: columns) was computed from '\(label)' or is known only with it, and drop "
                    + "that column.")
        ).with(values: [
            "form": .text(formula.form.rawValue), "residual": .number(formula.residual),
            "columns": .list(columns.map { .text($0) }),
        ])
    }

    /// Returns a finding about some of the sampled rows.
    private func finding(
        _ verdict: Verdict, kind: String, columns: [String], rows: Int, of total: Int, statement: Message,
        advice: Message
    ) -> Finding {
        Finding(
            verdict: verdict, column: columns.joined(separator: ", "), kind: kind, size: .init(rows: rows, of: total),
            statement: statement, advice: advice
        ).with(values: [
            "rows": .integer(rows), "of_rows": .integer(total), "columns": .list(columns.map { .text($0) }),
        ])
    }

    private func echo(_ sample: ModelSample) -> Finding? {
        let data = sample.data
        let schema = sample.data.schema
        guard let target = data.labelColumn ?? schema.target.first?.column, !data.roles.textIsAnswer,
            ![.tokens, .multipleChoice].contains(schema.shape)
        else { return nil }
        let columns =
            schema.hasParts ? schema.joinedInput.filter { $0.role != .picture }.map(\.column) : data.textColumns
        let rows = sample.training.prefix(Self.maxTexts)
        let targets = Array(sample.texts(target)[rows])
        for column in columns {
            let inputs = Array(sample.texts(column)[rows])
            guard let found = EchoedTargets(inputs: inputs, targets: targets),
                Double(found.rows.count) >= data[Self.warnEchoShare] * Double(rows.count)
            else { continue }
            let share = Double(found.rows.count) / Double(rows.count)
            let statement =
                switch found.place {
                case .start:
                    Message("in \(percent: share) of the rows, '\(column)' has the row's own '\(target)' at its start")
                case .end:
                    Message("in \(percent: share) of the rows, '\(column)' has the row's own '\(target)' at its end")
                case .after(let word):
                    Message(
                        "in \(percent: share) of the rows, '\(column)' has the row's own '\(target)' after '\(subject: word)'"
                    )
                }
            let examples = found.rows.prefix(data.settings.exampleLimit).map { row in
                let (input, echo) = (
                    String(decoding: inputs[row], as: UTF8.self), String(decoding: targets[row], as: UTF8.self)
                )
                return ReportValue(
                    sample.example(rows.lowerBound + row),
                    adding: ["column": .text(column), "value": .text(Excerpt.of(input, around: echo))])
            }
            return finding(
                .warn, kind: "echo", columns: [column], rows: found.rows.count, of: rows.count, statement: statement,
                advice: Message("Remove the target from '\(column)', unless the model will get it there too.")
            ).with(examples: examples)
        }
        return nil
    }

    private func lengthOfAnswers(_ sample: ModelSample) -> Finding? {
        guard let chosen = sample.data.schema.part(.chosen), let rejected = sample.data.schema.part(.rejected),
            sample.data.schema.shape == .preference
        else { return nil }
        let lengths = [chosen, rejected].map { part in
            sample.texts(part.column)[sample.training].map { CutLength.Unit.characters.length(of: $0) }
        }
        let longer = zip(lengths[0], lengths[1]).count(where: >)
        let shorter = zip(lengths[0], lengths[1]).count(where: <)
        let wins = max(longer, shorter)
        let rows = sample.training.count
        guard Double(wins) >= sample.data[Self.warnLengthShare] * Double(rows) else { return nil }
        let isCertain = ProportionInterval(successes: Double(wins), trials: rows)!.low >= Self.failAccuracy
        let statement =
            longer > shorter
            ? Message(
                "'\(chosen.source)' is longer than '\(rejected.source)' in \(percent: wins, of: rows) of the pairs")
            : Message(
                "'\(chosen.source)' is shorter than '\(rejected.source)' in \(percent: wins, of: rows) of the pairs")
        return finding(
            isCertain ? .fail : .warn, kind: "length", columns: [chosen.source, rejected.source], rows: wins, of: rows,
            statement: statement,
            advice: Message(
                "A model will learn to prefer by length. Check whether one side was cut off, and add pairs in which "
                    + "the other length wins."))
    }

    /// Whether one choice is right half as often again as it should be.
    private func placeOfAnswers(_ sample: ModelSample) -> Finding? {
        guard sample.data.schema.shape == .multipleChoice, let label = sample.label, label.numbers == nil else {
            return nil
        }
        let rows = label.counts.reduce(0, +)
        let choices = label.counts.count { 50 * $0 >= rows }
        guard let commonest = label.counts.indices.max(by: { label.counts[$0] < label.counts[$1] }), choices <= 10,
            let share = ProportionInterval(successes: Double(label.counts[commonest]), trials: rows),
            share.low >= 1.5 / Double(max(2, choices))
        else { return nil }
        return finding(
            .warn, kind: "position", columns: [label.name], rows: label.counts[commonest], of: rows,
            statement: Message(
                "'\(label.name)' is '\(subject: sample.classNames[commonest])' in "
                    + "\(percent: label.counts[commonest], of: rows) of the questions"),
            advice: Message("Shuffle the choices of each question, so that guessing one place does not pay."))
    }
}
