internal import QuorumCore

/// Counts the characters of an extracted text that nobody can read.
enum UnknownCharacters {
    /// Every reader writes this for a character that it cannot recover.
    static let mark = "\u{FFFD}"

    static func warnings(about text: String) -> [Message] {
        var warnings: [Message] = []
        if let (example, count) = find(in: text.unicodeScalars, where: { $0.value == 0xFFFD }) {
            warnings.append(
                "wrote � for characters that cannot be recovered, as in “\(example)” (characters: \(count))")
        }
        let isPrivate = { (scalar: Unicode.Scalar) in
            (0xE000...0xF8FF).contains(scalar.value) || scalar.value >= 0xF0000
        }
        if let (example, count) = find(in: text.unicodeScalars, where: isPrivate) {
            warnings.append(
                "kept private-use characters that only its own fonts can show, as in “\(example)” (characters: \(count))"
            )
        }
        return warnings
    }

    private static func find(
        in text: String.UnicodeScalarView, where matches: (Unicode.Scalar) -> Bool
    ) -> (example: String, count: Int)? {
        guard let first = text.firstIndex(where: matches) else { return nil }
        let around = String(text[..<first].suffix(15)) + String(text[first...].prefix(16))
        return (
            around.split(whereSeparator: \.isWhitespace).joined(separator: " "), text[first...].count(where: matches)
        )
    }
}
