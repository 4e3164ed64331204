internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// Counts words, bigrams and trigrams.
struct WordCounts: Sendable {
    private var table = WordTable()
    /// The word codes of all texts, with -1 after each text. Each merge adds separate arrays.
    private(set) var sequences: [[Int32]] = [[]]
    private(set) var total = 0

    var vocabulary: Int { table.count }
    /// The number of words that occur only once.
    var hapaxes: Int { table.counts.count { $0 == 1 } }

    /// The word codes of the texts passed to `add`, with -1 after each text.
    var sequence: [Int32] { sequences[0] }

    func word(_ code: Int32) -> String { table.word(code) }

    func appendWord(_ code: Int32, to bytes: inout [UInt8]) { table.appendWord(code, to: &bytes) }

    /// Appends a text that `other` has encoded already. Each word is counted only when it is first translated.
    ///
    /// - Parameter translation: The code here for each of `other`, or -1 until it is needed.
    mutating func append(_ words: ArraySlice<Int32>, of other: WordCounts, translation: inout [Int32]) {
        var bytes: [UInt8] = []
        for word in words where translation[Int(word)] < 0 {
            bytes.removeAll(keepingCapacity: true)
            other.appendWord(word, to: &bytes)
            translation[Int(word)] = bytes.withUnsafeBytes { table.add($0.indices, of: $0) }
        }
        sequences[0] += [Int32].tabulating(words.count + 1) {
            $0 < words.count ? translation[Int(words[words.startIndex + $0])] : -1
        }
    }

    /// Counts the words of one text, ignoring ASCII case, and returns their number. N-grams never span texts.
    mutating func add(_ text: UnsafeRawBufferPointer, breaker: borrowing WordBreaker) -> Int {
        // Every word has a byte. Appending each code would test the array's capacity and uniqueness each time.
        let codes = UnsafeMutableBufferPointer<Int32>.allocate(capacity: text.count + 1)
        defer { codes.deallocate() }
        var count = 0
        breaker.forEachWord(in: text) { word in
            codes[count] = table.add(word, of: text)
            count &+= 1
        }
        codes[count] = -1
        sequences[0] += UnsafeBufferPointer(rebasing: codes[...count])
        total += count
        return count
    }

    /// Makes room for the words of this much text. Pages that stay unused take no memory.
    mutating func reserve(forBytes count: Int) { sequences[0].reserveCapacity(sequences[0].count + count / 4) }

    /// Adds the counts of other texts.
    mutating func merge(_ other: consuming WordCounts) {
        total += other.total
        let codes = table.merge(other.table)
        var renumbered = other.sequences
        other.sequences = []
        for part in renumbered.indices {
            renumbered[part].withUnsafeMutableBufferPointer { words in
                for index in words.indices where words[index] >= 0 { words[index] = codes[Int(words[index])] }
            }
        }
        sequences += renumbered
    }

    /// The most frequent n-grams of one to three words. Ties are broken alphabetically.
    func top(_ length: Int, limit: Int) -> [(text: String, count: Int)] {
        guard length == 1 else {
            return FrequentNGrams(sequences, table, length: length).top(limit).map { words, count in
                (words.map(word).joined(separator: " "), count)
            }
        }
        var list = MostFrequentValues(limit: limit)
        for (code, count) in table.counts.enumerated() { list.offer(Int32(code), count: Int(count), word) }
        return list.entries.map { ($0.text, $0.count) }
    }
}

/// Counts that other tasks can read. An n-gram is spelled out as its words, joined by `separator`.
extension WordCounts {
    /// It never occurs in a word, and sorts before every byte that does.
    static let separator: UInt8 = 0

    /// The count of every word.
    var spelledWords: StringCounts {
        spelled(table.counts.enumerated().lazy.map { ([Int32($0.offset)], Int($0.element)) })
    }

    /// The counts of the most frequent bigrams or trigrams, with a cutoff for all others.
    func spelledNGrams(_ length: Int, limit: Int) -> StringCounts {
        let top = FrequentNGrams(sequences, table, length: length).top(limit)
        var counts = spelled(top)
        counts.cutoff = top.count == limit ? top[limit - 1].count : 0
        return counts
    }

    /// The counts of all bigrams or trigrams that consist only of `words`, or of any words if that is nil.
    func spelledNGrams(_ length: Int, ofWords words: Set<[UInt8]>?) -> StringCounts {
        let isChosen = (0..<Int32(vocabulary)).map { code in
            guard let words else { return true }
            var word: [UInt8] = []
            table.appendWord(code, to: &word)
            return words.contains(word)
        }
        let counts = FrequentNGrams(sequences, table, length: length).all(ofWords: isChosen)
        return spelled(counts.entries.lazy.map { ($0.nGram.words, Int($0.count)) })
    }

    private func spelled(_ entries: some Sequence<(words: [Int32], count: Int)>) -> StringCounts {
        var counts = StringCounts()
        var bytes: [UInt8] = []
        for entry in entries {
            bytes.removeAll(keepingCapacity: true)
            for word in entry.words {
                if !bytes.isEmpty { bytes.append(Self.separator) }
                table.appendWord(word, to: &bytes)
            }
            counts.append(bytes, count: entry.count)
        }
        return counts
    }
}
