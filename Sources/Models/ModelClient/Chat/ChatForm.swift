import Consensus
import QuorumCore
import ServiceRecords

/// A form, which a chat model answers in one request.
struct ChatForm: ChatQuestion {
    let asksForReason: Bool
    private let original: Form
    /// For the items that are shown in the form's order, and for the swapped ones.
    private let variants: [(blind: BlindForm, instructions: String)]

    init(_ form: Form, of question: ModelQuestion, for model: ModelSettings) {
        asksForReason = model.asksForReasons
        original = form
        variants = [false, true].map { isSwapped in
            let blind = BlindForm(form, isSwapped: isSwapped)
            return (blind, question.instructions(Self.wording, details: Self.details(of: blind.form), for: model))
        }
    }

    var field: String { Self.wording.field }

    func instructions(isSwapped: Bool) -> String { variants[isSwapped ? 1 : 0].instructions }

    func reversesOptions(of item: ModelItem) -> Bool {
        let task = shown(item)
        return item.isSwapped && !original.comparedFields.isEmpty
            || task.form.fields.contains { task.isReversed($0.name) }
    }

    func message(for item: ModelItem) -> String { shown(item).message.text }

    func pictures(of item: ModelItem) -> [JSONTree] { shown(item).message.pictures }

    func value(for item: ModelItem) -> ChatValue {
        let task = shown(item)
        return .object(task.form.chatQuestions.map { ($0.name, value(of: $0, in: task)) })
    }

    func outcome(of field: AnswerField, tokens: [ChatToken], for item: ModelItem) throws(AnswerError) -> ModelOutcome {
        let task = shown(item)
        let form = task.form
        var answer = FormAnswer()
        var quotes: [String: [Int]] = [:]
        var scores: [Double?] = []
        for question in form.chatQuestions {
            let values = try values(of: question, in: field.value, about: task, quotes: quotes)
            let texts = task.texts(of: question)
            let references = task.references(of: question, quotes: quotes)
            var answers = [String?](repeating: nil, count: values.count)
            // A schema cannot express conditions, so models also answer what is not asked.
            let asked = values.indices.filter { answer.asks(question, about: $0, of: form) }
            for index in asked {
                guard values[index] != .null else {
                    if !question.isOptional { scores.append(nil) }
                    continue
                }
                let text = texts[min(index, texts.count - 1)]
                let side = question.sideNames.first { $0.name == values[index].text }?.side
                let resolved = try references?.resolving(values[index])
                let reading = try ChatReading(
                    side.map(JSONTree.string) ?? resolved?.value ?? values[index], of: question, about: text,
                    isSwapped: task.isReversed(question.options.first))
                var context = AnswerContext(text: text, purpose: .prediction)
                context.elementCount = references?.names.count ?? 0
                answers[index] = try question.question.canonical(reading.answer, in: context)
                quotes[question.name] = reading.quotes
                if !reading.isComplete || resolved?.isComplete == false { scores.append(nil) }
            }
            answer[question] = answers
            guard !asked.isEmpty, let written = field.value[question.name] else { continue }
            let endMatters = value(of: question, in: task).hasLongerChoice(than: written)
            scores.append(tokens.probability(of: field, member: question.name, endMatters: endMatters))
        }
        if answer.members.isEmpty {
            guard form.questions.contains(where: { field.value[$0.name] != nil }) else {
                throw AnswerError(self.field, "It answers none of the questions.")
            }
            return .empty
        }
        let whole = variant(for: item).blind.originalAnswer(answer.members)
        let label = try FormQuestion(original, agree: 1).canonical(whole.json, in: task.context)
        return .answer(ModelAnswer(label: label, score: scores.contains(nil) ? nil : scores.compactMap { $0 }.min()))
    }

    private func variant(for item: ModelItem) -> (blind: BlindForm, instructions: String) {
        variants[item.isSwapped ? 1 : 0]
    }

    private func shown(_ item: ModelItem) -> ShownTask { ShownTask(item, of: variant(for: item).blind) }

    private func value(of question: QuestionSettings, in task: ShownTask) -> ChatValue {
        let texts = task.texts(of: question)
        var value =
            question.kind.hasTextPair
            ? .choice(question.sideChoices)
            : task.references(of: question)?.value
                ?? ChatValue(question, about: texts.max { $0.utf8.count < $1.utf8.count } ?? "")
        if question.isOptional || !question.when.isEmpty { value = .nullable(value) }
        guard question.each != nil else { return value }
        guard let spans = task.form.regions(of: question)?.settings else {
            return .list(value, count: texts.count...texts.count)
        }
        return .list(value, count: 0...ChatValue.maxSpans(inBytes: task.texts(of: spans)[0].utf8.count))
    }

    /// What the model wrote for each element of a question, in the order of the stored answer.
    ///
    /// - Parameter quotes: The `ChatReading.quotes` of the earlier questions.
    private func values(
        of question: QuestionSettings, in answer: JSONTree, about task: ShownTask, quotes: [String: [Int]]
    ) throws(AnswerError) -> [JSONTree] {
        let value = answer[question.name] ?? .null
        guard let list = question.each else { return [value] }
        let isAboutSpans = task.form.regions(of: question) != nil
        let count = isAboutSpans ? answer[list]?.elements?.count ?? 0 : task.texts(of: question).count
        guard count > 0 else { return [] }
        let elements = value == .null ? [JSONTree](repeating: .null, count: count) : value.elements ?? []
        guard elements.count == count else {
            throw AnswerError(question.name, "\"\(question.name)\" has \(elements.count) values instead of \(count).")
        }
        if isAboutSpans { return (quotes[list] ?? []).map { elements[$0] } }
        return task.isReversed(list) ? elements.reversed() : elements
    }
}
