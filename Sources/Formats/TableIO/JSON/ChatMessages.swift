/// A chat, as measuring, importing and exporting all read it. `ChatTurn+Reading.swift` knows the layouts of messages.
package struct ChatMessages {
    package let turns: [ChatTurn]

    package init(_ turns: [ChatTurn]) { self.turns = turns }

    /// Reads a list of messages or a single one, by any speakers. Returns nil unless each of them can be understood.
    package init?(messages: NestedCell) {
        var turns: [ChatTurn] = []
        for message in messages.children {
            guard let turn = try? ChatTurn(message) else { return nil }
            turns.append(turn)
        }
        self.turns = turns
    }

    /// Whether a user or an assistant speaks. Other lists of objects can have members such as `from` and `text` too.
    package var hasUserOrAssistant: Bool { turns.contains { $0.role == "user" || $0.role == "assistant" } }
}

/// One message of a chat.
package struct ChatTurn {
    package enum Speaker: String, Sendable {
        case system, user, assistant, tool, other
    }

    package struct ToolCall {
        package let id: String?
        package let name: String
        package let arguments: [UInt8]
    }

    package enum Part {
        case text([UInt8])
        case reasoning([UInt8])
        case call(ToolCall)
        /// What a tool returned.
        case result([UInt8], callID: String?)
        /// The address or the encoded bytes of a picture, a recording or a file.
        case attachment(type: String, location: [UInt8])
        case unknown(NestedCell)
    }

    private static let userRoles = ["user", "human", "prompter", "customer"]
    private static let assistantRoles = ["assistant", "gpt", "model", "bot", "chatgpt", "bard", "agent"]

    /// The role as it is written.
    package let statedRole: String
    /// In lower case. Other names for `user` and `assistant`, such as `human`, are replaced with those.
    package let role: String
    package internal(set) var parts: [Part] = []
    package internal(set) var name: String?
    /// The call that this message answers.
    package internal(set) var callID: String?
    /// In OpenAI's fine-tuning files, 0 marks a reply that is not to be learned.
    package internal(set) var weight: Double?
    /// Whether the message has a member for its text, even if that is null.
    package internal(set) var hasContent = false

    package init(role: String, text: [UInt8]? = nil) {
        let lowered = role.lowercased()
        statedRole = role
        self.role =
            Self.userRoles.contains(lowered) ? "user" : Self.assistantRoles.contains(lowered) ? "assistant" : lowered
        if let text {
            parts = [.text(text)]
            hasContent = true
        }
    }

    package var speaker: Speaker {
        switch role {
        // Anthropic and Gemini send the results of tools in a user's message.
        case "user": parts.contains { if case .result = $0 { true } else { false } } && text.isEmpty ? .tool : .user
        case "assistant", "function_call", "tool_call": .assistant
        case "system", "developer": .system
        case "tool", "function", "observation", "ipython", "function_response", "tool_response": .tool
        default: .other
        }
    }

    /// The message in OpenAI's layout, where each result of a tool is a message of its own.
    package var separatingResults: [ChatTurn] {
        var turns: [ChatTurn] = []
        var isInResult = false
        for part in parts {
            switch part {
            case .result(_, let id):
                if !isInResult || id == nil || id != turns.last?.callID {
                    turns.append(ChatTurn(role: "tool"))
                    turns[turns.count - 1].callID = id
                }
                isInResult = true
            // A tool may return an image.
            case .attachment where isInResult: break
            default:
                if isInResult || turns.isEmpty {
                    turns.append(ChatTurn(role: statedRole))
                    turns[turns.count - 1].name = name
                    turns[turns.count - 1].weight = weight
                }
                isInResult = false
            }
            turns[turns.count - 1].parts.append(part)
        }
        return turns.count > 1 ? turns : [self]
    }

    /// Whether the role itself says that the message is a call, as in ShareGPT.
    var isCall: Bool { role == "function_call" || role == "tool_call" }

    package var calls: [ToolCall] { parts.compactMap { if case .call(let call) = $0 { call } else { nil } } }

    package var callsTool: Bool { isCall || !calls.isEmpty }

    package var attachments: [[UInt8]] {
        parts.compactMap { if case .attachment(_, let location) = $0 { location } else { nil } }
    }

    /// What is said, with a line for each part.
    package var text: [UInt8] {
        Self.lines(
            parts.map { part in
                switch part {
                case .text(let text): text
                case .unknown(let value): value.text(separator: " ")
                default: []
                }
            })
    }

    /// The reasoning, the text, and the names, arguments and results of calls.
    package var allText: [UInt8] {
        Self.lines(
            parts.map { part in
                switch part {
                case .text(let text), .reasoning(let text): text
                case .call(let call): Array(call.name.utf8) + [0x20] + Self.values(in: call.arguments)
                case .result(let result, _): Self.values(in: result)
                case .unknown(let value): value.text(separator: " ")
                case .attachment: []
                }
            })
    }

    /// Joins the texts that are not empty.
    package static func lines(_ texts: [[UInt8]]) -> [UInt8] {
        guard texts.count != 1 else { return texts[0] }
        var joined: [UInt8] = []
        joined.reserveCapacity(texts.reduce(0) { $0 + $1.count + 1 })
        for text in texts where !text.isEmpty {
            if !joined.isEmpty { joined.append(UInt8(ascii: "\n")) }
            joined += text
        }
        return joined
    }

    /// JSON without its keys and punctuation, which all calls of a tool share.
    private static func values(in text: [UInt8]) -> [UInt8] {
        text.withUnsafeBytes { NestedCell($0) }?.text(separator: " ") ?? text
    }
}
