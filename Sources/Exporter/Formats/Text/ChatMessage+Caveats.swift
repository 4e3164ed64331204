internal import QuorumCore

/// What a trainer would learn from a chat, although its author did not mean it.
extension [ChatMessage] {
    var caveatOnPlaceholders: Message? {
        guard contains(where: \.hasPlaceholder) else { return nil }
        return "an image or another attachment is only a placeholder, such as [image_url]. A model would learn to "
            + "answer without the attachment"
    }

    var caveatOnEmptyReplies: Message? {
        let isSilent = replyPositions.allSatisfy {
            self[$0].content.allSatisfy(\.isWhitespace) && self[$0].others["tool_calls"] == nil
        }
        guard isSilent else { return nil }
        return "the assistant's replies have no text and no tool call. A model would learn to say nothing"
    }

    var caveatOnNumbers: Message? {
        let calls = lazy.flatMap { $0.others["tool_calls"]?.elements ?? [] }
        let arguments = calls.compactMap { $0["function"]?["arguments"]?.text.flatMap { JSONTree($0) } }
        guard arguments.contains(where: { $0.members != nil && $0.hasFragileNumber }) else { return nil }
        return "a tool call has a number that Hugging Face datasets changes or cannot load, such as one with over 10 "
            + "decimals or over 64 bits. The style string-arguments keeps such numbers"
    }
}

extension ChatMessage {
    /// The words in the types of attachments, as in `image_url` and `input_audio`.
    private static let attachmentWords: Set<Substring> = ["image", "audio", "video", "file", "document"]

    /// An import stores an attachment as its type in brackets, on a line of its own.
    fileprivate var hasPlaceholder: Bool {
        content.utf8.split(separator: UInt8(ascii: "\n")).contains { line in
            guard line.first == UInt8(ascii: "["), line.last == UInt8(ascii: "]") else { return false }
            let type = Substring(line.dropFirst().dropLast())
            return type.allSatisfy { $0.isLowercase || $0 == "_" }
                && !Self.attachmentWords.isDisjoint(with: type.split(separator: "_"))
        }
    }
}

extension JSONTree {
    /// Whether a number in it changes when `datasets` rewrites the row with pandas' JSON library.
    ///
    /// That library keeps 64 bits before the point and 10 digits after it. Of a very large or very small number, it
    /// keeps 10 significant digits. An error in the last bit, as it makes of 0.3, does not count.
    fileprivate var hasFragileNumber: Bool {
        guard let numeral else {
            return elements?.contains(where: \.hasFragileNumber) ?? members?.values.contains(where: \.hasFragileNumber)
                ?? false
        }
        let whole = numeral.prefix { $0 == "-" || $0.isNumber }
        guard Int64(whole) != nil || UInt64(whole) != nil, let size = Double(numeral)?.magnitude, size.isFinite
        else { return true }
        guard whole != numeral else { return false }
        guard (1e-15...1e16).contains(size) else {
            return size.description.prefix { $0 != "e" }.count(where: \.isNumber) > 10
        }
        let scaled = size * 1e10
        return abs(scaled - scaled.rounded()) > 4 * scaled.ulp
    }
}
