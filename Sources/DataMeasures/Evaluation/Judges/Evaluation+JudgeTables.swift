internal import Consensus
internal import QuorumCore
internal import Statistics

/// The tables that compare a model with people: by label, by agreement, and over all rows.
extension Evaluation {
    typealias LabelRow = (model: String, label: ConfusionTable.Label)
    typealias AgreementRow = (model: String, agreement: AlikeAgreement)

    /// With more answers, a table shows each label's most frequent error instead of a column for each answer.
    private static let maxMatrixColumns = 7

    var labelRows: [LabelRow] {
        zip(models, confusions).flatMap { model, table in table.labels.map { (model.name, $0) } }
    }

    /// Each label's recall, for the JSON.
    var recallTable: FindingTable<LabelRow> {
        [
            .text("model") { $0.model }, .text("label") { $0.label.name }, .count("rows") { $0.label.rows },
            .count("correct") { $0.label.correct }, .number("recall") { $0.label.recall },
        ]
    }

    /// The cells of the confusion tables that have rows, for the JSON.
    var confusionValues: ReportValue {
        .list(
            labelRows.flatMap { model, label in
                label.predictions.map { prediction -> ReportValue in
                    [
                        "model": .text(model), "label": .text(label.name), "prediction": ReportValue(prediction.name),
                        "rows": .integer(prediction.rows),
                    ]
                }
            })
    }

    /// Returns a model's errors by label. If there are many labels, those with the most errors come first.
    func errorSection(of model: Int, maxLabels: Int) -> Section? {
        let confusion = confusions[model]
        func title(_ answer: String?) -> String { answer.map { "'\(Excerpt.of($0))'" } ?? "nothing" }
        var columns: [FindingColumn<ConfusionTable.Label>] = [
            .text(heading: "True label") { Excerpt.of($0.name) }, .count(heading: "Rows") { $0.rows },
            .text(heading: "Recall") { Wording.percent($0.recall) },
        ]
        var labels = confusion.labels
        if confusion.answers.count <= Self.maxMatrixColumns {
            columns += confusion.answers.map { answer in
                .count(heading: "Says \(title(answer))") { $0.rows(predicted: answer) }
            }
        } else {
            labels.sort { $0.rows - $0.correct > $1.rows - $1.correct }
            columns.append(
                .text(heading: "Most frequent error") { label in
                    label.predictions.first { $0.name != label.name }
                        .map { "\(title($0.name)) (\(Wording.count($0.rows)))" }
                })
        }
        let scope = labels.count > maxLabels ? " (the \(maxLabels) of \(labels.count) with the most errors)" : ""
        return Section(
            "\(models[model].name) by label\(scope)", FindingTable(columns: columns), labels.prefix(maxLabels))
    }

    var agreementTable: FindingTable<AgreementRow> {
        func columns(
            _ key: String, _ heading: String, unit: String,
            _ estimate: @escaping (AlikeAgreement) -> AlikeAgreement.Estimate
        ) -> [FindingColumn<AgreementRow>] {
            [
                .number(key) { estimate($0.agreement).value },
                .json(key + "_interval") { Self.ends(of: estimate($0.agreement).interval) },
                .text(heading: heading) { row in
                    let own = estimate(row.agreement)
                    let texts = [own.value, own.interval.lowerBound, own.interval.upperBound].map {
                        Wording.decimal(100 * $0, 1)
                    }
                    return "\(texts[0]) \(unit) (\(texts[1]) to \(texts[2]))"
                },
            ]
        }
        var all: [FindingColumn<AgreementRow>] = [
            .text("model", heading: "Model") { $0.model }, .count("tasks", heading: "Tasks") { $0.agreement.tasks },
        ]
        all += columns("person", "A person", unit: "%", \.person)
        all += columns("judge", "The model", unit: "%", \.judge)
        all += columns("difference", "Difference", unit: "points", \.difference)
        return FindingTable(columns: all)
    }

    /// - Parameter showsSlices: Whether the table has columns for the slice. The JSON always has them.
    func figureTable(showsSlices: Bool) -> FindingTable<CorrectedFigures.Estimate> {
        [
            .text("model") { $0.model },
            .text("column", heading: showsSlices ? "Column" : nil) { $0.slice?.column },
            .text("slice") { $0.slice?.value },
            .text(heading: showsSlices ? "Slice" : nil) { $0.slice.map { Excerpt.of($0.value) } },
            .count("rows", heading: showsSlices ? "Rows" : nil) { $0.rows },
            .count("labeled", heading: showsSlices ? "Labeled" : nil) { $0.labeled },
            .text("figure") { $0.kind.rawValue }, .text("label") { $0.label }, .text(heading: "Figure") { $0.title },
            .number("value") { $0.corrected?.value },
            .text(heading: "Corrected") { row in row.corrected.map { row.text($0.value) } ?? "too few labels" },
            .json("interval") { $0.corrected.map { Self.ends(of: $0.interval) } },
            .text(heading: "Interval") { row in row.corrected.map { row.text($0.interval) } },
            .number("judge") { $0.mean.judge }, .text(heading: "Judge alone") { row in row.mean.judge.map(row.text) },
            .json("uses_judge") { .bool($0.mean.usesJudge) },
        ]
    }

    /// - Parameter maxLabels: The number of labels to show in each table of errors.
    func judgeSections(maxLabels: Int) -> [Section] {
        let errors = confusions.indices.map { errorSection(of: $0, maxLabels: maxLabels) }
        let agreement = Section("Agreement with the other people", agreementTable, agreements)
        let corrected = figures.flatMap { figures in
            [
                Section(
                    "\(figures.model) corrected by people, on all \(Wording.count(figures.rows.rows.count, "row"))",
                    figureTable(showsSlices: false), figures.overall),
                Section(
                    "\(figures.model) corrected by people, by slice", figureTable(showsSlices: true),
                    figures.leading.filter { $0.slice != nil }),
            ]
        }
        return (errors + [agreement] + corrected).compactMap(\.self)
    }

    private static func ends(of interval: ClosedRange<Double>) -> ReportValue {
        [.number(interval.lowerBound), .number(interval.upperBound)]
    }
}
