internal import Glibc
package import TableIO

extension ChatMessages {
    /// The markers of chat templates, each with the role whose message it starts. An empty role ends a message.
    private static let templates: [[(marker: String, role: String)]] = [
        [("\n\nHuman:", "user"), ("\n\nAssistant:", "assistant")],
        [("### Human:", "user"), ("### Assistant:", "assistant")],
        [
            ("SYSTEM:", "system"), ("USER:", "user"), ("ASSISTANT:", "assistant"), ("FUNCTION RESPONSE:", "tool"),
            ("<|endoftext|>", ""),
        ],
        [("### Instruction:", "user"), ("### Response:", "assistant")],
        [
            ("<|im_start|>system", "system"), ("<|im_start|>user", "user"), ("<|im_start|>assistant", "assistant"),
            ("<|im_start|>tool", "tool"), ("<|im_end|>", ""),
        ],
        [("<|system|>", "system"), ("<|user|>", "user"), ("<|assistant|>", "assistant"), ("</s>", "")],
        [("<s>[INST]", "user"), ("[INST]", "user"), ("[/INST]", "assistant"), ("</s>", "")],
    ]

    /// Reads a list of messages, an object that holds one, a single message, or a text in a chat template.
    package init?(anyForm cell: UnsafeRawBufferPointer) {
        let listed = ChatMessages(plain: cell) ?? NestedCell(cell).flatMap { ChatMessages(listedIn: $0) }
        guard let chat = listed?.hasUserOrAssistant == true ? listed : Self.transcript(cell) else {
            return nil
        }
        self = chat
    }

    /// Reads a cell of a column of chats. There, texts without a speaker alternate between the user and the assistant,
    /// and the first of some named speakers is the user.
    package init?(inChatColumn cell: UnsafeRawBufferPointer) {
        if let chat = ChatMessages(anyForm: cell) {
            self = chat
            return
        }
        if let named = NestedCell(cell).flatMap({ ChatMessages(listedIn: $0) })?.turns, !named.isEmpty,
            named.allSatisfy({ $0.speaker == .other && $0.hasContent })
        {
            var turns: [ChatTurn] = []
            for turn in named {
                let role = turn.role == named[0].role ? "user" : "assistant"
                let earlier = turns.last?.role == role ? turns.removeLast().text : []
                turns.append(ChatTurn(role: role, text: ChatTurn.lines([earlier, turn.text])))
            }
            self.init(turns)
            return
        }
        guard let list = NestedCell(cell), list.isList else { return nil }
        let arePlain = list.json.dropFirst().first { $0 > 0x20 } == UInt8(ascii: "\"")
        let texts = arePlain ? list.elements : list.children.compactMap(ChatTurn.text(ofUnattributed:))
        guard arePlain || texts.count > 1 && texts.count == list.children.count else { return nil }
        self.init(texts.enumerated().map { ChatTurn(role: $0.isMultiple(of: 2) ? "user" : "assistant", text: $1) })
    }

    /// Reads a list of messages, an object that holds one, or a single message, by any speakers.
    package init?(listedIn cell: NestedCell) {
        self.init(messages: cell.members.first { PartNames.chats.contains($0.key) && $0.value.isList }?.value ?? cell)
    }

    private static func transcript(_ cell: UnsafeRawBufferPointer) -> ChatMessages? {
        // Readers of CSV may have trimmed the line feeds before the first marker.
        let text = cell.starts(with: "Human:".utf8) ? Array("\n\n".utf8) + cell : nil
        if let text { return text.withUnsafeBytes(transcript) }
        guard let template = templates.first(where: { $0.contains { cell.starts(with: $0.marker.utf8) } }) else {
            return nil
        }
        let marks = template.flatMap { marker, role in
            cell.ranges(ofMarker: marker).map { (range: $0, role: role) }
        }.sorted { $0.range.lowerBound < $1.range.lowerBound }
        var turns: [ChatTurn] = []
        for (index, mark) in marks.enumerated() where !mark.role.isEmpty {
            // One marker may end with another.
            guard index == 0 || marks[index - 1].range.upperBound <= mark.range.lowerBound else { continue }
            let next = marks[index...].first { $0.range.lowerBound >= mark.range.upperBound }
            let text = cell[mark.range.upperBound..<(next?.range.lowerBound ?? cell.count)].drop { $0 <= 0x20 }
            turns.append(ChatTurn(role: mark.role, text: Array(text.reversed().drop { $0 <= 0x20 }.reversed())))
        }
        return turns.contains { $0.speaker == .user } ? ChatMessages(turns) : nil
    }

    /// The user's messages, one after another.
    var prompts: [UInt8] { ChatTurn.lines(turns.filter { $0.speaker == .user }.map(\.text)) }

    var system: [UInt8] { ChatTurn.lines(turns.filter { $0.speaker == .system }.map(\.text)) }

    private static let minOpeningBytes = 40

    /// The user's first message, unless it is as short as a greeting.
    var opening: [UInt8] {
        let first = turns.first { $0.speaker == .user }?.text ?? []
        return first.count >= Self.minOpeningBytes ? first : []
    }

    /// Everything else: the assistant's reasoning, texts and calls, and what the tools return.
    var replies: [UInt8] {
        ChatTurn.lines(turns.filter { $0.speaker != .user && $0.speaker != .system }.map(\.allText))
    }
}

extension UnsafeRawBufferPointer {
    package func ranges(ofMarker marker: String) -> [Range<Int>] {
        let first = Int32(marker.utf8.first!)
        let length = marker.utf8.count
        var found: [Range<Int>] = []
        var start: Int = 0
        while start < count, let hit = memchr(baseAddress! + start, first, count - start) {
            start = UnsafeRawPointer(hit) - baseAddress!
            if self[start...].starts(with: marker.utf8) { found.append(start..<start + length) }
            start += 1
        }
        return found
    }
}
