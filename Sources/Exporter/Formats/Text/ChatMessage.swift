internal import DatasetReader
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
        let types: [String: ColumnType] = ["tool_calls": .list(of: toolCall), "weight": .int64]
        return .list(of: .structure(names.map { ColumnField($0, types[$0] ?? .string) }))
    }

    /// The type of the chats that a trainer gets.
    ///
    /// Chat templates want the arguments of a call as an object, and take a member that is null for one that is there. So
    /// with tool calls, each message is a JSON value with no fixed members.
    static func trainingType(_ context: ExportContext) -> ColumnType {
        let members = context.schema.content.turnMembers
        let isPlain = !members.contains("tool_calls") || context.options.styles?.contains(.stringArguments) == true
        return isPlain ? listType(with: members) : .list(of: .json)
    }

    /// The roles and texts of a conversation that was imported as a text; nil if the text is no JSON array of messages.
    static func parse(_ text: String) -> [ChatMessage]? {
        guard let turns = turns(in: text), turns.allSatisfy(\.hasContent) else { return nil }
        return turns.map { turn in
            let texts = turn.parts.flatMap { if case .text(let text) = $0 { text } else { [UInt8]() } }
            return ChatMessage(role: turn.role, content: String(decoding: texts, as: UTF8.self))
        }
    }

    /// The same with tool calls and all else that a form's chat would keep.
    static func wholeTurns(in text: String) -> [ChatMessage]? {
        turns(in: text)?.flatMap(\.separatingResults).map { ChatMessage(turn: $0.stored) }
    }

    private static func turns(in text: String) -> [ChatTurn]? {
        var text = text
        let list = text.withUTF8 { bytes in
            NestedCell.isJSON(UnsafeRawBufferPointer(bytes)) ? NestedCell(UnsafeRawBufferPointer(bytes)) : nil
        }
        guard let list, list.isList, let chat = ChatMessages(messages: list), chat.hasUserOrAssistant
        else { return nil }
        return chat.turns
    }
}

extension ChatMessage {
    /// Reads a turn of a form's chat.
    init(turn: JSONTree) {
        self.init(
            role: turn["role"]?.text ?? "", content: turn["content"]?.text ?? "",
            others: (turn.members ?? [:]).filter { $0.key != "role" && $0.key != "content" && $0.value != .null })
    }

    /// What makes two turns the same. The IDs of calls differ in every run, and so may the spacing of arguments.
    var comparedTexts: [String] {
        let calls = (others["tool_calls"]?.elements ?? []).flatMap { call -> [String] in
            let arguments = call["function"]?["arguments"]?.text ?? ""
            return [call["function"]?["name"]?.text ?? "", JSONTree(arguments)?.json ?? arguments]
        }
        return [role, content] + calls
    }

    /// The arguments keep the order in which they were written. Any that are no JSON object stay text.
    fileprivate var jsonWithArgumentObjects: String {
        JSONBuilder.object { message in
            message.member("role", role)
            message.member("content", content)
            for (name, value) in others.sorted(by: { $0.key < $1.key }) where name != "tool_calls" {
                message.member(name, json: value.json)
            }
            guard let calls = others["tool_calls"]?.elements else { return }
            message.member("tool_calls", json: "[" + calls.map(Self.json(ofCall:)).joined(separator: ",") + "]")
        }
    }

    private static func json(ofCall call: JSONTree) -> String {
        let arguments = call["function"]?["arguments"]?.text ?? ""
        guard let name = call["function"]?["name"]?.text, arguments.isEmpty || JSONTree(arguments)?.members != nil
        else {
            return call.json
        }
        return JSONBuilder.object { json in
            if let id = call["id"]?.text { json.member("id", id) }
            json.member("type", "function")
            json.object("function") {
                $0.member("name", name)
                // Valid JSON has line breaks only between its tokens.
                $0.member(
                    "arguments",
                    json: arguments.isEmpty
                        ? "{}" : String(decoding: arguments.utf8.filter { $0 != 10 && $0 != 13 }, as: UTF8.self))
            }
        }
    }

    fileprivate var turn: JSONTree {
        .object(others.merging(["role": .string(role), "content": .string(content)]) { $1 })
    }
}

extension ColumnValue {
    init(messages: [ChatMessage], as type: ColumnType) {
        guard type == .list(of: .json) else {
            self.init(json: .array(messages.map(\.turn)), as: type)
            return
        }
        self = .list(messages.map { .json($0.jsonWithArgumentObjects) })
    }
}
