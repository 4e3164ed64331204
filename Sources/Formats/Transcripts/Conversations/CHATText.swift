/// The words of a line of CHAT, without the codes that describe them.
enum CHATText {
    /// Marks of scope, shortening, lengthening, stress, pitch, overlap and voice quality.
    private static let marks = Set("<>‹›():^ˈˌ↑↓⇗↗→↘⇘∞≈≋≡∙⌈⌉⌊⌋⁎⁇°◉▁▔☺♋∆∇∬∮§≠⁑\u{01}\u{02}".unicodeScalars)

    /// Repetitions, fillers and fragments stay, because they were said.
    static func spoken(_ line: some StringProtocol) -> String {
        var text = ""
        for token in withoutBrackets(line).split(whereSeparator: \.isWhitespace) {
            let word = word(token)
            if !word.letters.isEmpty {
                text.appendWords(word)
            } else if !text.isEmpty {
                text += word
            }
        }
        return text
    }

    /// Square brackets hold comments, replacements and codes. One that never closes stays.
    private static func withoutBrackets(_ line: some StringProtocol) -> String {
        let parts = String(line).split(separator: "[", omittingEmptySubsequences: false)
        return parts.dropFirst().reduce(into: String(parts[0])) { text, part in
            text += part.firstIndex(of: "]").map { " " + part[$0...].dropFirst() } ?? "[" + part
        }
    }

    private static func word(_ token: Substring) -> String {
        let bare = token.filter { $0 == "(" || $0 == ")" || !$0.unicodeScalars.allSatisfy(marks.contains) }
        let isPause = bare.first == "(" && bare.allSatisfy { "().".contains($0) || $0.isNumber }
        guard !isPause else { return "" }
        var word = Substring(String(String.UnicodeScalarView(token.unicodeScalars.filter { !marks.contains($0) })))
        let ending = String(word.reversed().prefix(while: ".?!,".contains).reversed())
        // Terminators such as `+//?` keep their last mark, and linkers such as `+,` have none.
        if word.first == "+" { return ending == "..." ? ending : ending.suffix(1).filter { $0 != "," } }
        if word == "‡" || word == "„" { return "," }
        word.removeLast(ending.count)
        // Events, another speaker's interjections, and words that were not said.
        let isOmitted = word.first == "0" && !word.dropFirst().contains(where: \.isNumber)
        if isOmitted || ["&=", "&*", "&{", "&}"].contains(where: word.hasPrefix) { return ending }
        if word.first == "&" { word = word.drop(while: "&-+~".contains) }
        word = word.prefix { $0 != "@" && $0 != "$" }
        if ["xxx", "yyy"].contains(word) { return "[unintelligible]" + ending }
        if word == "www" { return "[untranscribed]" + ending }
        let parts = word.split(separator: "↫").joined(separator: "-").split(whereSeparator: "_+".contains)
        return parts.joined(separator: " ") + ending
    }
}
