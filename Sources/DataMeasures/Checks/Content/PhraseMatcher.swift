internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// An index of categorised words and phrases, for matching them all in one pass over a text.
struct PhraseMatcher: Sendable {
    typealias Phrase = (category: Int, words: [UInt64])

    /// Phrases by the hash of their first word.
    private var phrases: [UInt64: [Phrase]] = [:]
    /// A filter on the low bits of a word's hash, which saves the dictionary lookup for almost all words.
    private var mayStart = [Bool](repeating: false, count: 1 << 15)
    let categories: Int

    init(_ lists: [[String]]) {
        categories = lists.count
        let breaker = WordBreaker()
        for (category, list) in lists.enumerated() {
            for phrase in list {
                var words: [UInt64] = []
                Array(phrase.utf8).withUnsafeBytes { Self.append($0, breaker, to: &words) }
                guard let first = words.first else { continue }
                phrases[first, default: []].append((category, words))
                mayStart[Int(truncatingIfNeeded: first) & (mayStart.count - 1)] = true
            }
        }
    }

    @inline(__always)
    func starting(with word: UInt64) -> [Phrase]? {
        guard mayStart[Int(truncatingIfNeeded: word) & (mayStart.count - 1)] else { return nil }
        return phrases[word]
    }

    /// Appends the hashes of a text's normalised words.
    static func append(
        _ text: UnsafeRawBufferPointer, _ breaker: borrowing WordBreaker, to words: inout [UInt64]
    ) {
        TextNormaliser.withNormalised(text) { text in
            breaker.forEachWord(in: text) { words.append(ByteHash.hash(.init(rebasing: text[$0]), seed: 0)) }
        }
    }
}

/// Counts phrase matches in texts, reusing its buffers between calls.
struct PhraseSearch: ~Copyable {
    private let matcher: PhraseMatcher
    private let breaker = WordBreaker()
    private var words: [UInt64] = []
    /// The number of matches per category in the most recent text.
    private(set) var counts: [Int]

    init(_ matcher: PhraseMatcher) {
        self.matcher = matcher
        counts = Array(repeating: 0, count: matcher.categories)
    }

    /// Returns the total number of matches and updates `counts`.
    mutating func count(inRow row: Int, of columns: [CellBytes]) -> Int {
        words.removeAll(keepingCapacity: true)
        for cells in columns { PhraseMatcher.append(cells[row], breaker, to: &words) }
        for category in counts.indices { counts[category] = 0 }
        var total = 0
        for (index, word) in words.enumerated() {
            guard let candidates = matcher.starting(with: word) else { continue }
            for phrase in candidates where words[index...].starts(with: phrase.words) {
                counts[phrase.category] += 1
                total += 1
            }
        }
        return total
    }
}
