extension CheckResult {
    /// A collapsed line with the evidence, or a list item for a skipped check.
    func html() -> HTML {
        switch verdict {
        case .pass, .warn, .fail:
            return """
                <details id="\(id)"><summary><strong>\(title)</strong> <span class="soft">\(summary)</span></summary>
                \(evidence)
                </details>
                """
        case .skipped:
            return #"<li id="\#(id)">\#(title) <span class="soft">\#(summary)</span></li>"#
        }
    }

    private var evidence: HTML {
        var tables: [HTML] = []
        var charts: [HTML] = []
        for figure in figures {
            switch figure {
            case .table(let title, let columns, let rows):
                tables.append(.table(title: title, columns: columns, rows: rows))
            case .histogram(let title, let low, let high, let counts):
                charts.append(.histogram(title: title, low: low, high: high, counts: counts))
            case .bars(let title, let bars): charts.append(.barChart(title: title, bars: bars))
            case .pairedBars(let chart): charts.append(.groupedBarChart(chart))
            case .heatMap(let chart): charts.append(.heatMap(chart))
            case .scatter(let chart): charts.append(.scatterPlot(chart))
            }
        }
        return """
            \(examples.first?["twin_text"] == nil ? exampleTable : examplePairs)
            \(tables)
            <div class="charts">\(charts)</div>
            """
    }

    /// Each example beside the row that it matches, with their pictures or with the words that they share marked.
    private var examplePairs: HTML {
        func side(_ text: String, _ other: String, picture: String?, caption: [String?]) -> HTML {
            let image: HTML? = picture.map { #"<img src="\#($0)" alt="The image of this row">"# }
            let marked = PairExcerpt.stretches(of: text, sharedWith: other).reduce(into: [UInt8]()) { bytes, stretch in
                let fragment: HTML = stretch.isShared ? "<mark>\(stretch.text)</mark>" : "\(stretch.text)"
                bytes += fragment.bytes
            }
            let quote: HTML = previews.isEmpty ? HTML(trusted: marked) : "\(text)"
            return """
                <div><p class="soft">\(caption.compactMap { $0 }.joined(separator: ", "))</p>
                \(image)<p class="quoted" dir="auto">\(quote)</p></div>
                """
        }
        func place(_ row: ReportValue?) -> String? {
            row.map {
                [$0["file"]?.displayText, "row " + ($0["row"] ?? $0).displayed(as: "row").displayText].compactMap { $0 }
                    .joined(
                        separator: ", ")
            }
        }
        let pairs = examples.enumerated().map { index, example -> HTML in
            let preview = previews.dropFirst(index).first
            let text = example["text"]?.stringValue ?? ""
            let twin = example["twin_text"]?.stringValue ?? ""
            let labels = ["label", "twin_label"].map { example[$0]?.stringValue.map { "label " + $0 } }
            let split = example["split"]?.stringValue
            let twinSplit = (example["in"] ?? example["twin_split"] ?? example["split"])?.stringValue
            return """
                <li>\(side(text, twin, picture: preview?.picture, caption: [split, place(example), labels[0]]))
                \(side(twin, text, picture: preview?.twin, caption: [twinSplit, place(example["twin_row"]), labels[1]]))</li>
                """
        }
        return #"<h3>Examples</h3><ul class="pairs">\#(pairs)</ul>"#
    }

    private var exampleTable: HTML? {
        guard case .object(let members) = examples.first else { return nil }
        let columns = members.map(\.name)
        let rows = examples.map { example in columns.map { example[$0]?.displayed(as: $0).displayText ?? "" } }
        let quoted = Set(columns.filter { $0.hasSuffix("text") })
        return .table(title: "Examples", columns: columns, rows: rows, quoted: quoted)
    }
}

extension ReportValue {
    /// The member of an example with this name, with its row numbers counted from 1.
    fileprivate func displayed(as name: String) -> ReportValue {
        switch self {
        case .integer(let row) where name == "row" || name.hasSuffix("_row"): .integer(row + 1)
        case .list(let rows) where name == "rows": .list(rows.map { $0.displayed(as: "row") })
        case .object(let members):
            .object(members.map { Member(name: $0.name, value: $0.value.displayed(as: $0.name)) })
        default: self
        }
    }
}
