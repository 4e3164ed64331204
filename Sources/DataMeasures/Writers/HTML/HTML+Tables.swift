extension HTML {
    private static let maxTableRows = 200

    /// A table with right-aligned numeric columns. Long tables are truncated with a note.
    ///
    /// - Parameter quoted: The columns that quote the dataset, which are set in a different typeface.
    static func table(
        title: String = "", columns: [String], rows: [[String]], quoted: Set<String> = [], maxRows: Int = maxTableRows
    ) -> HTML {
        let alignments = columns.indices.map { column -> HTML in
            let isNumeric = rows.allSatisfy { looksNumeric($0[column]) } && rows.contains { !$0[column].isEmpty }
            return isNumeric ? #" class="number""# : ""
        }
        let cellAttributes = zip(columns, alignments).map { name, alignment -> HTML in
            quoted.contains(name) ? #" class="quoted" dir="auto""# : alignment
        }
        let header: [HTML] = zip(alignments, columns).map { $1.isEmpty ? "<td></td>" : "<th\($0)>\($1)</th>" }
        let body = rows.prefix(maxRows).map { row -> HTML in
            let cells: [HTML] = zip(cellAttributes, row).map { "<td\($0)>\($1)</td>" }
            return "<tr>\(cells)</tr>"
        }
        let heading: HTML = title.isEmpty ? "" : "<h3>\(title)</h3>"
        let omitted = rows.count - maxRows
        let note: HTML = omitted > 0 ? #"<p class="soft">and \#(Wording.count(omitted)) more rows</p>"# : ""
        return """
            \(heading)
            <div class="scroll" tabindex="0"><table><thead><tr>\(header)</tr></thead>
            <tbody>\(body)</tbody></table></div>\(note)
            """
    }

    /// A table whose cells are shaded by value. They also show the value, so nothing depends on color alone.
    static func heatMap(_ chart: HeatMap) -> HTML {
        let header: [HTML] = chart.columns.map { #"<th scope="col">\#($0)</th>"# }
        let body = chart.rows.enumerated().map { row, name -> HTML in
            let cells = zip(chart.values[row], chart.words[row]).map { value, text -> HTML in
                let value = value ?? 0
                let sign = value < 0 ? "negative" : "positive"
                let strength = Int((min(1, abs(value)) * 10).rounded())
                return #"<td class="\#(sign)" style="--strength: \#(strength)">\#(text)</td>"#
            }
            return #"<tr><th scope="row">\#(name)</th>\#(cells)</tr>"#
        }
        return """
            <figure class="wide"><h3>\(chart.title)</h3>
            <div class="scroll" tabindex="0"><table class="heat"><thead><tr><td></td>\(header)</tr></thead>
            <tbody>\(body)</tbody></table></div></figure>
            """
    }

    private static func looksNumeric(_ text: String) -> Bool {
        text.unicodeScalars.allSatisfy { "0123456789.,-–% e+".unicodeScalars.contains($0) }
    }
}
