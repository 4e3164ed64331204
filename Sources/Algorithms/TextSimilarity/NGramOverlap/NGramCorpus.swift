internal import CoreAlgorithms

/// A corpus prepared for n-gram overlap searches.
package struct NGramCorpus: Sendable {
    private let texts: PackedTexts
    /// The number of words in each row, or -1 if the text is missing.
    package let wordCounts: [Int32]

    package init(_ texts: PackedTexts, threads: Int) {
        self.texts = texts
        wordCounts = Self.inBatches(texts.count, threads: threads) { rows in
            texts.withCells { cells in rows.map { texts.isValid($0) ? Int32(WordHasher.countWords(in: cells[$0])) : -1 }
            }
        }.flatMap { $0 }
    }

    /// A hash of the words of each row.
    ///
    /// - Parameter rows: The only rows to read, in ascending order. The others get 0, like those without a text.
    package func contentHashes(of rows: [Int32]? = nil, threads: Int) -> [UInt64] {
        let rows = (rows?.map { Int($0) } ?? Array(wordCounts.indices)).filter(texts.isValid)
        let batches = Self.inBatches(rows.count, threads: threads) { indices in
            var hasher = WordHasher()
            return texts.withCells { cells in
                rows[indices].map { row in
                    hasher.read(cells[row])
                    return hasher.contentHash
                }
            }
        }
        var hashes = [UInt64](repeating: 0, count: texts.count)
        for (row, hash) in zip(rows, batches.joined()) { hashes[row] = hash }
        return hashes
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
