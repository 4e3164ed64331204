internal import DatasetReader
internal import QuorumCore

/// A row that shows a problem. Its text is masked for personal data, and has no control characters.
struct QuotedRow: Equatable, Sendable {
    let split: String
    /// Nil if the rows come from no file.
    let file: String?
    /// The index in its file, from 0.
    let row: Int
    let column: String?
    let text: String
    let label: String?
    /// The row's recording or image.
    var path: String?
    /// The label that a model would give instead.
    var suggestedLabel: String?

    /// Such as `test.csv row 118`, counted from 1.
    var place: String {
        let name = Surface.current == .python ? nil : file?.split(separator: "/").last.map(String.init)
        // Splits in folders often have files of one name.
        let needsSplit = split != DataLayout.unnamed && name?.lowercased().contains(split.prefix(3)) != true
        return [needsSplit || name == nil ? split : nil, name, "row \(row + 1)"].compactMap(\.self).joined(
            separator: " ")
    }

    /// The text in quotation marks, with its path, column and label. A recording without a text has only its path.
    var phrase: String {
        let quote = path != nil && (text.isEmpty || text == path) ? nil : "\"\(text)\""
        return [path, column, quote].compactMap(\.self).joined(separator: ": ")
            + (label.map { ", labeled \($0)" } ?? "") + (suggestedLabel.map { ", but a model says \($0)" } ?? "")
    }

    var value: ReportValue {
        [
            "split": .text(split), "file": ReportValue(file), "row": .integer(row), "place": .text(place),
            "column": ReportValue(column), "text": .text(text), "label": ReportValue(label),
            "path": ReportValue(path), "suggested_label": ReportValue(suggestedLabel),
        ]
    }
}

extension Report {
    /// Up to two rows that show the first findings. A finding without examples of its own uses those of its check.
    func quotes(of members: [ProblemMember]) -> [QuotedRow] {
        let own = members.prefix([Finding].maxNamed).map(\.finding.examples)
        guard own[0].isEmpty else { return quotes(from: own.compactMap(\.first) + own[0].dropFirst()) }
        // The examples of the check's other findings would show something else.
        let (check, lead) = (members[0].check, members[0].finding)
        let others = check.findings.filter { !$0.isSame(as: lead) }.flatMap(\.examples)
        return quotes(
            from: check.examples.filter { example in
                let column = example["column"]?.stringValue
                return !others.contains(example) && (column == nil || lead.column == nil || lead.isAbout(column!))
            })
    }

    /// The first example with the row that it matches, or else up to two examples that differ.
    ///
    /// - Parameter splits: If there are any, the quoted rows are from exactly these.
    func quotes(from examples: [ReportValue], in splits: [String] = []) -> [QuotedRow] {
        let sets = examples.lazy.map(rows).filter {
            !$0.isEmpty && (splits.isEmpty || Set($0.map(\.split)) == Set(splits))
        }
        guard let first = sets.first else { return [] }
        return Array((first + (sets.first { $0[0].phrase != first[0].phrase } ?? [])).prefix(2))
    }

    private func rows(in example: ReportValue) -> [QuotedRow] {
        func text(_ names: String...) -> String? {
            names.lazy.compactMap { example[$0]?.stringValue }.first.map { TerminalText.plain(Excerpt.of($0)) }
        }
        func row(_ split: String?, at place: ReportValue?, column: String?, text: String?, label: String?) -> QuotedRow?
        {
            guard let split, let place, let row = (place["row"] ?? place).intValue, let text else { return nil }
            let file = place["file"]?.stringValue ?? inputs.first { $0.split == split }?.path
            return QuotedRow(split: split, file: file, row: row, column: column, text: text, label: label)
        }
        let split = example["split"]?.stringValue
        var label = text("label", "given")
        if case .object(let counts) = example["labels"] {
            label = TerminalText.plain(Excerpt.of(Wording.series(counts.map(\.name))))
        }
        let showsCell = example["value"]?.stringValue != nil || example["what"] != nil
        var own = row(
            split, at: example, column: showsCell ? text("column") : nil, text: text("value", "text"),
            label: label)
        own?.path = example["path"]?.stringValue.map(TerminalText.plain)
        own?.suggestedLabel = text("given") == nil ? nil : text("suggested")
        var twin = row(
            (example["in"] ?? example["twin_split"])?.stringValue ?? split, at: example["twin_row"], column: nil,
            text: text("twin_text") ?? example["twin_path"]?.stringValue.map { _ in "" }, label: text("twin_label"))
        twin?.path = example["twin_path"]?.stringValue.map(TerminalText.plain)
        return [own, twin].compactMap(\.self)
    }
}
