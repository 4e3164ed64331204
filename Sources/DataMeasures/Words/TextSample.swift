internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// A sample of texts from several tables, with words encoded as consecutive integers.
struct TextSample: Sendable {
    struct Text: Sendable {
        let table: Int
        let row: Int
        /// The hash of the normalised text.
        let hash: UInt64
        let words: ArraySlice<Int32>
    }

    /// The texts of each table in turn, in canonical order.
    private(set) var texts: [Text]
    /// For each table, the number of texts that the sample was drawn from.
    let available: [Int]
    /// Maps this sample's word codes to those of `counts`.
    private let codes: [Int32]
    private let counts: WordCounts

    var vocabulary: Int { codes.count }

    func word(_ code: Int32) -> String { counts.word(codes[Int(code)]) }

    /// The sample with the first text of each of its `clusters`.
    var independent: TextSample {
        var sample = self
        sample.texts = clusters.map { texts[$0[0]] }
        return sample
    }

    /// - Parameters:
    ///   - sampled: The sampled texts, each with the range of its words in `sequence`.
    ///   - counts: The vocabulary that `sequence` refers to.
    init(
        _ sampled: [(table: Int, row: Int32, hash: UInt64, words: Range<Int>)], of sequence: [Int32],
        _ counts: WordCounts, available: [Int]
    ) {
        var renumbered = [Int32](repeating: -1, count: counts.vocabulary)
        var codes: [Int32] = []
        let tokens = [Int32](count: sampled.reduce(0) { $0 + $1.words.count }) { tokens in
            var next = 0
            for text in sampled {
                for index in text.words {
                    let word = sequence[index]
                    if renumbered[Int(word)] < 0 {
                        renumbered[Int(word)] = Int32(codes.count)
                        codes.append(word)
                    }
                    tokens[next] = renumbered[Int(word)]
                    next += 1
                }
            }
        }
        var start = 0
        texts = sampled.map { text in
            defer { start += text.words.count }
            return Text(
                table: text.table, row: Int(text.row), hash: text.hash, words: tokens[start..<start + text.words.count])
        }
        self.codes = codes
        self.counts = counts
        self.available = available
    }
}

/// Distinguishes prose from names, titles and categories, to which language checks do not apply.
extension TextSample {
    /// The number of texts that suffices for `isProse`.
    static let sizeForProse = 1000
    /// The minimum mean length of prose. Names and titles are shorter.
    private static let minMeanWords = 6.0
    /// The minimum fraction of distinct texts in prose, which rules out long category names.
    private static let minDistinctShare = 0.1

    /// Whether the texts are long and varied enough to be sentences.
    var isProse: Bool {
        let words = texts.reduce(0) { $0 + $1.words.count }
        return Double(words) >= Self.minMeanWords * Double(texts.count)
            && Double(Set(texts.map(\.hash)).count) >= Self.minDistinctShare * Double(texts.count)
    }
}
