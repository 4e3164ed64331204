internal import CoreAlgorithms

/// A corpus prepared for n-gram overlap searches.
package struct NGramCorpus: Sendable {
    private let texts: PackedTexts
    /// The number of words in each row, or -1 if the text is missing.
    package let wordCounts: [Int32]
    /// A hash of the words of each row.
    package let contentHashes: [UInt64]

    package init(_ texts: PackedTexts, threads: Int) {
        self.texts = texts
        let batches = Self.inBatches(texts.count, threads: threads) { rows -> [(count: Int32, content: UInt64)] in
            var hasher = WordHasher()
            return texts.withCells { cells in
                rows.map { row in
                    guard texts.isValid(row) else { return (-1, 0) }
                    hasher.read(cells[row])
                    return (Int32(hasher.words.count), hasher.contentHash)
                }
            }
        }
        wordCounts = batches.flatMap { $0.map(\.count) }
        contentHashes = batches.flatMap { $0.map(\.content) }
    }

    package var words: Int { wordCounts.reduce(0) { $0 + max(0, Int($1)) } }

    /// The total number of n-grams of the given length.
    func nGramCount(_ length: Int) -> Int { wordCounts.reduce(0) { $0 + max(0, Int($1) - length + 1) } }

    package func words(of row: Int) -> [UInt64] {
        var hasher = WordHasher()
        texts.withCells { hasher.read($0[scattered: row]) }
        return hasher.words
    }

    /// Whether most words of a row are single letters, as in Chinese or Thai.
    func isUnspaced(_ row: Int) -> Bool {
        var hasher = WordHasher()
        texts.withCells { hasher.read($0[row]) }
        return hasher.letterWords * 2 > hasher.words.count
    }

    /// Folds the n-gram hashes of each long enough text into a result, in parallel batches.
    ///
    /// - Parameter rows: The rows to read in ascending order, or nil for all.
    /// - Returns: One result per batch, in row order.
    func reduceNGrams<Result: Sendable>(
        _ rows: [Int32]?, length: Int, threads: Int, into initialResult: Result,
        _ body: @Sendable (inout Result, Int32, [UInt64]) -> Void
    ) -> [Result] {
        Self.inBatches(rows?.count ?? wordCounts.count, threads: threads) { indices in
            var result = initialResult
            var nGrams = WordNGrams(length: length)
            texts.withCells { cells in
                for index in indices {
                    let row = rows?[index] ?? Int32(index)
                    guard wordCounts[Int(row)] >= length else { continue }
                    nGrams.read(rows == nil ? cells[Int(row)] : cells[scattered: Int(row)])
                    body(&result, row, nGrams.hashes)
                }
            }
            return result
        }
    }

    private static func inBatches<Result: Sendable>(
        _ count: Int, threads: Int, _ body: @Sendable (Range<Int>) -> Result
    ) -> [Result] {
        let parts = threads * 8
        let length = (count + parts - 1) / parts
        return parallelMap(parts, threads: threads) { part in
            body(min(part * length, count)..<min((part + 1) * length, count))
        }
    }
}
