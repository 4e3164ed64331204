internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// A better and a worse response to one prompt.
struct PreferencePair {
    let prompt: String
    let chosen: String
    let rejected: String
    private let task: FormTask
    /// Set if `rejected` comes from another task.
    private var rejectedTask: FormTask?

    /// The sole winner of a comparison or a ranking, and the next best.
    ///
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

    /// The pair that `preference` writes: the replies of two tasks, a correction and its original, or a comparison.
    init?(trainedOn example: Example) {
        let (task, view) = (example.task, example.task.view)
        if let other = example.rejected?.task {
            let reply = [view.subject.chats?.reply].compactMap { $0 }
            self.init(task, chosen: task.fields.plainText(of: reply), rejected: other.fields.plainText(of: reply))
            rejectedTask = other
        } else if view.kind == .text, let original = view.question?.prefill {
            self.init(task, chosen: example.answer, rejected: task.fields.values[original]?.answer ?? "")
        } else {
            self.init(example)
        }
    }

    private init(_ task: FormTask, chosen: String, rejected: String) {
        self.task = task
        prompt = task.fields.plainText(of: task.view.promptFields)
        self.chosen = chosen
        self.rejected = rejected
    }

    /// Why a correction and its original teach nothing. An editor may change line breaks and the space around a text.
    var reasonToSkipCorrection: Message? {
        func lines(_ text: String) -> [Substring] {
            String(text.drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
                .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        }
        if rejected.allSatisfy(\.isWhitespace) { return "no original" }
        return lines(chosen) == lines(rejected) ? "unchanged text" : nil
    }

    /// Whether any of the texts is a list of messages.
    var isConversational: Bool {
        task.view.form.isConversational || rejectedTask != nil && task.view.subject.chats?.reply == nil
            || task.view.form.hasPair && [prompt, chosen, rejected].contains { ChatMessage.parse($0) != nil }
    }

    /// The pair as messages. The prompt is the start that both conversations share.
    var messages: (prompt: [ChatMessage], chosen: [ChatMessage], rejected: [ChatMessage]) {
        if let rejectedTask {
            let (better, worse) = (task.gradedChat, rejectedTask.gradedChat)
            let shared = zip(better, worse).prefix { $0.0.comparedTexts == $0.1.comparedTexts }.count
            return (Array(better[..<shared]), Array(better[shared...]), Array(worse[shared...]))
        }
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
        guard task.view.kind == .ranking, let question = task.view.question, question.ordersOptions else {
            return nil
        }
        return (question, task.fields.options(of: question).map { $0.answer ?? "" })
    }
}
