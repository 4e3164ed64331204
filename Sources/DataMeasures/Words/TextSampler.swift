internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// Draws tokenised samples from several tables. Each text is tokenised once, however many samples include it.
final class TextSampler {
    private struct Entry {
        /// The text's range in the sequence of all words.
        let words: Range<Int>
        /// The size of the normalised text.
        let bytes: Int
    }

    private let loadTexts: (Int) -> OrderedTexts
    private var tables: [Int: OrderedTexts] = [:]
    /// For each table, the prefix of its canonical order that has been tokenised.
    private var tokenised: [Int: [Entry]] = [:]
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
            for position in texts[table].sampleIndices(maxTexts, distinct: distinct) {
                guard remainingBytes > 0 else { break }
                let entry = entry(tableIndex, position)
                remainingBytes -= entry.bytes
                let row = texts[table].order[position]
                taken.append((table, row, texts[table].hashes[Int(row)], entry.words))
            }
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

    /// Returns the text at a position in the canonical order, after tokenising all texts up to it.
    private func entry(_ tableIndex: Int, _ position: Int) -> Entry {
        if let cached = tokenised[tableIndex], position < cached.count { return cached[position] }
        let texts = texts(tableIndex)
        texts.text.withCells { cells in
            for next in (tokenised[tableIndex]?.count ?? 0)...position {
                let start = counts.sequence.count
                let entry = TextNormaliser.withNormalised(cells[scattered: Int(texts.order[next])]) { text in
                    Entry(words: start..<start + counts.add(text, breaker: breaker), bytes: text.count)
                }
                tokenised[tableIndex, default: []].append(entry)
            }
        }
        return tokenised[tableIndex]![position]
    }
}
