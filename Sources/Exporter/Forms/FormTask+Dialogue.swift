internal import DatasetReader
internal import QuorumCore

extension FormTask {
    /// What a reply follows: the turns of a chat, or else the other texts as the user's message.
    ///
    /// Texts beside a chat join its system message. So does a field with a name such as `system_prompt`.
    var dialogue: [ChatMessage] {
        let context = view.promptFields
        let chat = context.first { $0.type == .chat && !$0.isList }
        let background = context.filter { $0 != chat && (chat != nil || $0.isSystemMessage) }
        var turns =
            chat.map { fields.elements(of: $0.name).map(ChatMessage.init(turn:)) }
            ?? [ChatMessage(role: "user", content: fields.plainText(of: context.filter { !$0.isSystemMessage }))]
        var system = fields.plainText(of: background)
        guard !system.isEmpty else { return turns }
        if turns.first?.role == "system" { system = turns.removeFirst().content + "\n\n" + system }
        return [ChatMessage(role: "system", content: system)] + turns
    }

    /// Whether the question's text follows a finished chat. It is then about that chat, and no reply.
    var isTextAboutChat: Bool { view.question?.kind == .text && dialogue.last?.role == "assistant" }

    var isWrittenReply: Bool { view.question?.kind == .text && !isTextAboutChat }

    /// The members that its turns have besides `role` and `content`.
    var turnMembers: Set<String> {
        guard view.subject.chats == nil else { return Set(gradedChat.flatMap(\.others.keys)) }
        let items = view.chatFields.flatMap { fields.elements(of: $0.name) }
        return Set(items.flatMap { $0.elements ?? [$0] }.flatMap { ChatMessage(turn: $0).others.keys })
    }
}

extension Example {
    /// The imported definitions of the tools that a form's reply may call, as JSON text.
    var tools: String? {
        let view = task.view
        let asksForReply = view.extracted.map { $0.ordersOptions || $0.kind == .text } == true
        guard asksForReply || view.subject.chats != nil else { return nil }
        let value = view.subject.chats?.tools.flatMap { task.fields.values[$0.name] } ?? importedFields["tools"]
        let json = value.text ?? value.json
        return json.first == "[" && json.contains("{") ? json : nil
    }
}

extension Form {
    var isConversational: Bool { fields.contains { $0.type == .chat || $0.isSystemMessage } }
}
