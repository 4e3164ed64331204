internal import QuorumCore
internal import TableIO

/// The input or the output of a call: a list of messages, a request or a response that holds them, or a plain text.
struct RecordedMessages {
    enum Side: String {
        case system, user, assistant
    }

    enum Source {
        case messages, text
        /// JSON without messages, or a chat that was printed as lines. Either is kept as one text.
        case unknown
        /// Messages whose JSON is incomplete. There are no turns.
        case cutOff
    }

    private(set) var source = Source.messages
    private(set) var turns: [ChatTurn] = []
    /// The instructions and the definitions of tools that a request or a response lists beside its messages.
    private(set) var system, tools: String?
    /// The number of alternative replies after the first, which are left out.
    private(set) var otherChoices = 0

    /// Requests and responses are wrapped at most this deeply, as in `choices[0].message`.
    private static let maxDepth = 4
    private static let inputKeys = ["messages", "contents", "input", "prompt", "parts"]
    private static let outputKeys = ["messages", "message", "output", "content", "text"]
    private static let choiceKeys = ["choices", "candidates"]
    private static let systemKeys = ["system", "instructions", "system_instruction", "systemInstruction"]

    /// - Parameter side: Who says a text that names no speaker.
    init(_ text: String?, from side: Side) {
        guard let text else { return }
        guard let value = NestedCell(text: text) else {
            let start = text.prefix(200).filter { !$0.isWhitespace }
            let isCutOff =
                start.hasPrefix("[{\"") && (start.contains("\"role\"") || start.contains("\"parts\""))
                || start.hasPrefix("{\"") && start.contains("\"messages\":[")
            let isPrinted = ["system:", "developer:", "user:"].contains { start.hasPrefix($0) }
            source = isCutOff ? .cutOff : isPrinted ? .unknown : .text
            if !isCutOff { turns = [ChatTurn(role: side.rawValue, text: Array(text.utf8))] }
            return
        }
        guard !read(value, from: side, depth: 0) else { return }
        source = .unknown
        turns = [ChatTurn(role: side.rawValue, text: Array(text.utf8))]
    }

    var hasMessages: Bool { source == .messages && !turns.isEmpty }

    /// Keeps the first of several replies. In `gen_ai.output.messages`, each message of a model is an alternative.
    mutating func keepFirstChoice() {
        guard turns.count > 1, turns.allSatisfy({ $0.speaker == .assistant }) else { return }
        otherChoices += turns.count - 1
        turns = [turns[0]]
    }

    /// Returns whether the value holds messages.
    private mutating func read(_ value: NestedCell, from side: Side, depth: Int) -> Bool {
        guard depth <= Self.maxDepth else { return false }
        guard value.isList || value.isObject else {
            guard value.json.first == UInt8(ascii: "\""), let text = value.string else { return false }
            source = .text
            turns = [ChatTurn(role: side.rawValue, text: Array(text.utf8))]
            return true
        }
        if let chat = ChatMessages(messages: value), chat.turns.isEmpty || chat.turns.contains(where: \.hasKnownSpeaker)
        {
            turns = chat.turns
            return true
        }
        guard value.isObject else { return readList(value, from: side, depth: depth) }
        let members = Dictionary(value.members.filter { !$0.value.isNull }.map { ($0.key, $0.value) }) { $1 }
        if side == .assistant,
            let choices = Self.choiceKeys.compactMap({ members[$0] }).first(where: \.isList)?.children
        {
            otherChoices = max(choices.count - 1, 0)
            return choices.first.map { read($0, from: side, depth: depth + 1) } ?? true
        }
        // A reply in JSON may well have a member `text` or `message`, so only a choice is searched for a plain text.
        let wrapped = (side == .assistant ? Self.outputKeys : Self.inputKeys).compactMap { members[$0]?.unpacked }
            .filter { $0.isList || $0.isObject || depth > 0 || members["model"] != nil }
        for inner in wrapped where read(inner, from: side, depth: depth + 1) {
            // Gemini has these settings in `config`.
            func setting(_ key: String) -> String? { (members[key] ?? members["config"]?.member(key))?.string }
            system = system ?? Self.systemKeys.compactMap(setting).first
            tools = tools ?? setting("tools")
            return true
        }
        return false
    }

    /// Reads a list that holds one list of messages, or the parts of one message.
    private mutating func readList(_ list: NestedCell, from side: Side, depth: Int) -> Bool {
        let elements = list.children
        if elements.count == 1, elements[0].isList { return read(elements[0], from: side, depth: depth + 1) }
        let message = Array(#"{"role":"\#(side.rawValue)","content":"#.utf8) + list.json + [UInt8(ascii: "}")]
        guard side == .system || elements.allSatisfy({ $0.member("type") != nil }),
            let turn = message.withUnsafeBytes({ NestedCell($0) }).flatMap({ try? ChatTurn($0) }),
            !turn.parts.contains(where: { if case .unknown = $0 { true } else { false } })
        else { return false }
        turns = [turn]
        return true
    }
}

extension ChatTurn {
    fileprivate var hasKnownSpeaker: Bool { speaker != .other }
}
