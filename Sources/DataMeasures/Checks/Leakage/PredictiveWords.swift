internal import Glibc
internal import TableIO
internal import TextSimilarity

/// Finds the words whose presence in a text best predicts its label.
enum PredictiveWords {
    struct Word: Sendable {
        let text: String
        /// For each row, 1 if the text contains the word and 0 otherwise.
        let presence: [Double]
    }

    private static let maxResults = 3
    /// The minimum document frequency of a candidate word. It is lowered for samples of fewer than 200 rows.
    private static let minTexts = 20
    private static let maxCandidates = 20_000

    /// Returns the words with the highest mutual information with the label.
    ///
    /// - Parameters:
    ///   - sample: The sample of texts to choose words from, or `nil` to draw a new one.
    ///   - labels: Each row's class, in `0..<classes`.
    static func of(_ column: Column, _ sample: TextSample?, labels: [Int], classes: Int) -> [Word] {
        let sample = sample ?? TextSampler { _ in OrderedTexts(column, threads: 1) }.sample([0], maxTexts: column.count)
        let best = best(sample, labels: labels, classes: classes)
        guard !best.isEmpty else { return [] }
        var presence = [[Double]](repeating: Array(repeating: 0, count: labels.count), count: best.count)
        for text in sample.texts {
            for (index, word) in best.enumerated() where text.words.contains(word) { presence[index][text.row] = 1 }
        }
        let words = best.map(sample.word)
        if sample.texts.count < sample.available[0] {
            let sampled = Set(sample.texts.map(\.row))
            markPresence(of: words, in: column, rows: (0..<column.count).filter { !sampled.contains($0) }, &presence)
        }
        return zip(words, presence).map { Word(text: Excerpt.of($0), presence: $1) }
    }

    private static func best(_ sample: TextSample, labels: [Int], classes: Int) -> [Int32] {
        let minCount = min(minTexts, max(5, labels.count / 10))
        let found = candidates(sample, minCount: minCount)
        guard !found.isEmpty else { return [] }
        var slots = [Int32](repeating: -1, count: sample.vocabulary)
        for (slot, word) in found.enumerated() { slots[Int(word)] = Int32(slot) }
        var joint = [Int](repeating: 0, count: found.count * classes)
        forEachWord(sample) { text, word in
            if slots[word] >= 0 { joint[Int(slots[word]) * classes + labels[text.row]] += 1 }
        }
        var totals = [Int](repeating: 0, count: classes)
        for text in sample.texts { totals[labels[text.row]] += 1 }
        let ranked = found.indices.map { slot in
            (word: found[slot], information: mutualInformation(joint[slot * classes..<(slot + 1) * classes], totals))
        }.sorted { a, b in
            if a.information != b.information { return a.information > b.information }
            return sample.word(a.word) < sample.word(b.word)
        }
        return ranked.prefix(maxResults).map(\.word)
    }

    /// Marks the rows whose texts have the words.
    private static func markPresence(of words: [String], in column: Column, rows: [Int], _ presence: inout [[Double]]) {
        let wanted = words.map { Array($0.utf8) }
        let breaker = WordBreaker()
        var normalised: [UInt8] = []
        column.asText().withCells { cells in
            for row in rows where !column.isNull(row) {
                normalised.removeAll(keepingCapacity: true)
                TextNormaliser.append(cells[row], to: &normalised)
                normalised.withUnsafeBytes { text in
                    breaker.forEachWord(in: text) { range in
                        for (index, word) in wanted.enumerated()
                        where range.count == word.count && text[range].elementsEqual(word) { presence[index][row] = 1 }
                    }
                }
            }
        }
    }

    /// Returns the most frequent of the words that occur in enough texts.
    private static func candidates(_ sample: TextSample, minCount: Int) -> [Int32] {
        var counts = [Int32](repeating: 0, count: sample.vocabulary)
        forEachWord(sample) { _, word in counts[word] += 1 }
        let common = (0..<Int32(counts.count)).filter { counts[Int($0)] >= minCount }
        guard common.count > maxCandidates else { return common }
        let floor = common.map { counts[Int($0)] }.sorted(by: >)[maxCandidates - 1]
        return common.filter { counts[Int($0)] >= floor }
    }

    /// Calls `body` once for each distinct word of each text.
    private static func forEachWord(_ sample: TextSample, _ body: (TextSample.Text, Int) -> Void) {
        var last = [Int32](repeating: -1, count: sample.vocabulary)
        for (number, text) in sample.texts.enumerated() {
            for word in text.words where last[Int(word)] != Int32(number) {
                last[Int(word)] = Int32(number)
                body(text, Int(word))
            }
        }
    }

    /// Returns the mutual information between the word's presence and the class, up to a constant factor.
    private static func mutualInformation(_ classCounts: ArraySlice<Int>, _ totals: [Int]) -> Double {
        let (all, wordTotal) = (Double(totals.reduce(0, +)), Double(classCounts.reduce(0, +)))
        func term(_ both: Int, _ word: Double, _ label: Int) -> Double {
            both == 0 ? 0 : Double(both) * log(Double(both) * all / (word * Double(label)))
        }
        return zip(classCounts, totals).reduce(0) { sum, counts in
            sum + term(counts.0, wordTotal, counts.1) + term(counts.1 - counts.0, all - wordTotal, counts.1)
        }
    }
}
