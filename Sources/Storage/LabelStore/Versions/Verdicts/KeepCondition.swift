package import Consensus
package import QuorumCore

/// A condition on the label of one question, such as `verdict=pass`, `tone=4|5` or `tone>=4`.
///
/// A list of labels meets the condition if it has one of the values, and a label of a tree if it is a value or lies below
/// one. A question with `each` meets it if all of its answered elements do, or if the task has no elements. Any other
/// question without an answer never does.
package struct KeepCondition: Sendable, CustomStringConvertible {
    private enum Relation: String, CaseIterable {
        case atLeast = ">="
        case atMost = "<="
        case equal = "="
    }

    /// The name by which a project of one kind calls its question, whatever its kind.
    package static let bareName = "label"

    /// The condition as it was written.
    package let description: String
    package let question: QuestionSettings
    /// The labels or ratings that meet the condition.
    package let values: Set<String>

    /// - Throws: `.invalid` for the field `keep`, with the questions or the values that exist.
    package init(_ text: String, in form: Form) throws(StoreError) {
        // No question has one of these characters in its name, so a label may have them.
        let name = String(text.unicodeScalars.prefix { !"<>=!".unicodeScalars.contains($0) })
        let rest = text.unicodeScalars.dropFirst(name.unicodeScalars.count)
        guard let relation = Relation.allCases.first(where: { rest.starts(with: $0.rawValue.unicodeScalars) }) else {
            throw Self.rejection(
                "\"\(text)\" is not a condition; write QUESTION=LABEL, QUESTION=LABEL|LABEL, QUESTION>=RATING or "
                    + "QUESTION<=RATING.")
        }
        let operand = String(rest.dropFirst(relation.rawValue.count))
        description = text
        question = try Self.question(named: Self.trimmed(name), in: form)
        values = try Self.values(relation, operand, of: question)
    }

    /// The condition that a question has one of its `choices`.
    package init(_ question: QuestionSettings, is value: String) {
        description = "\(question.name)=\(value)"
        self.question = question
        values = [value]
    }

    /// Returns whether the label of a whole task meets the condition.
    ///
    /// - Parameter answer: The label with the task's `EmptyLists` marked.
    package func matches(_ answer: FormAnswer) -> Bool {
        if question.each != nil, answer.members[question.name] == .array([]) { return true }
        let given = answer[question].compactMap { $0 }
        return !given.isEmpty && given.allSatisfy(accepts)
    }

    /// Returns whether one stored value of the question meets the condition.
    package func accepts(_ value: String) -> Bool {
        let labels = question.kind == .multilabel ? CanonicalAnswer.labels(value) ?? [] : [value]
        return !values.isDisjoint(with: question.matching.match == .path ? labels.flatMap(LabelPath.nodes) : labels)
    }

    /// Returns the values that a condition can name, or nil if the question has no fixed list of answers.
    package static func choices(of question: QuestionSettings) -> [String]? {
        if question.kind == .rating { return (question.scale ?? .default).points.map { String($0) } }
        if let labels = question.kind.fixedLabels { return labels }
        return question.kind.isChoice && question.options.isEmpty ? question.labels : nil
    }

    private static func question(named name: String, in form: Form) throws(StoreError) -> QuestionSettings {
        let fitting = form.questions.filter { choices(of: $0) != nil }
        guard !fitting.isEmpty else {
            throw rejection(
                "A condition needs a question with labels, a rating or a comparison, and this project has none; "
                    + "remove the condition.")
        }
        if let bare = form.bareQuestion, name == bareName { return bare }
        if let question = fitting.first(where: { $0.name == name }) { return question }
        let names = form.encoding == .bare ? bareName : fitting.map(\.name).joined(separator: ", ")
        throw rejection("No question with labels or ratings is named \"\(name)\"; choose one of \(names).")
    }

    private static func values(_ relation: Relation, _ operand: String, of question: QuestionSettings)
        throws(StoreError) -> Set<String>
    {
        let known = choices(of: question) ?? []
        guard relation == .equal || question.kind == .rating else {
            throw rejection("Only a rating can be compared with \(relation.rawValue); list the labels after = instead.")
        }
        switch (relation, known.firstIndex(of: trimmed(operand))) {
        case (.atLeast, let index?): return Set(known[index...])
        case (.atMost, let index?): return Set(known[...index])
        case (.equal, _): if let listed = alternatives(in: operand, among: Set(known)) { return listed }
        default: break
        }
        throw rejection(
            "\"\(operand)\" is not an answer to this question; choose from \(known.joined(separator: ", ")).")
    }

    /// Splits a text at the bars that belong to no label. A longer label is preferred, so that `a|b` is one label if
    /// such a label exists.
    ///
    /// - Returns: nil unless all of the text consists of labels.
    private static func alternatives(in text: String, among labels: Set<String>) -> Set<String>? {
        let pieces = text.unicodeScalars.split(separator: "|", omittingEmptySubsequences: false).map { String($0) }
        let maxPieces = 1 + (labels.map { label in label.unicodeScalars.count { $0 == "|" } }.max() ?? 0)
        // The labels that the pieces from each index onwards consist of.
        var suffixes: [Int: Set<String>] = [pieces.count: []]
        for start in pieces.indices.reversed() {
            for end in (start + 1)...min(start + maxPieces, pieces.count) {
                let label = trimmed(pieces[start..<end].joined(separator: "|"))
                if labels.contains(label), let later = suffixes[end] { suffixes[start] = later.union([label]) }
            }
        }
        return suffixes[0]
    }

    private static func trimmed(_ text: String) -> String {
        String(text.drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
    }

    private static func rejection(_ message: Message) -> StoreError { StoreError(.invalid, message, field: "keep") }
}

extension [KeepCondition] {
    /// - Throws: `.invalid` for the field `keep`, if a text is no condition on a question of the form.
    package init(parsing texts: [String], in form: Form) throws(StoreError) {
        self = try texts.map { (text) throws(StoreError) in try KeepCondition(text, in: form) }
    }

    /// Returns whether the label of a whole task meets all conditions. `Form.choices(in:emptyLists:)` prepares the label.
    package func matches(label: String, of form: Form) -> Bool {
        guard !isEmpty else { return true }
        let answer = form.values(in: label)
        return allSatisfy { $0.matches(answer) }
    }
}

extension Form {
    /// Returns a key with its task's empty lists marked, and without the answers that no `KeepCondition` can test.
    func choices(in key: String, emptyLists: EmptyLists?) -> String {
        if let question = bareQuestion { return KeepCondition.choices(of: question) == nil ? "" : key }
        let answer = (emptyLists ?? EmptyLists()).marked(in: FormAnswer(key), of: self)
        return answer.without(questions.filter { KeepCondition.choices(of: $0) == nil }).json
    }
}
