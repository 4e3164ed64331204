internal import DatasetReader
internal import QuorumCore
internal import Scoring
internal import TableIO

extension Evaluation {
    struct Section {
        let title: String
        let headings: [String]
        let rows: [[String]]

        /// Fails if there are no rows.
        init?<Row>(_ title: String, _ table: FindingTable<Row>, _ rows: some Collection<Row>) {
            guard !rows.isEmpty else { return nil }
            self.title = title
            headings = table.headings
            self.rows = rows.map(table.cells)
        }

        var html: HTML { .table(title: title, columns: headings, rows: rows) }
    }

    /// The evaluation as JSON, schema `quorum.evaluation/1`.
    package func json() -> [UInt8] {
        let modelTable: FindingTable<Int> = [
            .text("name") { models[$0].name }, .text("path") { models[$0].path }, .text("column") { models[$0].column },
            .text("matched_by") { models[$0].match.method }, .count("missing") { models[$0].match.missing },
            .count("surplus") { models[$0].match.surplus.count },
            .count("for_other_splits") { models[$0].match.elsewhere },
            .json("terms") { termTable.values(terms[$0]) },
            .count("runaway_rows") { runaways[$0].count },
            .json("runaways") { exampleTable($0).values(Array(runaways[$0].prefix(settings.exampleLimit))) },
            .json("examples") { exampleTable($0).values(worst(of: evaluated.rows.indices, model: $0)) },
        ]
        let value: ReportValue = [
            "schema": "quorum.evaluation/1", "quorum_version": .text(QuorumVersion.current),
            "split": .text(evaluated.split.name), "rows": .integer(evaluated.rows.count),
            "target": .text(truth.column.name), "kind": .text(truth.kind.rawValue),
            "metric": .text(truth.decisiveMetric.rawValue),
            "group": ReportValue(groupColumn), "conclusions": .list(conclusions.map(ReportValue.text)),
            "warnings": .list(warnings.map { .text($0.encoded) }), "notes": .list(notes.map(ReportValue.text)),
            "models": modelTable.values(models.indices), "scores": scoreTable.values(scores),
            "slices": sliceTable.values(slices), "leakage": checkTable.values(leaks.checks),
            "recall": recallTable.values(labelRows), "confusion": confusionValues,
            "agreement": agreementTable.values(agreements),
            "figures": figureTable(showsSlices: true).values(figures.flatMap(\.estimates)),
        ]
        return value.json()
    }

    package func html() -> [UInt8] {
        func items(_ sentences: some Sequence<String>) -> [HTML] { sentences.map { "<li>\($0).</li>" } }
        let cautions: [HTML] = warnings.map { #"<p class="next">\#($0.text).</p>"# }
        let details = [Section("All slices", sliceTable, slices), Section("Leakage checks", checkTable, leaks.checks)]
        let body: HTML = """
            <header class="top"><p class="source" tabindex="0">\(subject)</p>
            <h1>\(conclusions[0]).</h1>
            <ul>\(items(conclusions.dropFirst()))</ul>
            \(cautions)
            </header>
            <section><h2>Scores</h2>
            \(scoreSections.map(\.html))
            \(judgeSections(maxLabels: 100).map(\.html))
            \(exampleSections.prefix(20).map(\.html))
            </section>
            <section><h2>What was compared</h2>
            <ul class="notes">\(items(notes))</ul>
            \(details.compactMap { $0?.html })
            </section>
            """
        return HTML.page(title: "Evaluation: \(subject)", body).bytes
    }

    package func text(_ style: TerminalStyle) -> String {
        var output = ReportLines(style: style)
        output.add("Scored against \(subject).")
        for note in notes { output.add(note + ".", indent: 2, hanging: 2) }
        for section in scoreSections + judgeSections(maxLabels: 10) {
            output.addBlank()
            output.add(section.title)
            output.addTable([section.headings] + section.rows)
        }
        for section in exampleSections.prefix(3) {
            output.addBlank()
            output.add(section.title)
            for row in section.rows.prefix(2) {
                output.add(row[0], indent: 2)
                for (name, cell) in zip(section.headings, row).dropFirst() {
                    output.add("\(name): \(cell)", indent: 4, hanging: 2)
                }
            }
        }
        output.addBlank()
        for warning in warnings { output.add("\(warning).", after: .warn) }
        for conclusion in conclusions { output.add(conclusion + ".", hanging: 2) }
        return output.lines.joined(separator: "\n")
    }

    private var checkTable: FindingTable<CheckResult> {
        [
            .text("id", heading: "Check") { $0.id }, .text("verdict", heading: "Verdict") { $0.verdict.rawValue },
            .text("summary", heading: "Finding") { $0.summary },
        ]
    }

    private var scoreSections: [Section] {
        let subsets = Subset.allCases.map { subset in
            let rows = scores.filter { $0.subset == subset }
            return Section("\(subset.title) (\(Wording.count(rows.first?.rows ?? 0)))", scoreTable, rows)
        }
        let metric = truth.decisiveMetric.title
        let weak =
            models.count > 1
            ? Section("Slices that got worse (\(metric))", sliceTable, slices.filter(\.isWorse))
            : Section("Weakest slices (\(metric))", sliceTable, slices.prefix(5))
        return (subsets + [weak]).compactMap { $0 }
    }

    private var exampleSections: [Section] {
        let ofSlices = slices.filter(\.isWorse).compactMap { score in
            Section(
                "Worse where \(score.slice.column) is \(Excerpt.of(score.slice.value))", exampleTable(score.model),
                worst(of: score.slice.members, model: score.model))
        }
        let ofRunaways = models.indices.compactMap { model in
            Section(
                "Runaways of \(models[model].name)", exampleTable(model), runaways[model].prefix(settings.exampleLimit))
        }
        return ofRunaways + ofSlices
            + candidates.compactMap { model in
                Section(
                    "\(model == 0 ? "Errors" : "New errors") of \(models[model].name)", exampleTable(model),
                    worst(of: evaluated.rows.indices, model: model))
            }
    }
}
