/// A few words to look for in every cell of a column. Most cells are ruled out by their first byte and length.
struct WordSet: Sendable {
    private static let caseBit: UInt8 = 0x20

    private let words: Set<String>
    /// For each first byte, a bit for each length that a word with it has.
    private let lengthsByInitial: [UInt64]
    private let ignoresCase: Bool

    /// - Parameter words: In lower case if case is ignored.
    init(_ words: Set<String>, ignoresCase: Bool) {
        self.words = words
        self.ignoresCase = ignoresCase
        lengthsByInitial = words.reduce(into: Array(repeating: 0, count: 256)) { lengths, word in
            if let first = word.utf8.first { lengths[Int(first | Self.caseBit)] |= 1 << word.utf8.count }
        }
    }

    func contains(_ cell: UnsafeRawBufferPointer) -> Bool {
        if let first = cell.first, lengthsByInitial[Int(first | Self.caseBit)] >> cell.count & 1 == 0 { return false }
        let text = String(decoding: cell, as: UTF8.self)
        return words.contains(ignoresCase ? text.lowercased() : text)
    }
}
