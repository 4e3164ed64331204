internal import CoreAlgorithms
internal import TextSimilarity

/// The terms of a text: its words or, in scripts without spaces, its pairs of adjacent letters.
struct TextTerms: Sendable {
    /// Only the start of a longer text is weighed, as by an embedding model.
    static let maxCount = 512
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
                    hashes.append(contentsOf: terms, progress: progress < 0.05 ? 0.5 : progress)
                    for index in terms.indices.dropLast() where withPairs {
                        hashes.append(ByteHash.hash(word: terms[index], seed: terms[index + 1]))
                    }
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
