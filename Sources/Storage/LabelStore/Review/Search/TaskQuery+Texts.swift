internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// The texts of a task that a search or a lookup reads: all that it shows, and those that it was labeled with.
extension TaskQuery {
    /// Those that have columns of their own.
    mutating func textColumns() -> [String] {
        let shown = ["c.text"] + (project.form.hasPair ? ["c.option_a", "c.option_b"] : [])
        guard project.kind.answerShape == .text else { return shown }
        join(.consensus)
        return shown + ["d.label"]
    }

    /// Those in a form's fields and label.
    mutating func formTexts() -> [String] {
        let form = project.form.named
        let fields = form.fields.filter { !$0.type.isFile }.map { bind($0.name) }
        let written = form.questions.filter(\.hasWords).map { bind($0.name) }
        let shown = fields.isEmpty ? [] : [dialect.texts(in: fields, of: dialect.metadata)]
        guard !written.isEmpty else { return shown }
        join(.consensus)
        return shown + [dialect.texts(in: written, of: object("d.label"))]
    }

    /// Keeps the tasks in which one person's comments have all the terms.
    mutating func requireComment(with terms: [String]) {
        let names = project.questions.filter { !$0.isVoted }.map { bind($0.name) }
        let comments = dialect.texts(in: names, of: object("a.answer"))
        let tests = terms.isEmpty ? ["\(comments) <> ''"] : terms.map { anyOf([comments], contains: $0) }
        require("EXISTS (SELECT 1 FROM annotation a WHERE a.task = t.id AND \(tests.joined(separator: " AND ")))")
    }
}

extension Form {
    /// What follows `comment:` in a search, if the form has comments. They are not indexed, so they are searched on request.
    func commentSearch(in text: String) -> String? {
        let prefix = "comment:"
        guard text.hasPrefix(prefix), questions.contains(where: { !$0.isVoted }) else { return nil }
        return String(text.dropFirst(prefix.count).drop(while: \.isWhitespace))
    }

    /// The text, items or turns of each field.
    func texts(of text: String?, metadata: String?, pair: TextPair?) -> [[String]] {
        let values = TaskFields(of: self, text: text, metadata: metadata, pair: pair).values
        return fields.map { Self.texts(in: values[$0.name]) }
    }

    func writtenTexts(in label: String) -> [String] {
        guard questions.contains(where: \.hasWords) else { return [] }
        let members = values(in: label).members
        return questions.filter(\.hasWords).flatMap { Self.texts(in: members[$0.name]) }
    }

    private static func texts(in value: JSONTree?) -> [String] {
        if let elements = value?.elements { return elements.flatMap { texts(in: $0) } }
        return TaskFields.text(of: value).map { [$0] } ?? []
    }
}
