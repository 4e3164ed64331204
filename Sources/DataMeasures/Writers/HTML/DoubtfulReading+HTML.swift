internal import DatasetReader

extension DoubtfulReading {
    /// The proposal, the example and the questions.
    var html: HTML {
        let table = example.map { example -> HTML in
            "<p>\(exampleHeading!)</p>\(HTML.table(columns: ["Role", "Column", "Cell"], rows: example.table, quoted: ["Cell"]))"
        }
        return """
            <section>
            <h2>Please check</h2>
            <pre tabindex="0">\(lines.joined(separator: "\n"))</pre>
            \(table)
            <ol>\(Report.listItems(questions.map(\.text)))</ol>
            <p>\(nextStep)</p>
            </section>
            """
    }

    func html(introducing problems: [Problem]) -> HTML {
        "<section><h2>\(heading(ofProblems: problems.defects.count))</h2></section>"
    }
}
