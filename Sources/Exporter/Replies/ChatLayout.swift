internal import DatasetReader
internal import LabelStore
internal import QuorumCore

/// The fields that hold the chat that a project grades: a chat, a prompt and a reply, or a chat and its next reply.
struct ChatLayout: Sendable {
    /// Words in the names of fields that help to grade a reply. The model that wrote the reply did not see them.
    private static let gradingWords: Set<Substring> = [
        "reference", "expected", "gold", "golden", "ideal", "truth", "rubric", "criteria",
    ]
    private static let toolsName = "tools"

    /// The fields that precede `reply`. Without a `reply`, these are the chat and any system message.
    let promptFields: [FormField]
    /// nil if the chat holds its replies itself.
    let reply: FormField?
    /// Whether only its name suggests that `reply` was graded. No question says so.
    let isReplyGuessed: Bool
    /// The text field with the definitions of tools. Usually they are an imported column that no field shows.
    let tools: FormField?

    /// Returns nil if the form has no chat and no reply, or several that nothing tells apart.
    ///
    /// - Parameter keep: Among several replies, the one that these conditions are about is taken.
    init?(_ form: Form, keep: [KeepCondition] = []) {
        guard form.soleMedium != .audio, !form.hasPair else { return nil }
        guard form.encoding == .object else {
            promptFields = form.fields
            reply = nil
            isReplyGuessed = false
            tools = nil
            return
        }
        let tools = form[field: Self.toolsName].flatMap { $0.type.isText && !$0.isList ? $0 : nil }
        let texts = form.fields.filter { !$0.type.isFile && $0 != tools && !Self.helpsGrading($0) }
        let compared = form.questions.filter(\.ordersOptions).flatMap(\.options)
        let chat = texts.first { $0.type == .chat && !$0.isList && !compared.contains($0.name) }
        let grading = QuestionSettings(kind: .classification)
        let others = texts.filter { $0 != chat && ($0.type == .chat || !form.isInPrompt($0, of: grading)) }

        let graded = Set(keep.flatMap { [$0.question.wording.about, $0.question.on, $0.question.each] })
        var replies = others.filter { !$0.isList && ($0.type == .chat || form.isReply($0)) }
        if replies.contains(where: { graded.contains($0.name) }) {
            replies.removeAll { !graded.contains($0.name) }
        } else if let chat, graded.contains(chat.name) {
            replies = []
        } else if replies.contains(where: form.isJudged) {
            replies = replies.filter(form.isJudged)
        }
        guard replies.count == 1 || replies.isEmpty && chat != nil else { return nil }
        self.tools = tools
        reply = replies.first
        isReplyGuessed = replies.contains { !graded.contains($0.name) && !form.isJudged($0) }
        promptFields = texts.filter {
            replies.isEmpty ? $0 == chat || $0.isSystemMessage : !others.contains($0)
        }
    }

    /// The fields whose texts are exported.
    var fields: [FormField] { promptFields + [reply, tools].compactMap { $0 } }

    private static func helpsGrading(_ field: FormField) -> Bool {
        !gradingWords.isDisjoint(with: ColumnName.snakeCased(field.name).split(separator: "_"))
    }
}

extension FormTask {
    /// The chat that was graded, turn for turn. Empty if its reply is missing, or if two texts could be that reply.
    var gradedChat: [ChatMessage] { view.subject.addsCallIDs ? importedChat.withCallIDs : importedChat }

    private var importedChat: [ChatMessage] {
        guard let layout = view.subject.chats else { return [] }
        guard view.namesQuestions else { return ChatMessage.wholeTurns(in: fields.plainText(of: layout.fields)) ?? [] }
        guard let reply = layout.reply else { return dialogue }
        guard reply.type == .chat else {
            let text = fields.plainText(of: [reply])
            let prompt = dialogue
            guard let last = prompt.last, last.role == "assistant" else {
                return text.isEmpty ? [] : prompt + [ChatMessage(role: "assistant", content: text)]
            }
            // Logs often repeat a chat's last reply in a column.
            if text == last.content { return prompt }
            // A field such as `answer` may instead be what the chat is graded against.
            return layout.isReplyGuessed || text.isEmpty ? [] : prompt + [ChatMessage(role: "assistant", content: text)]
        }
        let turns = fields.elements(of: reply.name).map(ChatMessage.init(turn:))
        // A chat that starts with another speaker repeats its prompt.
        return turns.first?.role == "assistant" ? dialogue + turns : turns
    }
}

extension [ChatMessage] {
    /// The positions of the assistant's turns that follow a prompt. A greeting before the user speaks is no reply.
    var replyPositions: [Int] {
        guard let prompt = firstIndex(where: { $0.role != "system" && $0.role != "assistant" && !$0.content.isEmpty })
        else { return [] }
        return indices[prompt...].filter { self[$0].role == "assistant" }
    }

    /// Why the chat teaches nothing; nil if it has a prompt and a reply.
    var skipReason: Message? {
        guard replyPositions.isEmpty else { return nil }
        if isEmpty { return "no single reply" }
        return contains { $0.role == "assistant" } ? "no prompt" : "no reply"
    }
}
