extension CheckResult {
    /// A collapsed article for a warning or failure, a collapsed line for a pass, or a list item for a skipped check.
    ///
    /// - Parameters:
    ///   - repeats: The checks that have this alarm as their cause.
    ///   - repair: The command that repairs what was found.
    func html(repeats: [CheckResult] = [], repair: String? = nil) -> HTML {
        switch verdict {
        case .warn where cause == nil, .fail where cause == nil:
            let advice: HTML? = advice.map { #"<p class="todo"><strong>What to do:</strong> \#($0)</p>"# }
            let command: HTML? = repair.map { #"<p class="repair">This repairs it: <code>\#($0)</code></p>"# }
            let others: HTML? = repeats.isEmpty ? nil : "<h3>With the same cause</h3>\(repeats.map { $0.html() })"
            let status = verdict == .fail ? "Failed" : "Warning"
            return """
                <article id="\(id)"><details>
                <summary><span class="verdict \(verdict.rawValue)">\(status)</span> <h2>\(title)</h2> \
                <span class="soft">\(summary)</span></summary>
                <div class="finding">
                <div>
                \(advice)
                \(command)
                <p class="soft"><code>\(id)</code></p>
                </div>
                <div>\(evidence)
                \(others)</div>
                </div>
                </details></article>
                """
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
                [$0["file"]?.displayText, "row " + ($0["row"] ?? $0).displayText].compactMap { $0 }.joined(
                    separator: ", ")
            }
        }
        let pairs = examples.enumerated().map { index, example -> HTML in
            let preview = previews.dropFirst(index).first
            let (text, twin) = (example["text"]?.stringValue ?? "", example["twin_text"]?.stringValue ?? "")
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
        let rows = examples.map { example in columns.map { example[$0]?.displayText ?? "" } }
        let quoted = Set(columns.filter { $0.hasSuffix("text") })
        return .table(title: "Examples", columns: columns, rows: rows, quoted: quoted)
    }
}
