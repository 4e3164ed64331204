/// Truncates cells for display in reports.
enum Excerpt {
    static let limit = 160
    /// How much text is scanned for personal data. Masking shortens text, so this exceeds `limit`.
    private static let scanLimit = 16 * limit

    /// Masks personal data and truncates the result.
    static func of(_ text: String) -> String {
        prefix(of: PersonalDataKind.masking(String(text.unicodeScalars.prefix(scanLimit))))
    }

    /// A shorter excerpt on one line, for use in a sentence.
    static func short(_ text: String) -> String {
        let line = TerminalText.plain(of(text).replacing("\n", with: "\\n"))
        return line.count > 60 ? line.prefix(59) + "…" : line
    }

    /// The short excerpt in quotation marks.
    static func quoted(_ bytes: [UInt8]) -> String { "\"\(short(String(decoding: bytes, as: UTF8.self)))\"" }

    /// An excerpt that shows the first occurrence of `part`, however late it is in the text.
    static func of(_ text: String, around part: String) -> String {
        let scalars = text.unicodeScalars
        guard let found = scalars.firstRange(of: part.unicodeScalars)?.lowerBound else { return of(text) }
        // Masking needs whole numbers and addresses, so the text is masked first, with a wide margin, and then cut.
        let start = scalars.index(found, offsetBy: -scanLimit / 2, limitedBy: scalars.startIndex) ?? scalars.startIndex
        let masked = PersonalDataKind.masking(String(scalars[start...].prefix(scanLimit))).unicodeScalars
        guard let place = masked.firstRange(of: part.unicodeScalars) else { return of(text) }
        if start == scalars.startIndex, masked[..<place.upperBound].count < limit { return prefix(of: String(masked)) }
        let first = masked.index(place.lowerBound, offsetBy: -limit / 3, limitedBy: masked.startIndex)
        return prefix(of: "…" + String(masked[(first ?? masked.startIndex)...]))
    }

    static func prefix(of text: String) -> String {
        text.unicodeScalars.count <= limit
            ? text : String(String.UnicodeScalarView(text.unicodeScalars.prefix(limit - 1))) + "…"
    }
}
