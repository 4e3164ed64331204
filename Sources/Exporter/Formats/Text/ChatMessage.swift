internal import QuorumCore
internal import TableIO

/// One turn of a conversation.
struct ChatMessage: Equatable {
    private static let toolCall = ColumnType.structure([
        ColumnField("id", .string), ColumnField("type", .string),
        ColumnField("function", .structure([ColumnField("name", .string), ColumnField("arguments", .string)])),
    ])

    let role: String
    let content: String
    /// Further members, such as `tool_calls`.
    var others: [String: JSONTree] = [:]

    /// The type of a chat whose turns may have these further members.
    static func listType(with others: Set<String>) -> ColumnType {
        let names = ["role", "content"] + others.sorted()
        return .list(of: .structure(names.map { ColumnField($0, $0 == "tool_calls" ? .list(of: toolCall) : .string) }))
    }

    /// Returns nil unless the text is a JSON array of messages, which is how an imported conversation is stored.
    static func parse(_ text: String) -> [ChatMessage]? {
        var text = text
        let list = text.withUTF8 { bytes in
            NestedCell.isJSON(UnsafeRawBufferPointer(bytes)) ? NestedCell(UnsafeRawBufferPointer(bytes)) : nil
        }
        guard let list, list.isList, let chat = ChatMessages(messages: list), chat.hasUserOrAssistant,
            chat.turns.allSatisfy(\.hasContent)
        else { return nil }
        return chat.turns.map { turn in
            let texts = turn.parts.flatMap { if case .text(let text) = $0 { text } else { [UInt8]() } }
            return ChatMessage(role: turn.role, content: String(decoding: texts, as: UTF8.self))
        }
    }
}

extension ChatMessage {
    /// Reads a turn of a form's chat.
    init(turn: JSONTree) {
        self.init(
            role: turn["role"]?.text ?? "", content: turn["content"]?.text ?? "",
            others: (turn.members ?? [:]).filter { $0.key != "role" && $0.key != "content" && $0.value != .null })
    }

    fileprivate var turn: JSONTree {
        .object(others.merging(["role": .string(role), "content": .string(content)]) { $1 })
    }
}

extension ColumnValue {
    init(messages: [ChatMessage], as type: ColumnType) { self.init(json: .array(messages.map(\.turn)), as: type) }
}
