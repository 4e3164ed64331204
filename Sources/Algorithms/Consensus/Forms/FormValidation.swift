internal import QuorumCore

/// Checks an answer to a form, question by question, and builds its stored form.
struct FormValidation {
    /// One thing that a question is asked about.
    private struct Element {
        /// Where its value stands in the submitted list.
        let position: Int
        /// The text that spans refer to.
        let text: String?
    }

    private(set) var canonical = FormAnswer()
    private var submitted = FormAnswer()
    private let form: Form
    private let fields: TaskFields
    private let duration: Int?
    private let purpose: AnswerContext.Purpose
    /// The questions that must have an answer, unless they are optional or their conditions do not hold.
    private var asked: [QuestionSettings]

    private var isPartial: Bool { purpose == .prediction || purpose == .gold }

    init(of answer: String, to form: Form, in context: AnswerContext) throws(AnswerError) {
        self.form = form
        fields = context.fields(of: form)
        (duration, purpose, asked) = (context.duration, context.purpose, form.questions)
        var names: String { form.questions.map(\.name).joined(separator: ", ") }
        guard let members = JSONTree(answer)?.members else {
            throw AnswerError("answer", "The answer to a form is a JSON object; send one with the members \(names).")
        }
        if let name = members.keys.filter({ form[question: $0] == nil }).min()?.prefix(100) {
            throw AnswerError("answer.\(name)", "The form has no question \"\(name)\"; its questions are \(names).")
        }
        submitted.members = members.filter { $0.value != .null }
        if form.hasGrown {
            let given = FormAnswer(answer)
            asked.removeAll { question in
                guard let names = context.asked else { return !given.covers(question, of: form) }
                // Whoever answers one of the original questions answers them all.
                let peers = question.earlierTasks == nil ? form.questions.filter { $0.earlierTasks == nil } : [question]
                return !names.contains(question.name) && peers.allSatisfy { given.members[$0.name] == nil }
            }
        }
        for question in form.questions {
            let values = try elements(of: question).enumerated().map { (index, element) throws(AnswerError) in
                try value(of: question, at: index, element)
            }
            canonical[question] = values
        }
        guard isPartial else {
            if form.hasGrown { canonical.mark(asked: asked, of: form) }
            return
        }
        let scored = form.questions.filter { $0.isVoted && (purpose != .gold || $0.matching.match != .verify) }
        guard scored.contains(where: { canonical.members[$0.name] != nil }) else {
            throw AnswerError(
                "answer", "None of the questions that can be scored is answered; answer one, or leave this one out.")
        }
    }

    /// In the order of the stored form.
    private func elements(of question: QuestionSettings) throws(AnswerError) -> [Element] {
        let text = TaskFields.text(of: question.on.flatMap { fields.values[$0] })
        guard let list = question.each else { return [Element(position: 0, text: text)] }
        let elements: [Element]
        if let positions = submittedRegions(of: question) {
            elements = positions.map { Element(position: $0, text: text) }
        } else {
            elements = fields.elements(askedBy: question).enumerated().map {
                Element(position: $0, text: question.on == list ? TaskFields.text(of: $1) : text)
            }
        }
        if let value = submitted.members[question.name], value.elements?.count != elements.count {
            let (name, count) = (question.name, elements.count)
            throw AnswerError(
                "answer.\(name)",
                question.isAboutCalls
                    ? "\"\(name)\" is asked about each tool call of \"\(list)\"; send a list of \(count) values."
                    : "\"\(name)\" is asked about each part of \"\(list)\"; send a list of \(count) values.")
        }
        return elements
    }

    /// Where each stored region stood when it was submitted. nil unless the question is about regions.
    private func submittedRegions(of question: QuestionSettings) -> [Int]? {
        guard let (parent, regions) = form.regions(of: question) else { return nil }
        return regions.positions(of: canonical[parent, 0] ?? "[]", in: submitted[parent, 0] ?? "[]").compactMap { $0 }
    }

    private func stored(_ answer: String, to settings: QuestionSettings, about element: Element) throws(AnswerError)
        -> String
    {
        var context = AnswerContext(text: element.text, duration: duration, purpose: purpose)
        guard let relations = settings.question as? RelationQuestion else {
            context.elementCount = fields.options(of: settings).count
            return try settings.question.canonical(answer, in: context)
        }
        let ends = submittedRegions(of: settings) ?? Array(fields.elements(of: settings.on ?? "").indices)
        context.elementCount = ends.count
        let moved = Dictionary(zip(ends, 0...), uniquingKeysWith: min)
        return relations.renumbering(try relations.canonical(answer, in: context)) { moved[$0] }
    }

    private func value(of settings: QuestionSettings, at index: Int, _ element: Element) throws(AnswerError) -> String?
    {
        var path: String { "answer.\(settings.name)" + (settings.each == nil ? "" : ".\(element.position)") }
        let question = settings.question
        let isAsked = canonical.asks(settings, about: index, of: form, isPartial: isPartial)
        guard let answer = submitted[settings, element.position], !answer.allSatisfy(\.isWhitespace),
            !question.key(of: answer).isEmpty
        else {
            let isRequired = !settings.isOptional && !isPartial && (settings.isVoted || purpose == .vote)
            guard isAsked, isRequired, !settings.isRetired, asked.contains(where: { $0.name == settings.name }) else {
                return nil
            }
            throw AnswerError(path, "The question \"\(settings.name)\" has no answer; answer it.")
        }
        guard isAsked else {
            throw AnswerError(path, "The question \"\(settings.name)\" is not asked after these answers; leave it out.")
        }
        guard !answer.containsNUL else { throw AnswerError(path, "The answer contains a NUL character; remove it.") }
        if case .text = question.valueType, let member = submitted.members[settings.name] {
            let value = settings.each == nil ? member : member.elements?[element.position]
            guard value?.text ?? value?.numeral != nil else {
                throw AnswerError(path, "The question \"\(settings.name)\" takes a text; send a string.")
            }
        }
        do {
            return try stored(answer, to: settings, about: element)
        } catch {
            throw AnswerError(path + error.field.dropFirst("answer".count), error.reason)
        }
    }
}
