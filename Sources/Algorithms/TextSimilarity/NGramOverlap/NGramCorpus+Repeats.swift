internal import CoreAlgorithms

extension NGramCorpus {
    /// Returns the n-grams that several of the rows contain, each tallied as if its rows were divided evenly between
    /// two sides.
    ///
    /// Memory grows with the number of distinct n-grams that repeat, so a template costs no more than one text.
    ///
    /// - Parameter rows: Distinct texts, in ascending order.
    /// - Complexity: O(*n*) in the number of words.
    func repeatedNGrams(among rows: [Int32], length: Int) -> [SharedNGram] {
        func hashes(of row: Int32) -> [UInt64] { WordNGrams.hashes(words(of: Int(row)), length: length) }
        var filter = RepeatFilter(count: rows.reduce(1) { $0 + max(0, Int(wordCounts[Int($1)]) - length + 1) })
        for row in rows { filter.add(hashes(of: row)[...]) }

        var candidates = KeyNumbers()
        var owners: [(first: Int32, last: Int32, count: Int32)] = []
        for row in rows {
            for hash in hashes(of: row) where filter.mayRepeat(UInt32(truncatingIfNeeded: hash)) {
                let number = candidates.insert(hash)
                if number == owners.count {
                    owners.append((row, row, 1))
                } else if owners[number].last != row {
                    owners[number].last = row
                    owners[number].count += 1
                }
            }
        }
        return zip(candidates.keys, owners).compactMap { hash, owners in
            guard owners.count > 1 else { return nil }
            let count = Int(owners.count)
            return SharedNGram(
                first: NGramTally(hash: hash, texts: count - count / 2, first: Int(owners.first)),
                second: NGramTally(hash: hash, texts: count / 2, first: Int(owners.first)))
        }
    }
}
