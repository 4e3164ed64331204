/// Common markers for missing values in numeric and date columns.
package enum MissingMarkers {
    private static let words = WordSet(
        [
            "", "-", "--", "---", "–", "—", ":", ".", "..", "...", "?", "??", "*", "\\n", "na", "n/a", "n.a", "n.a.",
            "<na>", "nan", "-nan", "nat", "none", "null", "nil", "missing", "unknown", "not available", "#n/a",
            "#div/0!", "#value!", "#ref!", "#num!", "#name?",
        ], ignoresCase: true)
    private static let maxLength = 13

    package static func contains(_ text: String) -> Bool {
        var text = text
        return text.withUTF8 { contains(UnsafeRawBufferPointer($0)) }
    }

    package static func contains(_ cell: UnsafeRawBufferPointer) -> Bool {
        guard cell.count <= maxLength else { return false }
        if cell.isEmpty { return true }
        // Fast path: nearly all real values start with a digit, possibly after a sign.
        guard !cell[0].isASCIIDigit, cell.count == 1 || cell[0] >= 0x30 || !cell[1].isASCIIDigit else { return false }
        // No marker has a digit in its last place.
        guard !cell[cell.count - 1].isASCIIDigit else { return false }
        guard let first = cell.firstIndex(where: { $0 != 0x20 }), let last = cell.lastIndex(where: { $0 != 0x20 })
        else { return true }
        return words.contains(UnsafeRawBufferPointer(rebasing: cell[first...last]))
    }
}
