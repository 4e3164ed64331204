internal import TableIO

/// Includes the full-width forms, which spreadsheets accept in East Asian locales.
private let formulaPrefixes = Set("=+-@＝＋－＠".unicodeScalars)

extension String {
    /// Whether a spreadsheet would evaluate this text as a formula.
    var looksLikeFormula: Bool {
        guard let first = unicodeScalars.first(where: { !$0.properties.isWhitespace }) else { return false }
        return formulaPrefixes.contains(first) && !isNegativeNumber
    }

    /// A minus sign and digits, with at most one decimal point or comma.
    private var isNegativeNumber: Bool {
        let parts = utf8.dropFirst().split(omittingEmptySubsequences: false) { ".,".utf8.contains($0) }
        return hasPrefix("-") && parts.count <= 2
            && parts.allSatisfy { !$0.isEmpty && $0.allSatisfy("0123456789".utf8.contains) }
    }
}

extension [UInt8] {
    /// Appends a CSV field that a spreadsheet shows as text: an apostrophe precedes what looks like a formula.
    package mutating func appendSpreadsheetCell(_ text: String) {
        var text = text.looksLikeFormula ? "'" + text : text
        text.withUTF8 { appendCSVField(UnsafeRawBufferPointer($0)) }
    }
}
