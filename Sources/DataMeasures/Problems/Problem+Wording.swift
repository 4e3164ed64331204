internal import QuorumCore

extension Problem {
    private static let maxLines = 5
    private static let maxLinesInBrief = 2

    /// The sentences of a defect: a paragraph for each of its first lines, and one for the remarks.
    func paragraphs(isComplete: Bool = false) -> [[String]] {
        let shown = lines.prefix(isComplete ? .max : Self.maxLines)
        let rest = (Self.more(lines.count - shown.count) + remarks).map(\.sentence)
        let paragraphs = shown.map(\.sentences)
        guard !rest.isEmpty else { return paragraphs }
        return paragraphs.count == 1 ? [paragraphs[0] + rest] : paragraphs + [rest]
    }

    /// The first statements as one clause.
    var brief: Message {
        let shown = lines.prefix(Self.maxLinesInBrief).map { $0.clauses[0] }
        return (shown + Self.more(lines.count - shown.count)).joined(by: "; ")
    }

    /// An observation in one line, with the first cell that shows it and its id.
    var briefLine: String {
        let subset = lines[0].subset.map { $0 + ": " } ?? ""
        let cell = quotes.first { $0.column != nil }.map { "See \($0.place): \($0.phrase)." }
        let others = remarks.suffix(subsets?.count ?? 0 > 1 ? 1 : 0).map(\.sentence)
        return ([subset + brief.sentence] + [cell].compactMap(\.self) + others + ["[\(id)]"]).joined(separator: " ")
    }

    private static func more(_ count: Int) -> [Message] {
        count > 0 ? ["\(count: count) more finding\(plural: count)"] : []
    }
}
