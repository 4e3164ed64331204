internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Chats are stored in OpenAI's layout, whatever layout they came in.
extension ChatTurn {
    /// The turns of a cell, or nil if it is no chat. A plain text is one message from the user.
    static func stored(in cell: String) -> [JSONTree]? {
        var text = cell.trimmed
        let (chat, nested) = text.withUTF8 { bytes in
            let cell = UnsafeRawBufferPointer(bytes)
            let nested = NestedCell(cell)
            return (nested.flatMap { ChatMessages(listedIn: $0) } ?? ChatMessages(inChatColumn: cell), nested)
        }
        guard let turns = chat?.turns else {
            let isDamaged = nested != nil || text.filter { !$0.isWhitespace }.hasPrefix("[{")
            return isDamaged ? nil : [ChatTurn(role: "user", text: Array(cell.utf8)).stored]
        }
        return turns.allSatisfy { $0.hasContent || !$0.parts.isEmpty } ? turns.map(\.stored) : nil
    }

    private var stored: JSONTree {
        func string(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
        var (texts, reasoning) = ([String](), [String]())
        for part in parts {
            switch part {
            case .text(let text), .result(let text): texts.append(string(text))
            case .reasoning(let text): reasoning.append(string(text))
            case .attachment(let type, _): texts.append("[\(type.isEmpty ? "file" : type)]")
            case .unknown(let value): texts.append(JSONTree(string(value.json))?.json ?? string(value.json))
            case .call: break
            }
        }
        var members: [String: JSONTree] = [
            "role": .string(speaker == .other ? statedRole : speaker.rawValue),
            "content": .string(texts.joined(separator: "\n")),
        ]
        members["name"] = name.map(JSONTree.string)
        members["tool_call_id"] = callID.map(JSONTree.string)
        if !reasoning.isEmpty { members["reasoning_content"] = .string(reasoning.joined(separator: "\n")) }
        let storedCalls = calls.map { call in
            var members: [String: JSONTree] = [
                "type": .string("function"),
                "function": .object(["name": .string(call.name), "arguments": .string(string(call.arguments))]),
            ]
            members["id"] = call.id.map(JSONTree.string)
            return JSONTree.object(members)
        }
        if !storedCalls.isEmpty { members["tool_calls"] = .array(storedCalls) }
        return .object(members)
    }
}
