package import QuorumCore

/// An answer to a form, or its label: a JSON object with a member for each question that has a value.
///
/// The value of a question with `each` is a list, with null for the elements that have none.
package struct FormAnswer: Sendable, Equatable {
    package var members: [String: JSONTree] = [:]
    /// The questions that were asked and have no value. They are stored as null, and only in a form that has grown.
    var blanks: Set<String> = []

    package init() {}

    package init(_ text: String) {
        members = JSONTree(text)?.members ?? [:]
        for (name, value) in members where value == .null {
            members[name] = nil
            blanks.insert(name)
        }
    }

    package var json: String { JSONTree.object(members.merging(blanks.map { ($0, .null) }) { own, _ in own }).json }

    /// The stored answers to a question: one for each element, or else a single one. Empty if it has none.
    package subscript(question: QuestionSettings) -> [String?] {
        get {
            guard let value = members[question.name] else { return [] }
            return question.each == nil ? [value.answer] : value.elements?.map(\.answer) ?? []
        }
        set {
            let type = question.question.valueType
            let values = newValue.map { $0.map(type.value) ?? .null }
            let isBlank = newValue.allSatisfy { $0 == nil }
            members[question.name] = isBlank ? nil : question.each == nil ? values.first : .array(values)
        }
    }

    /// - Parameter element: Ignored for a question without `each`.
    package subscript(question: QuestionSettings, element: Int) -> String? {
        guard question.each != nil else { return members[question.name]?.answer }
        return members[question.name]?.elements?.dropFirst(element).first?.answer
    }

    /// Whether these values meet the question's `when`, and have what its relations would link.
    ///
    /// - Parameter isPartial: Whether a missing value may be anything.
    package func asks(_ question: QuestionSettings, about element: Int, of form: Form, isPartial: Bool = false) -> Bool
    {
        if let linked = question.on, question.kind == .relations, form[question: linked] != nil, members[linked] == nil
        {
            return false
        }
        return question.when.allSatisfy { name, values in
            guard let parent = form[question: name] else { return isPartial }
            // A question about each span or segment depends on that one's own label.
            let answer =
                question.each == name
                ? members[name]?.elements?.dropFirst(element).first.map { JSONTree.array([$0]).json }
                : self[parent, element]
            guard let answer else { return isPartial }
            guard parent.kind.hasLabels else { return values.contains(answer) }
            let labels = parent.question.labels(in: answer)
            return !(parent.matching.match == .path ? Set(labels.flatMap(LabelPath.nodes)) : labels).isDisjoint(
                with: values)
        }
    }
}

extension Form {

    /// Reads a stored answer, label or key.
    package func values(in stored: String) -> FormAnswer {
        guard let question = bareQuestion else { return FormAnswer(stored) }
        var answer = FormAnswer()
        answer[question] = [stored]
        return answer
    }

    /// The inverse of `values(in:)`. The result is not validated yet.
    package func answer(of values: FormAnswer) -> String {
        bareQuestion.map { values[$0, 0] ?? "" } ?? values.json
    }

    /// What a stored answer says to `mainQuestion`.
    package func mainValue(in stored: String) -> String? {
        encoding == .bare ? stored : mainQuestion.flatMap { FormAnswer(stored)[$0, 0] }
    }

    /// The answer that consists of a value for `mainQuestion`, or nil if the form has none.
    package func answer(ofMain value: JSONTree) -> String? {
        guard let question = mainQuestion else { return nil }
        var values = FormAnswer()
        values.members[question.name] = value
        return answer(of: values)
    }
    /// The earlier question about each of whose regions this one is asked, or whose regions it links.
    package func regions(of question: QuestionSettings) -> (settings: QuestionSettings, question: any RegionQuestion)? {
        guard let parent = (question.each ?? question.on).flatMap({ self[question: $0] }),
            let regions = parent.question as? any RegionQuestion
        else { return nil }
        return (parent, regions)
    }
}
