internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO
internal import TextSimilarity

extension Screening.Hashes {
    /// Shorter phrases would need fewer hashes, but more texts would share one by chance.
    private static let phraseWords = 8

    /// Hashes of which two texts share at least one if they share a passage of `length` words.
    ///
    /// A passage is represented by its phrase with the lowest hash, which neighbouring passages mostly have in common.
    init(passagesOf split: Dataset.Split, column name: String, length: Int) {
        self.init()
        let column = split.table[name]!
        var hasher = WordHasher()
        var phrases: [UInt64] = []
        column.asText().withCells { cells in
            for row in 0..<column.count where !column.isNull(row) {
                hasher.read(cells[row])
                guard hasher.words.count >= length else { continue }
                Self.hashPhrases(of: hasher.words, into: &phrases)
                addMinima(of: phrases, window: length - Self.phraseWords + 1, ordinal: split.ordinal(row))
            }
        }
    }

    private static func hashPhrases(of words: [UInt64], into hashes: inout [UInt64]) {
        hashes.removeAll(keepingCapacity: true)
        words.withUnsafeBufferPointer { words in
            for start in 0...words.count - phraseWords {
                let phrase = UnsafeBufferPointer(rebasing: words[start..<start + phraseWords])
                hashes.append(ByteHash.hash(UnsafeRawBufferPointer(phrase), seed: 0))
            }
        }
    }

    private mutating func addMinima(of hashes: [UInt64], window: Int, ordinal: Int) {
        var last: UInt64?
        for start in 0...hashes.count - window {
            var lowest = UInt64.max
            for index in start..<start + window { lowest = min(lowest, hashes[index]) }
            if lowest != last { add(lowest, ordinal: ordinal) }
            last = lowest
        }
    }
}
