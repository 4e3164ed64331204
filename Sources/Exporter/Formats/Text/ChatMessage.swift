internal import TableIO

/// One turn of a conversation.
struct ChatMessage: Equatable {
    static let listType = ColumnType.list(
        of: .structure([ColumnField("role", .string), ColumnField("content", .string)]))

    let role: String
    let content: String

    /// Returns nil unless the text is a JSON array of messages, which is how an imported conversation is stored.
    static func parse(_ text: String) -> [ChatMessage]? {
        var text = text
        let chat = text.withUTF8 { ChatMessages(UnsafeRawBufferPointer($0)) }
        guard let turns = chat?.turns, turns.allSatisfy(\.hasContent) else { return nil }
        return turns.map { ChatMessage(role: $0.role, content: String(decoding: $0.text, as: UTF8.self)) }
    }
}

extension ColumnValue {
    init(messages: some Sequence<ChatMessage>) {
        self = .list(messages.map { .structure([("role", .string($0.role)), ("content", .string($0.content))]) })
    }
}
