package import QuorumCore
package import TableIO

extension ChatTurn {
    /// The turn in OpenAI's layout, in which chats are stored and exported.
    package var stored: JSONTree {
        func string(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
        var texts = [String]()
        var reasoning = [String]()
        for part in parts {
            switch part {
            case .text(let text), .result(let text, _): texts.append(string(text))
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
