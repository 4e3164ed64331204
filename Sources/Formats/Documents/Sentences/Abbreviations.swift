/// The abbreviations after which ICU would end a sentence. It has lists for only seven languages, and none is complete.
enum Abbreviations {
    /// These lead up to a name or a number, and are not words in other common languages.
    private static let leading = Set(
        """
        Dott Dr Dra Hr Ing Mgr Mlle Mme Mr Mrs Ms Nr Prof Profa Sr Sra Sres Srta approx aprox bspw bzgl bzw ca cf dhr
        dott dr evtl ggf inkl inż mevr núm nr prof pág sr sra vgl vs zzgl проф ул
        """.split(whereSeparator: \.isWhitespace))
    private static let contextBytes = 24

    /// Whether the text before an offset ends with an abbreviation, so that its sentence goes on.
    static func precede(_ offset: Int, in utf8: UnsafeBufferPointer<UInt8>, language: String?) -> Bool {
        func words(_ bytes: some Collection<UInt8>) -> [Substring] {
            String(decoding: bytes, as: UTF8.self).split { $0.isWhitespace || $0 == "(" }
        }
        guard utf8[offset - 1] != UInt8(ascii: "\n") else { return false }
        let before = words(utf8[..<offset].suffix(contextBytes))
        guard let word = before.last, word.last == "." else { return false }
        let stem = word.dropLast()
        if leading.contains(stem) { return true }
        // German writes ordinal numbers with a full stop, and the nouns after them with a capital.
        if stem.count <= 2, Int(stem) != nil { return language?.prefix { $0 != "-" } == "de" }
        guard isInitials(word) else { return false }
        if stem.count > 1 || stem != "I" && stem.first?.isUppercase == true { return true }
        // A small letter can be a word or a variable, unless it has another beside it, as in "z. B.".
        let neighbours = [before.dropLast().last, words(utf8[offset...].prefix(contextBytes)).first]
        return neighbours.contains { $0.map(isInitials) == true }
    }

    /// Whether it is like "J." or "z.B.".
    private static func isInitials(_ word: Substring) -> Bool {
        word.last == "." && word.enumerated().allSatisfy { $0.isMultiple(of: 2) ? $1.isCased : $1 == "." }
    }
}
