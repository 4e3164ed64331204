internal import Consensus
internal import QuorumCore

/// The sole winner of a comparison or a ranking, and the next best.
struct PreferencePair {
    let prompt: String
    let chosen: String
    let rejected: String
    private let task: FormTask

    /// Returns nil for a tie, and for an example that orders no texts.
    init?(_ example: Example) {
        guard let passage = example.passage, let (question, texts) = example.orderedTexts,
            let tiers = question.ranking(in: example.label.label)?.tiers, tiers.count > 1, tiers[0].count == 1
        else { return nil }
        task = example.task
        prompt = task.view.namesQuestions ? task.fields.plainText(of: task.view.promptFields) : passage.text
        chosen = texts[tiers[0][0]]
        rejected = texts[tiers[1][0]]
    }

    /// Whether any of the texts is a list of messages.
    var isConversational: Bool {
        task.view.form.isConversational
            || task.view.form.hasPair && [prompt, chosen, rejected].contains { ChatMessage.parse($0) != nil }
    }

    /// The pair as messages. The prompt is the start that both conversations share.
    var messages: (prompt: [ChatMessage], chosen: [ChatMessage], rejected: [ChatMessage]) {
        let better = conversation(endingIn: chosen)
        let worse = conversation(endingIn: rejected)
        let shared = zip(better.dropLast(), worse.dropLast()).prefix { $0.0 == $0.1 }.count
        return (Array(better[..<shared]), Array(better[shared...]), Array(worse[shared...]))
    }

    /// The prompt followed by a response, unless the response is already a whole conversation.
    func conversation(endingIn response: String) -> [ChatMessage] {
        let ending = turns(in: response) ?? [ChatMessage(role: "assistant", content: response)]
        guard ending.first?.role == "assistant" else { return ending }
        return ((task.view.form.hasPair ? ChatMessage.parse(prompt) : nil) ?? task.dialogue) + ending
    }

    /// Returns nil unless the response is a chat.
    private func turns(in response: String) -> [ChatMessage]? {
        let view = task.view
        // The texts of a pair have no declared type.
        if view.form.hasPair { return ChatMessage.parse(response) }
        guard view.question?.options.contains(where: { view.form[field: $0]?.type == .chat }) == true else {
            return nil
        }
        return JSONTree(response)?.elements?.map(ChatMessage.init(turn:))
    }
}

extension Example {
    private static let comparison = QuestionSettings(kind: .pairwise)

    /// The texts that its label puts in order, and the question that reads the label.
    var orderedTexts: (question: QuestionSettings, texts: [String])? {
        if let pair = passage?.pair { return (Self.comparison, [pair.a, pair.b]) }
        guard task.view.question?.kind == .ranking, let question = task.view.question, question.ordersOptions else {
            return nil
        }
        return (question, task.fields.options(of: question).map { $0.answer ?? "" })
    }
}
