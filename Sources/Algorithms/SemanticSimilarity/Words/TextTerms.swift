internal import CoreAlgorithms
internal import Glibc
internal import TextSimilarity

/// The terms of a text: its words or, in scripts without spaces, its pairs of adjacent letters.
struct TextTerms: Sendable {
    /// Only the start of a longer text is weighed, as by an embedding model.
    private static let maxCount = 512
    private static let blockLength = 1 << 12

    /// Many texts share one array, because a memory limit moves only large arrays to disk.
    let hashes: ArraySlice<UInt64>
    /// Equal for texts with the same words.
    let content: UInt64
    /// Two letters of a script without spaces count as one.
    let wordCount: Int

    /// - Parameter withPairs: Whether the terms are followed by their adjacent pairs.
    static func all(in texts: PackedTexts, withPairs: Bool = false, threads: Int) -> [TextTerms] {
        let blocks = (0..<texts.count).blocks(threads: threads, maxSize: blockLength)
        return parallelMap(blocks.count, threads: threads) { index in
            var hasher = WordHasher()
            var hashes = [UInt64]()
            let rows: [(Range<Int>, UInt64, Int)] = texts.withCells { cells in
                blocks[index].map { row in
                    hasher.read(cells[row])
                    let start = hashes.count
                    let words = hasher.words.prefix(maxCount)
                    let isUnspaced = 2 * hasher.letterWords > hasher.words.count
                    let terms = isUnspaced ? pairs(of: words) : words
                    let progress = Double(row + 1 - blocks[index].lowerBound) / Double(blocks[index].count)
                    hashes.append(
                        contentsOf: withPairs ? terms + pairs(of: terms) : terms,
                        progress: progress < 0.05 ? 0.5 : progress)
                    return (start..<hashes.count, hasher.contentHash, hasher.words.count - hasher.letterWords / 2)
                }
            }
            return rows.map { TextTerms(hashes: hashes[$0], content: $1, wordCount: $2) }
        }.flatMap { $0 }
    }

    /// The same texts without most of the terms that occur only once in all of them.
    static func possiblyShared(_ texts: [TextTerms]) -> [TextTerms] {
        var repeats = RepeatFilter(count: texts.reduce(0) { $0 + $1.hashes.count })
        for text in texts { repeats.add(text.hashes) }
        var ranges: [Range<Int>] = []
        let kept = [UInt64](unsafeUninitializedCapacity: texts.reduce(0) { $0 + $1.hashes.count }) {
            [repeats] kept, length in
            for text in texts {
                var end = length
                for hash in text.hashes {
                    kept[end] = hash
                    end &+= repeats.mayRepeat(UInt32(truncatingIfNeeded: hash)) ? 1 : 0
                }
                ranges.append(length..<end)
                length = end
            }
        }
        return zip(texts, ranges).map { TextTerms(hashes: kept[$1], content: $0.content, wordCount: $0.wordCount) }
    }

    private static func pairs(of hashes: ArraySlice<UInt64>) -> ArraySlice<UInt64> {
        hashes.withUnsafeBufferPointer { hashes in
            [UInt64].tabulating(max(0, hashes.count - 1)) { ByteHash.hash(word: hashes[$0], seed: hashes[$0 + 1]) }[...]
        }
    }
}

extension SparseVectors {
    /// TF-IDF with logarithmic counts and smoothed frequencies, as in scikit-learn.
    ///
    /// - Parameter rows: The texts to weigh. The others get empty vectors.
    init(weighing texts: [TextTerms], at rows: [Int32], threads: Int) {
        var numbers = KeyNumbers()
        var frequencies = [Int32]()
        var lastRows = [Int32]()
        var numbered = [Int32]()
        var ranges = [Range<Int>](repeating: 0..<0, count: texts.count)
        numbered.reserveCapacity(rows.reduce(0) { $0 + texts[Int($1)].hashes.count })
        for row in rows {
            let start = numbered.count
            numbers.prefetch(texts[Int(row)].hashes)
            for hash in texts[Int(row)].hashes {
                let term = Int32(numbers.insert(hash))
                if term == frequencies.count {
                    frequencies.append(0)
                    lastRows.append(-1)
                }
                frequencies[Int(term)] += lastRows[Int(term)] == row ? 0 : 1
                lastRows[Int(term)] = row
                numbered.append(term)
            }
            ranges[Int(row)] = start..<numbered.count
        }
        numbers = KeyNumbers()
        let rarities = frequencies.map { Self.rarity(ofTermIn: Int($0), of: rows.count) }
        // Each term's place among all occurrences, the rarest terms first. These spread evenly, and so sort quickly.
        let places = [UInt32](count: frequencies.count) { places in
            var before: UInt32 = 0
            for term in RadixSort.sortedIndices(frequencies.map { UInt64($0) }) {
                places[Int(term)] = before
                before &+= UInt32(frequencies[Int(term)])
            }
        }
        let blocks = texts.indices.blocks(threads: threads, maxSize: 1024)
        let empty = (entries: [Entry](), offsets: [0])
        let all = parallelReduce(blocks.count, threads: threads, into: empty) { [numbered, ranges] index in
            var entries = [Entry]()
            var lengths = [Int]()
            for range in ranges[blocks[index]] {
                var keys = numbered[range].map { UInt64(places[Int($0)]) << 32 | UInt64($0) }
                RadixSort.sort(&keys)
                let own = Self.entries(of: keys.lazy.map { Int32(truncatingIfNeeded: $0) }, rarities: rarities)
                entries += own
                lengths.append(own.count)
            }
            return (entries: entries, lengths: lengths)
        } combine: { [maxEntries = numbered.count] all, part, _ in
            all.entries.reserveCapacity(maxEntries)
            all.entries += part.entries
            for length in part.lengths { all.offsets.append(all.offsets[all.offsets.count - 1] + length) }
        }
        self.init(dimension: frequencies.count, entries: all.entries, offsets: all.offsets)
    }

    static func rarity(ofTermIn count: Int, of texts: Int) -> Float { 1 + logf(Float(1 + texts) / Float(1 + count)) }

    /// - Parameter terms: With equal ones next to each other.
    static func entries(of terms: some Collection<Int32>, rarities: [Float]) -> [Entry] {
        var entries: [Entry] = []
        entries.reserveCapacity(terms.count)
        for term in terms {
            if entries.last?.index != term { entries.append(Entry(index: term, weight: 0)) }
            entries[entries.count - 1].weight += 1
        }
        for index in entries.indices {
            entries[index].weight =
                (entries[index].weight == 1 ? 1 : 1 + logf(entries[index].weight)) * rarities[Int(entries[index].index)]
        }
        let length = entries.reduce(0) { $0 + $1.weight * $1.weight }.squareRoot()
        for index in entries.indices { entries[index].weight /= length }
        return entries
    }
}
