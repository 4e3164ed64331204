internal import TableIO

/// Includes the full-width forms, which spreadsheets accept in East Asian locales.
private let formulaPrefixes = Set("=+-@＝＋－＠".unicodeScalars)

extension String {
    /// Whether a spreadsheet would evaluate this text as a formula.
    var looksLikeFormula: Bool {
        guard let first = unicodeScalars.first(where: { !$0.properties.isWhitespace }) else { return false }
        return formulaPrefixes.contains(first) && (first != "-" || Int(self) == nil)
    }
}

extension [UInt8] {
    /// Appends a CSV field that a spreadsheet shows as text: an apostrophe precedes what looks like a formula.
    package mutating func appendSpreadsheetCell(_ text: String) {
        var text = text.looksLikeFormula ? "'" + text : text
        text.withUTF8 { appendCSVField(UnsafeRawBufferPointer($0)) }
    }
}
