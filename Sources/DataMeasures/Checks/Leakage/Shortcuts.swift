internal import DatasetReader
internal import MapReduce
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
        let symptoms = [formula(sample), echo(sample), lengthOfAnswers(sample), placeOfAnswers(sample)].compactMap {
            $0
        }
        var measurement = Measurement(
            symptoms, otherwise: "no shortcut to the target was found", exampleLimit: sample.data.settings.exampleLimit)
        if symptoms.allSatisfy({ $0.kind == "formula" && $0.columns.count == 1 || $0.kind == "echo" }) {
            measurement.possibleCauses = ["leakage.target"]
        }
        return .measured(measurement)
    }

    private func formula(_ sample: ModelSample) -> Symptom? {
        guard let label = sample.label, sample.data.schema.windows == nil,
            let formula = Formula(
                label: label, columns: sample.features, rows: sample.labeledRows(of: sample.data.trainingSplit),
                maxResidual: sample.data[Self.maxResidual])
        else { return nil }
        let columns = Wording.list(formula.columns)
        return Symptom(
            kind: "formula", verdict: .fail,
            summary: "'\(label.name)' is a \(formula.form == .sum ? "weighted sum" : "product or ratio") of \(columns)",
            advice: "Find out which of \(columns) was computed from '\(label.name)' or is known only with it, and drop "
                + "that column.",
            columns: formula.columns,
            values: .init(["form": .text(formula.form.rawValue), "residual": .number(formula.residual)]))
    }

    private func echo(_ sample: ModelSample) -> Symptom? {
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
            guard let found = EchoedTargets(inputs: Array(sample.texts(column)[rows]), targets: targets),
                Double(found.rows.count) >= data[Self.warnEchoShare] * Double(rows.count)
            else { continue }
            let place =
                switch found.place {
                case .start: "at its start"
                case .end: "at its end"
                case .after(let word): "after '\(Excerpt.of(word))'"
                }
            return Symptom(
                kind: "echo",
                summary:
                    "in \(Wording.percent(found.rows.count, of: rows.count)) of the rows, '\(column)' has the row's "
                    + "own '\(target)' \(place)",
                advice: "Remove the target from '\(column)', unless the model will get it there too.",
                columns: [column],
                values: .init(["rows": .integer(found.rows.count), "of_rows": .integer(rows.count)]),
                examples: found.rows.prefix(data.settings.exampleLimit).map {
                    .object(sample.example(rows.lowerBound + $0))
                })
        }
        return nil
    }

    private func lengthOfAnswers(_ sample: ModelSample) -> Symptom? {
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
        return Symptom(
            kind: "length", verdict: isCertain ? .fail : .warn,
            summary: "'\(chosen.source)' is \(longer > shorter ? "longer" : "shorter") than '\(rejected.source)' in "
                + "\(Wording.percent(wins, of: rows)) of the pairs",
            advice:
                "A model will learn to prefer by length. Check whether one side was cut off, and add pairs in which "
                + "the other length wins.",
            columns: [chosen.source, rejected.source],
            values: .init(["rows": .integer(wins), "of_rows": .integer(rows)]))
    }

    /// Whether one choice is right half as often again as it should be.
    private func placeOfAnswers(_ sample: ModelSample) -> Symptom? {
        guard sample.data.schema.shape == .multipleChoice, let label = sample.label, label.numbers == nil else {
            return nil
        }
        let rows = label.counts.reduce(0, +)
        let choices = label.counts.count { 50 * $0 >= rows }
        guard let commonest = label.counts.indices.max(by: { label.counts[$0] < label.counts[$1] }), choices <= 10,
            let share = ProportionInterval(successes: Double(label.counts[commonest]), trials: rows),
            share.low >= 1.5 / Double(max(2, choices))
        else { return nil }
        return Symptom(
            kind: "position",
            summary: "'\(label.name)' is '\(Excerpt.of(sample.classNames[commonest]))' in "
                + "\(Wording.percent(label.counts[commonest], of: rows)) of the questions",
            advice: "Shuffle the choices of each question, so that guessing one place does not pay.",
            columns: [label.name],
            values: .init(["rows": .integer(label.counts[commonest]), "of_rows": .integer(rows)]))
    }
}
