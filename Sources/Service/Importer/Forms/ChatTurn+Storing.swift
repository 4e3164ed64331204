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
        if chat == nil, let turns = paragraphs(in: cell) { return turns.map(\.stored) }
        guard let turns = chat?.turns else {
            let isDamaged = nested != nil || text.filter { !$0.isWhitespace }.hasPrefix("[{")
            return isDamaged ? nil : [ChatTurn(role: "user", text: Array(cell.utf8)).stored]
        }
        return turns.allSatisfy { $0.hasContent || !$0.parts.isEmpty } ? turns.map(\.stored) : nil
    }

    /// Label Studio's `nameKey` and `textKey` can call the two texts of a turn anything. The longer ones are what is said.
    private static func paragraphs(in cell: String) -> [ChatTurn]? {
        let turns = JSONTree(cell)?.elements?.map { ($0.members ?? [:]).compactMapValues(\.text) } ?? []
        guard let keys = turns.first?.keys.sorted(), keys.count == 2, turns.allSatisfy({ $0.keys.sorted() == keys })
        else { return nil }
        let lengths = keys.map { key in turns.reduce(0) { $0 + ($1[key]?.count ?? 0) } }
        let (name, text) = lengths[0] < lengths[1] ? (keys[0], keys[1]) : (keys[1], keys[0])
        return turns.map { ChatTurn(role: $0[name] ?? "", text: Array(($0[text] ?? "").utf8)) }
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
        members["weight"] = weight.flatMap { Int(exactly: $0) }.map { JSONTree(integer: $0) }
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
