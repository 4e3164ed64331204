extension Problem {
    /// - Parameter evidence: The collapsed results of its checks.
    func html(number: Int, evidence: [HTML]) -> HTML {
        guard isDefect else { return "<p>\(briefLine)</p>\(evidence)" }
        let texts = paragraphs().map { $0.joined(separator: " ") }
        let further = texts.dropFirst().map { text -> HTML in "<p>\(text)</p>" }
        let rows = quotes.map { quote -> HTML in
            #"<li><span class="soft">\#(quote.place)</span> <span class="quoted" dir="auto">\#(quote.phrase)</span></li>"#
        }
        let list: HTML? = rows.isEmpty ? nil : #"<ul class="quotes">\#(rows)</ul>"#
        let todo: HTML? = advice.map { #"<p class="todo"><strong>What to do:</strong> \#($0)</p>"# }
        return """
            <article>
            <p class="size"><span class="verdict \(verdict.rawValue)">\(verdict == .fail ? "Failed" : "Warning")</span> \
            <span class="soft">\(size ?? "")</span></p>
            <div>
            <h2>\(String(number)). \(title)</h2>
            <p>\(texts[0]) <code class="soft">\(id)</code></p>\(further)
            \(list)
            \(todo)
            \(evidence)
            </div>
            </article>
            """
    }
}
