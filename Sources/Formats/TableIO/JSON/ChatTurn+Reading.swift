internal import QuorumCore

/// Reads the messages of OpenAI and Anthropic (`role`, `content`), ShareGPT (`from`, `value`), Gemini and OpenTelemetry
/// (`role`, `parts`), LangChain (`type`, `content`) and dialogue corpora (`speaker`, `utterance`), with their
/// attachments, tool calls and reasoning.
extension ChatTurn {
    private static let roleKeys = ["role", "from", "speaker", "author"]
    private static let contentKeys = ["content", "value", "text", "parts", "output", "utterance", "message", "refusal"]
    private static let reasoningKeys = ["reasoning_content", "reasoning", "thinking"]
    private static let callKeys = ["tool_calls", "function_call"]
    private static let otherKeys = ["type", "name", "id", "tool_call_id", "call_id", "weight"]
    private static let callTypes = ["tool_use", "tool_call", "tool-call", "server_tool_call"]
    private static let resultTypes = ["tool_call_response", "tool-result", "server_tool_call_response"]
    private static let mediaTypes = ["image", "audio", "video", "file", "document"]
    private static let mediaKeys = [
        "image_url", "image", "inline_data", "inlineData", "file_data", "fileData", "source", "input_audio", "audio",
        "audio_url", "video", "video_url", "file", "file_id", "url", "path",
    ]

    /// - Throws: If the message has no role, or has its text under a key that is not known. It is never read as empty.
    package init(_ value: NestedCell) throws {
        var message = Members(value)
        let type = try message.string(["type"])
        let langChain = try type.flatMap { try LangChainMessage(message, type: $0) }
        if let langChain { message = langChain.fields }
        // OpenAI's Responses API lists calls and their results as items without a role.
        let implied: String? =
            switch type {
            case "function_call", "reasoning": "assistant"
            case "function_call_output": "tool"
            default: langChain?.role
            }
        let speaker = message[Self.roleKeys].flatMap { $0.isObject ? Members($0) : nil }
        guard let role = try speaker?.string(["role", "name"]) ?? message.string(Self.roleKeys) ?? implied else {
            throw JSONError("expected a chat message")
        }
        self.init(role: role)
        guard type != "function_call" else {
            try addCall(value)
            return
        }
        hasContent = message.all.contains { Self.contentKeys.contains($0.key) }
        name = try message.string(["name"])
        callID = try message.string(["tool_call_id", "call_id"])
        weight = try message.string(["weight"]).flatMap(Double.init)
        if let reasoning = message[Self.reasoningKeys + (type == "reasoning" ? ["summary"] : [])] {
            let text = reasoning.isList ? reasoning.text(separator: "\n") : try reasoning.cell()
            if !text.isEmpty { parts.append(.reasoning(text)) }
        }
        if let content = message[Self.contentKeys] {
            if isCall, Members(content.unpacked)[["name"]] != nil {
                try addCall(content.unpacked)
            } else {
                try add(content)
            }
        }
        let calls = message[Self.callKeys] ?? message[["additional_kwargs"]].flatMap { Members($0)[Self.callKeys] }
        if let listed = calls?.unpacked, try listed.cell().contains(where: { $0 > 0x20 }) {
            for call in listed.children { try addCall(call) }
        }
        var known: [String] { Self.roleKeys + Self.otherKeys + Self.callKeys + Self.reasoningKeys }
        guard !parts.isEmpty || implied != nil || hasContent || message.all.allSatisfy({ known.contains($0.key) })
        else {
            throw JSONError("expected the text of a chat message")
        }
    }

    /// The text of a message that names no speaker; nil for any other value.
    package static func text(ofUnattributed value: NestedCell) -> [UInt8]? {
        let message = Members(value)
        guard !message.all.contains(where: { roleKeys.contains($0.key) }) else { return nil }
        return (try? message.string(contentKeys)).map { Array($0.utf8) }
    }

    fileprivate init(plain cursor: inout JSONCursor) throws(JSONError) {
        var notPlain: JSONError { JSONError("expected a chat message") }
        guard cursor.peek == UInt8(ascii: "{") else { throw notPlain }
        var role: [UInt8]? = nil
        var text: [UInt8]? = nil
        try cursor.forEachMember { (cursor, key) throws(JSONError) in
            let key = String(decoding: key, as: UTF8.self)
            var value: [UInt8] = []
            try cursor.readString(into: &value)
            if role == nil, Self.roleKeys.contains(key) {
                role = value
            } else if text == nil, Self.contentKeys.contains(key) {
                text = value
            } else {
                throw notPlain
            }
        }
        guard let role, !role.isEmpty, let text else { throw notPlain }
        self.init(role: String(decoding: role, as: UTF8.self), text: text)
        if isCall { throw notPlain }
    }

    private mutating func add(_ value: NestedCell, isResult: Bool = false) throws {
        guard !value.isList else {
            for child in value.children where !child.isNull { try add(child, isResult: isResult) }
            return
        }
        guard value.isObject else {
            return parts.append(isResult ? .result(try value.cell(), callID: callID) : .text(try value.cell()))
        }
        let part = Members(value)
        let type = try part.string(["type"]) ?? ""
        let content = part[["text", "value", "content", "refusal"]]
        let location = part[Self.mediaKeys]?.text(separator: " ")
        if let call = part[["functionCall", "function_call"]] {
            try addCall(call)
        } else if Self.callTypes.contains(type) {
            try addCall(value)
        } else if Self.resultTypes.contains(type) {
            let result = part[["response", "result", "output", "server_tool_call_response"]]
            try addResult(result, to: part.string(["id", "toolCallId"]))
        } else if let result = part[["functionResponse", "function_response"]] {
            try addResult(Members(result)[["response"]] ?? result, to: Members(result).string(["id"]))
        } else if try type == "thinking" || type == "reasoning" || part.string(["thought"]) == "true" {
            parts.append(.reasoning(try part[["thinking", "text", "content"]]?.cell() ?? []))
        } else if try type == "blob" || type == "uri" || part.string(["modality"]) != nil && type != "text" {
            let location = try part[["uri", "file_id", "content"]]?.cell() ?? []
            parts.append(.attachment(type: try part.string(["modality"]) ?? "", location: location))
        } else if Self.mediaTypes.contains(where: { type.contains($0) }) || content == nil && location != nil {
            parts.append(.attachment(type: type, location: location ?? content?.text(separator: " ") ?? []))
            if location != nil, let content { try add(content) }
        } else if let content {
            callID = try part.string(["tool_use_id"]) ?? callID
            try add(content, isResult: isResult || type == "tool_result")
            if let location { parts.append(.attachment(type: "", location: location)) }
        } else {
            parts.append(.unknown(value))
        }
    }

    private mutating func addResult(_ value: NestedCell?, to call: String?) throws {
        callID = call ?? callID
        parts.append(.result(try value?.cell() ?? [], callID: call))
    }

    private mutating func addCall(_ value: NestedCell) throws {
        let call = Members(value)
        let function = call[["function"]].map(Members.init) ?? call
        let name = try function.string(["name", "toolName"])
        let given = function[["arguments", "args", "input", "server_tool_call"]]
        let arguments = try given?.cell() ?? (name == nil ? value.cell() : Array("{}".utf8))
        let id = try call.string(["call_id", "id", "toolCallId"])
        parts.append(.call(ToolCall(id: id, name: name ?? "", arguments: arguments)))
    }
}

extension ChatMessages {
    /// Reads the usual chat in one pass: a JSON list of messages with nothing but a role and a text.
    ///
    /// Returns nil for any other cell, which may still be a chat.
    package init?(plain cell: UnsafeRawBufferPointer) {
        var cursor = JSONCursor(cell.assumingMemoryBound(to: UInt8.self))
        var turns = [ChatTurn]()
        guard cursor.peek == UInt8(ascii: "["),
            (try? cursor.forEachElement({ (cursor) throws(JSONError) in turns.append(try ChatTurn(plain: &cursor)) }))
                != nil,
            cursor.isAtEnd
        else { return nil }
        self.init(turns)
    }
}

/// A message of LangChain, whose type or class stands for its role.
///
/// `model_dump` writes the fields beside the `type`, and `messages_to_dict` puts them under `data`. `dumpd` puts them
/// under `kwargs`, and names the class at the end of `id`.
private struct LangChainMessage {
    private static let roles = [
        "human": "human", "ai": "assistant", "system": "system", "tool": "tool", "function": "function",
    ]

    let fields: Members
    /// Nil for LangChain's `ChatMessage`, whose fields have the role.
    let role: String?

    /// Returns nil for any other object.
    init?(_ message: Members, type: String) throws {
        var name = type
        if type == "constructor", let arguments = message[["kwargs"]], let last = message[["id"]]?.children.last {
            name = String(decoding: try last.cell(), as: UTF8.self)
            fields = Members(arguments)
        } else if message[["content"]] == nil, let data = message[["data"]] {
            fields = Members(data)
        } else {
            fields = message
        }
        // A class such as `AIMessage` or `AIMessageChunk` has the type `ai`.
        if let suffix = ["Message", "MessageChunk"].first(where: { name.hasSuffix($0) }) {
            name = name.dropLast(suffix.count).lowercased()
        }
        role = Self.roles[name]
        guard role != nil || name == "chat", fields[["content"]] != nil else { return nil }
    }
}

/// The members of an object, or none for any other value.
private struct Members {
    let all: [(key: String, value: NestedCell)]

    init(_ value: NestedCell) { all = value.members }

    /// The first of these members that is not null.
    subscript(keys: [String]) -> NestedCell? {
        for key in keys {
            if let index = all.lastIndex(where: { $0.key == key }), !all[index].value.isNull { return all[index].value }
        }
        return nil
    }

    /// The same as text, unless it is empty, a list or an object.
    func string(_ keys: [String]) throws -> String? {
        guard let value = self[keys], !value.isList, !value.isObject else { return nil }
        let text = try value.cell()
        return text.isEmpty ? nil : String(decoding: text, as: UTF8.self)
    }
}
