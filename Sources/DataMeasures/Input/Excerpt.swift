/// Truncates cells for display in reports.
enum Excerpt {
    static let limit = 160
    /// How much text is scanned for personal data. Masking shortens text, so this exceeds `limit`.
    private static let scanLimit = 16 * limit

    /// Masks personal data and truncates the result.
    static func of(_ text: String) -> String {
        prefix(of: PersonalDataKind.masking(String(text.unicodeScalars.prefix(scanLimit))))
    }

    /// A shorter excerpt in quotation marks, for use in a sentence.
    static func quoted(_ bytes: [UInt8]) -> String {
        let text = TerminalText.plain(of(String(decoding: bytes, as: UTF8.self)).replacing("\n", with: "\\n"))
        return "\"\(text.count > 60 ? text.prefix(59) + "…" : text)\""
    }

    static func prefix(of text: String) -> String {
        text.unicodeScalars.count <= limit
            ? text : String(String.UnicodeScalarView(text.unicodeScalars.prefix(limit - 1))) + "…"
    }
}
