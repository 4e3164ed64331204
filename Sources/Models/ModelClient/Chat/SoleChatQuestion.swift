import Consensus
import QuorumCore
import ServiceRecords

/// The question of a project of one kind.
struct SoleChatQuestion: ChatQuestion {
    let field: String
    let asksForReason: Bool
    private let systemMessage: String
    private let settings: QuestionSettings

    init(_ settings: QuestionSettings, of question: ModelQuestion, for model: ModelSettings) {
        asksForReason = model.asksForReasons
        self.settings = settings
        let wording = ChatWording(settings)
        field = wording.field
        systemMessage = question.instructions(
            wording, details: [("Labels", settings.labels.map(\.quoted).joined(separator: "\n"))], for: model)
    }

    func instructions(isSwapped: Bool) -> String { systemMessage }

    func reversesOptions(of item: ModelItem) -> Bool { item.isSwapped && item.text?.pair != nil }

    func message(for item: ModelItem) -> String {
        guard let text = item.text else { return "The item is this recording." }
        guard let pair = text.pair else { return text.text }
        let (a, b) = item.isSwapped ? (pair.b, pair.a) : (pair.a, pair.b)
        return #"{"prompt": \#(text.text.quoted), "a": \#(a.quoted), "b": \#(b.quoted)}"#
    }

    func pictures(of item: ModelItem) -> [JSONTree] { [] }

    func value(for item: ModelItem) -> ChatValue { ChatValue(settings, about: item.text?.text ?? "") }

    func outcome(of field: AnswerField, tokens: [ChatToken], for item: ModelItem) throws(AnswerError) -> ModelOutcome {
        let text = item.text?.text
        let reading = try ChatReading(field.value, of: settings, about: text ?? "", isSwapped: item.isSwapped)
        let label = try settings.question.canonical(reading.answer, in: AnswerContext(text: text, purpose: .prediction))
        let score = tokens.probability(of: field, endMatters: value(for: item).hasLongerChoice(than: field.value))
        return .answer(ModelAnswer(label: label, score: reading.isComplete ? score : nil))
    }
}
