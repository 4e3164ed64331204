internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The chat of one span: its instructions, its input and its output.
struct RecordedChat {
    let turns: [ChatTurn]
    private let input, output: RecordedMessages
    private let definitions: String?

    /// Returns nil if the span has no messages. Only a model call may have plain texts in their place.
    init?(_ span: TraceSpan) {
        guard span.kind != .other else { return nil }
        let input = RecordedMessages(span.input, from: .user)
        guard span.kind == .modelCall || input.hasMessages else { return nil }
        var output = RecordedMessages(span.output, from: .assistant)
        if span.followsConventions, span.kind == .modelCall { output.keepFirstChoice() }
        self.input = input
        self.output = output
        definitions = span.tools ?? input.tools ?? output.tools

        // An agent may return the whole chat instead of what it added.
        let repeatsInput =
            output.turns.count > input.turns.count
            && zip(input.turns, output.turns).allSatisfy { $0.speaker == $1.speaker && $0.allText == $1.allText }
        let dialogue = repeatsInput ? output.turns : input.turns + output.turns
        let instructions = RecordedMessages(span.system ?? input.system ?? output.system, from: .system).turns.filter {
            turn in !turn.text.isEmpty && !dialogue.contains { $0.speaker == .system && $0.text == turn.text }
        }
        turns = (instructions + dialogue).flatMap(\.separatingResults)
        guard !dialogue.isEmpty || isCutOff else { return nil }
    }

    /// Whether the JSON of its messages is incomplete.
    var isCutOff: Bool { input.source == .cutOff || output.source == .cutOff }

    /// Whether the input or the output is more than a plain text.
    var hasMessages: Bool { input.hasMessages || output.hasMessages }

    var hasInputMessages: Bool { input.hasMessages }

    var hasRequest: Bool { turns.contains { $0.speaker == .user } }

    var hasInstructions: Bool { turns.contains { $0.speaker == .system } }

    var hasReply: Bool { !output.turns.isEmpty }

    /// Whether the input is JSON or a printed chat, in which no messages were found.
    var hasUnknownInput: Bool { input.source == .unknown }

    var otherChoices: Int { output.otherChoices }

    /// The number of images, recordings and files.
    var attachments: Int { turns.reduce(0) { $0 + $1.attachments.count } }

    /// The turns as a task stores them.
    var json: String { JSONTree.array(turns.map(\.stored)).json }

    /// A hash for each text, call and result, by which the calls of a trace are compared.
    ///
    /// Instructions and reasoning are left out, because agents rewrite the one and drop the other between calls.
    var fingerprints: Set<Int> {
        let parts = turns.filter { $0.speaker != .system }.flatMap(\.parts)
        return Set(
            parts.compactMap { part -> Int? in
                switch part {
                case .text(let text), .result(let text, _):
                    let visible = text.filter { $0 > UInt8(ascii: " ") }
                    return visible.isEmpty ? nil : visible.withUnsafeBytes(Self.hash)
                case .call(let call): return call.name.hashValue
                case .reasoning, .attachment, .unknown: return nil
                }
            })
    }

    private static func hash(_ bytes: UnsafeRawBufferPointer) -> Int {
        var hasher = Hasher()
        hasher.combine(bytes: bytes)
        return hasher.finalize()
    }

    /// The definitions of the tools as JSON, with functions in OpenAI's layout like the turns. Nil if there are none.
    var tools: String? {
        guard let definitions, let list = NestedCell(text: definitions), list.isList else { return definitions }
        let tools = list.children.map { Self.function($0.unpacked) ?? $0.unpacked.json }
        return tools.isEmpty ? nil : "[\(String(decoding: Array(tools.joined(separator: ",".utf8)), as: UTF8.self))]"
    }

    /// Returns a definition with its name and parameters under `function`, or nil if the definition needs no change.
    private static func function(_ tool: NestedCell) -> [UInt8]? {
        guard tool.member("name") != nil, tool.member("function") == nil,
            tool.member("type")?.string ?? "function" == "function"
        else { return nil }
        let members = tool.members.filter { $0.key != "type" }.map { key, value -> [UInt8] in
            var member: [UInt8] = []
            member.appendJSONString(key == "input_schema" ? "parameters" : key)
            return member + [UInt8(ascii: ":")] + value.json
        }
        return Array(#"{"type":"function","function":{"#.utf8) + members.joined(separator: ",".utf8) + Array("}}".utf8)
    }
}
