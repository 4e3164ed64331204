package import TextSimilarity

extension SparseVectors {
    /// TF-IDF of the words and pairs of adjacent words that occur in two texts or more.
    package init(wordsAndPairsOf texts: PackedTexts, threads: Int) {
        func weighed() -> SparseVectors {
            // Most pairs occur only once, and numbering them would take most of the time.
            let terms = TextTerms.possiblyShared(TextTerms.all(in: texts, withPairs: true, threads: threads))
            return SparseVectors(weighing: terms, at: Array(0..<Int32(terms.count)), threads: threads)
        }
        self = weighed().sharedDimensions()
    }

    /// The vectors without the dimensions that only one has, scaled to length 1 again.
    private func sharedDimensions() -> SparseVectors {
        var frequencies = [Int32](repeating: 0, count: dimension)
        for entry in entries { frequencies[Int(entry.index)] += 1 }
        let shared = frequencies.indices.filter { frequencies[$0] > 1 }
        var numbers = [Int32](repeating: -1, count: dimension)
        for (number, index) in shared.enumerated() { numbers[index] = Int32(number) }
        var (kept, ends) = ([Entry](), [0])
        kept.reserveCapacity(shared.reduce(0) { $0 + Int(frequencies[$1]) })
        for vector in 0..<Int32(offsets.count - 1) {
            // The rarest dimensions come first.
            let own = entries[range(of: vector)].drop { numbers[Int($0.index)] < 0 }
            let length = own.reduce(0) { $0 + $1.weight * $1.weight }.squareRoot()
            for entry in own { kept.append(Entry(index: numbers[Int(entry.index)], weight: entry.weight / length)) }
            ends.append(kept.count)
        }
        return SparseVectors(dimension: shared.count, entries: kept, offsets: ends)
    }
}
