internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Chats are stored in OpenAI's layout, whatever layout they came in.
extension ChatTurn {
    /// The turns of a cell. A plain text is one message from the user.
    ///
    /// - Parameters:
    ///   - declared: The keys that the form gives for its turns.
    ///   - note: Receives the keys that had to be guessed.
    static func stored(in cell: String, keys declared: FormField.TurnKeys?, note: (Message) -> Void) throws(CellError)
        -> [JSONTree]
    {
        let noChat =
            declared.map { CellError("it is not a chat; give a list of turns that each have \"\($0.content)\"") }
            ?? CellError("it is not a chat; give a list of messages, each with a role and a content")
        if let declared, declared.areUsed(in: cell) {
            guard let turns = turns(in: cell, under: declared) else { throw noChat }
            return turns.map(\.stored)
        }
        var text = cell.trimmed
        let (chat, nested) = text.withUTF8 { bytes in
            let cell = UnsafeRawBufferPointer(bytes)
            let nested = NestedCell(cell)
            return (nested.flatMap { ChatMessages(listedIn: $0) } ?? ChatMessages(inChatColumn: cell), nested)
        }
        if chat == nil, let keys = try FormField.TurnKeys(guessedFrom: cell), let turns = turns(in: cell, under: keys) {
            note(
                "took \"\(keys.role)\" as the speaker of a turn and \"\(keys.content)\" as its text; if that is wrong, "
                    + "set the field's role_key and content_key")
            return turns.map(\.stored)
        }
        guard let turns = chat?.turns else {
            guard nested == nil, !text.filter({ !$0.isWhitespace }).hasPrefix("[{") else { throw noChat }
            return [ChatTurn(role: "user", text: Array(cell.utf8)).stored]
        }
        guard turns.allSatisfy({ $0.hasContent || !$0.parts.isEmpty }) else { throw noChat }
        return turns.flatMap(\.separatingResults).map(\.stored)
    }

    /// Returns nil unless every turn has its text under that key.
    private static func turns(in cell: String, under keys: FormField.TurnKeys) -> [ChatTurn]? {
        guard let turns = JSONTree.string(cell.trimmed).decoded.elements, !turns.isEmpty,
            turns.allSatisfy({ $0[keys.content] != nil })
        else { return nil }
        return turns.map { ChatTurn(role: $0[keys.role]?.cell ?? "", text: Array(($0[keys.content]?.cell ?? "").utf8)) }
    }
}

extension FormField.TurnKeys {
    private static let roleWords: Set<Substring> = [
        "who", "name", "speaker", "author", "role", "from", "sender", "user", "username", "person", "actor", "agent",
    ]
    private static let contentWords: Set<Substring> = [
        "said", "says", "text", "content", "message", "msg", "utterance", "line", "body", "phrase", "sentence",
        "speech",
    ]

    /// Whether a turn has one of the keys. Those of the stored layout do not count, so that exports can be imported.
    fileprivate func areUsed(in cell: String) -> Bool {
        let own = [role, content].filter { $0 != "role" && $0 != "content" }
        let turns = JSONTree.string(cell.trimmed).decoded.elements ?? []
        return turns.contains { turn in own.isEmpty || own.contains { turn[$0] != nil } }
    }

    /// Tells the speaker from the text in turns that have two keys of their own: by the names of the keys, or else by
    /// the one that holds sentences. Lengths alone would not do, since "Hi" is shorter than "Customer".
    ///
    /// - Returns: nil if the cell has no such turns.
    /// - Throws: If nothing tells the keys apart.
    fileprivate init?(guessedFrom cell: String) throws(CellError) {
        let turns = JSONTree(cell)?.elements?.map { ($0.members ?? [:]).compactMapValues(\.text) } ?? []
        guard let keys = turns.first?.keys.sorted(), keys.count == 2, turns.allSatisfy({ $0.keys.sorted() == keys })
        else { return nil }
        let byName = keys.map { key in
            let words = ColumnName.snakeCased(key).split(separator: "_")
            return words.contains(where: Self.contentWords.contains)
                ? 1 : words.contains(where: Self.roleWords.contains) ? -1 : 0
        }
        let bySentences = keys.map { key in turns.contains { Self.isSentence($0[key] ?? "") } ? 1 : 0 }
        guard let scores = [byName, bySentences].first(where: { $0[0] != $0[1] }) else {
            throw CellError(
                "either \"\(keys[0])\" or \"\(keys[1])\" could be the speaker of its turns; rename them to role and "
                    + "content, or set the field's role_key and content_key")
        }
        let content = scores[0] > scores[1] ? 0 : 1
        self.init(role: keys[1 - content], content: keys[content])
    }

    /// Whether a text is too long for a name, or ends like a sentence.
    private static func isSentence(_ text: String) -> Bool {
        text.utf8.count > 60 || text.last.map(".?!。？！".contains) == true
    }
}
