/// Lists names within a sentence.
enum NameList {
    /// Returns `a, b and c`, or the first few names and the number of the others.
    static func text(_ names: [String], limit: Int = 3) -> String {
        let shown = names.prefix(limit) + (names.count > limit ? ["\(names.count - limit) more"] : [])
        guard shown.count > 1 else { return shown.joined() }
        return shown.dropLast().joined(separator: ", ") + " and " + shown.last!
    }
}
