/// A few words to look for in every cell of a column. Most cells are ruled out by their first byte, without a string.
struct WordSet: Sendable {
    private static let caseBit: UInt8 = 0x20

    private let words: Set<String>
    private let initials: [UInt8]
    private let ignoresCase: Bool

    /// - Parameter words: In lower case if case is ignored.
    init(_ words: Set<String>, ignoresCase: Bool) {
        (self.words, self.ignoresCase) = (words, ignoresCase)
        initials = Array(Set(words.compactMap(\.utf8.first).map { $0 | Self.caseBit }))
    }

    func contains(_ cell: UnsafeRawBufferPointer) -> Bool {
        if let first = cell.first, !initials.contains(first | Self.caseBit) { return false }
        let text = String(decoding: cell, as: UTF8.self)
        return words.contains(ignoresCase ? text.lowercased() : text)
    }
}
