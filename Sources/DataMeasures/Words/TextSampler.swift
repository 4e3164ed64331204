internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// Draws tokenised samples from several tables. Each text is tokenised once, however many samples include it.
final class TextSampler {
    /// Hands over the words of a whole table, if they have been found already.
    var takeKnownWords: (_ table: Int) -> ColumnWords? = { _ in nil }

    private let loadTexts: (Int) -> OrderedTexts
    private var tables: [Int: OrderedTexts] = [:]
    /// For each table, the prefix of its canonical order that has been tokenised, as ranges in the sequence of all words.
    private var tokenised: [Int: [Range<Int>]] = [:]
    private var counts = WordCounts()
    private let breaker = WordBreaker()

    /// - Parameter loadTexts: Loads the texts of a table by index. Called at most once per table.
    init(_ loadTexts: @escaping (Int) -> OrderedTexts) { self.loadTexts = loadTexts }

    convenience init(of input: Dataset, threads: Int) {
        self.init { OrderedTexts(input[table: $0].table[input.roles.text!.column]!, threads: threads) }
    }

    /// Takes the first texts of each table in canonical order, a shuffle that depends only on their content.
    ///
    /// - Parameters:
    ///   - tableIndices: The tables to sample.
    ///   - maxTexts: The maximum number of texts per table.
    ///   - maxBytes: Sampling of a table stops once its normalised texts reach this size.
    ///   - distinct: Whether to skip duplicates within a table.
    func sample(
        _ tableIndices: [Int], maxTexts: Int, maxBytes: Int = 1 << 28, distinct: Bool = false
    ) -> TextSample {
        var taken: [(table: Int, row: Int32, hash: UInt64, words: Range<Int>)] = []
        let texts = tableIndices.map(texts)
        for (table, tableIndex) in tableIndices.enumerated() {
            var remainingBytes = maxBytes
            let own = texts[table]
            let positions = own.sampleIndices(maxTexts, distinct: distinct).prefix { position in
                defer { remainingBytes -= Int(own.sizes[Int(own.order[position])]) }
                return remainingBytes > 0
            }
            let words = tokenise(tableIndex, count: (positions.last ?? -1) + 1)
            taken += positions.map { (table, own.order[$0], own.hashes[Int(own.order[$0])], words[$0]) }
        }
        return TextSample(
            taken, of: counts.sequence, counts, available: texts.map { $0.count(distinct: distinct) })
    }

    private func texts(_ tableIndex: Int) -> OrderedTexts {
        if let cached = tables[tableIndex] { return cached }
        let loaded = loadTexts(tableIndex)
        tables[tableIndex] = loaded
        return loaded
    }

    /// Returns the words of at least the first `count` texts in the canonical order.
    private func tokenise(_ tableIndex: Int, count: Int) -> [Range<Int>] {
        var ranges = tokenised.removeValue(forKey: tableIndex) ?? []
        let texts = texts(tableIndex)
        let known = count > TextSample.sizeForProse ? takeKnownWords(tableIndex) : nil
        counts.reserve(
            forBytes: texts.order[..<count].dropFirst(ranges.count).reduce(0) { $0 + Int(texts.sizes[Int($1)]) })
        var translation = [Int32](repeating: -1, count: known?.counts.vocabulary ?? 0)
        texts.text.withCells { cells in
            for row in texts.order[..<count].dropFirst(ranges.count) {
                let start = counts.sequence.count
                if let known {
                    counts.append(known[Int(row)], of: known.counts, translation: &translation)
                } else {
                    _ = TextNormaliser.withNormalised(cells[scattered: Int(row)]) { counts.add($0, breaker: breaker) }
                }
                ranges.append(start..<counts.sequence.count - 1)
            }
        }
        tokenised[tableIndex] = ranges
        return ranges
    }
}
