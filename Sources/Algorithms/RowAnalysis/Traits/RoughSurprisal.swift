internal import CoreAlgorithms
internal import Glibc
package import TextSimilarity

/// Estimates how surprising a text is from hashed counts of words and word pairs in a sample.
///
/// It is far faster than a smoothed language model, and good enough to choose the texts that such a model should score.
package struct RoughSurprisal: Sendable {
    /// The least count of a word, which stands for words that the sample lacks.
    private static let unknownCount: Float = 0.3

    /// Each count is reduced by one, so that a text of the sample does not vouch for itself.
    private let logWordCounts: [Float]
    private let logTotal: Float
    private let pairCounts: [UInt8]
    private let logOfPairCount = (0...255).map { logf(Float(max(1, $0 - 1))) }

    package init(sample texts: PackedTexts) {
        var hasher = WordHasher()
        let total = texts.withCells { cells in (0..<texts.count).reduce(1) { $0 + cells[$1].count / 4 } }
        let size = 2 << (Int.bitWidth - total.leadingZeroBitCount)
        var (words, pairs) = ([Float](repeating: 0, count: size / 2), [UInt8](repeating: 0, count: size))
        texts.withCells { cells in
            for row in 0..<texts.count {
                hasher.read(cells[row])
                var last: UInt64 = 0
                for word in hasher.words {
                    words[Self.slot(word, among: words.count)] += 1
                    let pair = Self.slot(ByteHash.hash(word: word, seed: last), among: pairs.count)
                    if pairs[pair] < .max { pairs[pair] += 1 }
                    last = word
                }
            }
        }
        logTotal = logf(words.reduce(1, +))
        logWordCounts = words.map { [unknown = logf(Self.unknownCount)] in $0 > 1 ? logf($0 - 1) : unknown }
        pairCounts = pairs
    }

    /// The mean surprisal of each text's words, and their number. A text without words has an infinite one.
    package func estimates(of texts: PackedTexts, threads: Int) -> [(surprisal: Float, wordCount: Int32)] {
        let blocks = (0..<texts.count).blocks(threads: threads, maxSize: 1 << 14)
        return parallelMap(blocks.count, threads: threads) { index in
            var hasher = WordHasher()
            return texts.withCells { cells in
                blocks[index].map { row in
                    hasher.read(cells[row])
                    return (meanSurprisal(of: hasher.words), Int32(clamping: hasher.words.count))
                }
            }
        }.flatMap { $0 }
    }

    private func meanSurprisal(of words: [UInt64]) -> Float {
        var (sum, last, logOfLast): (Float, UInt64, Float) = (0, 0, logTotal)
        for word in words {
            let logOfWord = logWordCounts[Self.slot(word, among: logWordCounts.count)]
            let pairs = pairCounts[Self.slot(ByteHash.hash(word: word, seed: last), among: pairCounts.count)]
            let alone = logTotal - logOfWord
            sum += pairs > 1 ? min(alone, max(0, logOfLast - logOfPairCount[Int(pairs)])) : alone
            (last, logOfLast) = (word, logOfWord)
        }
        return words.isEmpty ? .infinity : sum / Float(words.count)
    }

    /// - Parameter count: A power of two.
    private static func slot(_ hash: UInt64, among count: Int) -> Int { Int(truncatingIfNeeded: hash) & (count - 1) }
}
