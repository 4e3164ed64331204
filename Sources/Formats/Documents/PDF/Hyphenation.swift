internal import QuorumCore

/// Decides whether a hyphen at the end of a line belongs to the word, by how the document spells it elsewhere.
struct Hyphenation {
    private var words: Set<String> = []
    /// Whether the document breaks words at all. Word processors do not by default.
    private var breaksWords = true
    /// The words that lost their hyphen although the document has them nowhere else.
    private var guesses: [String] = []

    /// The longest half of a word that is looked at, in bytes.
    private static let maxLength = 80

    init(_ lines: [PDFLine]) {
        for line in lines {
            for word in line.text.lowercased().split(whereSeparator: { !$0.isLetter && $0 != "-" }) {
                words.insert(String(word))
            }
        }
        let halves = zip(lines, lines.dropFirst()).compactMap { Self.halves($0.utf8, $1.utf8) }
        breaksWords = halves.count { isSpelled($0, joinedBy: "") } >= halves.count { isSpelled($0, joinedBy: "-") }
    }

    var warning: Message? {
        guesses.first.map {
            "removed hyphens at line ends that may belong to the word, as in “\($0)” (words: \(guesses.count))"
        }
    }

    /// Appends the next line of a paragraph, with a space unless a word goes on.
    mutating func join(_ text: inout [UInt8], _ line: [UInt8]) {
        let end = String(decoding: text.suffix(8), as: UTF8.self).unicodeScalars.suffix(2)
        let start = String(decoding: line.prefix(4), as: UTF8.self).unicodeScalars.first
        if end.last == "\u{AD}" {
            text.removeLast(2)
        } else if let halves = Self.halves(text, line) {
            if isBreak(halves) {
                text.removeLast(end.last == "-" ? 1 : 3)
                if !isSpelled(halves, joinedBy: "") { guesses.append("\(halves.first)-\(halves.second)") }
            }
        } else {
            let endsWithDash = end.last.map("-‐–—/".unicodeScalars.contains) == true && end.first != " "
            if !endsWithDash, end.last?.isUnspaced != true || start?.isUnspaced != true { text.append(0x20) }
        }
        text += line
    }

    private func isBreak(_ halves: (first: String, second: String)) -> Bool {
        if isSpelled(halves, joinedBy: "") { return true }
        let isCompound =
            isSpelled(halves, joinedBy: "-") || halves.first.contains("-")
            || halves.second.first?.isUppercase != halves.first.last?.isUppercase
        return breaksWords && !isCompound
    }

    private func isSpelled(_ halves: (first: String, second: String), joinedBy separator: String) -> Bool {
        words.contains((halves.first + separator + halves.second).lowercased())
    }

    /// The letters before and after a hyphen that ends the first line.
    private static func halves(_ line: [UInt8], _ next: [UInt8]) -> (first: String, second: String)? {
        guard line.last == UInt8(ascii: "-") || line.suffix(3).elementsEqual("‐".utf8) else { return nil }
        let before = String(decoding: line.suffix(maxLength), as: UTF8.self).dropLast()
        let first = String(before.reversed().prefix { $0.isLetter || $0 == "-" }.reversed())
        let second = String(decoding: next.prefix(maxLength), as: UTF8.self).prefix(while: \.isLetter)
        return first.last?.isLetter == true && !second.isEmpty ? (first, String(second)) : nil
    }
}
