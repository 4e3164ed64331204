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
            words += [UInt64](unsafeUninitializedCapacity: text.count) { buffer, length in
                let hashes = buffer
                var count = 0
                breaker.forEachWord(in: text) { word in
                    hashes[count] = hash(word, in: text)
                    count &+= 1
                }
                length = count
            }
        }
    }

    /// The hash of each word, by code.
    static func hashes(of words: WordCounts) -> [UInt64] {
        var bytes: [UInt8] = []
        return (0..<Int32(words.vocabulary)).map { code in
            bytes.removeAll(keepingCapacity: true)
            words.appendWord(code, to: &bytes)
            return bytes.withUnsafeBytes { hash($0.indices, in: $0) }
        }
    }

    @inline(__always)
    private static func hash(_ word: Range<Int>, in text: UnsafeRawBufferPointer) -> UInt64 {
        guard word.count <= 16 else { return ByteHash.hash(.init(rebasing: text[word]), seed: 0) }
        let rest = Range(uncheckedBounds: (min(word.lowerBound &+ 8, word.upperBound), word.upperBound))
        return ByteHash.hash(word: ByteChunk(text, in: word).bits, seed: ByteChunk(text, in: rest).bits)
    }
}

/// Counts phrase matches in texts, reusing its buffers between calls.
struct PhraseSearch: ~Copyable {
    /// One of the searched columns, whose words have been found already.
    struct KnownWords: Sendable {
        let index: Int
        let words: ColumnWords
        let hashes: [UInt64]

        init?(_ words: ColumnWords?, among columns: [Column]) {
            guard let words, let index = columns.firstIndex(where: { $0.name == words.column }) else { return nil }
            self.index = index
            self.words = words
            hashes = PhraseMatcher.hashes(of: words.counts)
        }
    }

    private let matcher: PhraseMatcher
    private let known: KnownWords?
    private let breaker = WordBreaker()
    private var words: [UInt64] = []
    /// The number of matches per category in the most recent text.
    private(set) var counts: [Int]

    init(_ matcher: PhraseMatcher, known: KnownWords?) {
        self.known = known
        self.matcher = matcher
        counts = Array(repeating: 0, count: matcher.categories)
    }

    /// Returns the total number of matches and updates `counts`.
    mutating func count(inRow row: Int, of columns: [CellBytes]) -> Int {
        words.removeAll(keepingCapacity: true)
        for index in columns.indices {
            if index == known?.index {
                let codes = known!.words[row]
                let hashes = known!.hashes
                words += [UInt64].tabulating(codes.count) { hashes[Int(codes[codes.startIndex &+ $0])] }
            } else {
                PhraseMatcher.append(columns[index][row], breaker, to: &words)
            }
        }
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
