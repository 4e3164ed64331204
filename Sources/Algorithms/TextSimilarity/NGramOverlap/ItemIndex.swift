internal import CoreAlgorithms

/// Finds the items of a benchmark inside other texts, by the runs of five words that they share.
///
/// Runs that many items have, such as "which of the following is", say nothing about one of them and are left out.
package struct ItemIndex: Sendable {
    /// A run of words in an item. Items are identified by a hash of their words.
    package struct Posting: BitwiseCopyable, Sendable {
        let hash: UInt64
        let item: UInt64
    }

    /// The item that a row has most of.
    package struct Match: Sendable {
        package let row: Int
        package let item: UInt64
        /// The fraction of the item's runs that the row has.
        package let share: Double
        /// Whether the row holds the item, instead of only a passage of it.
        package let isWhole: Bool
    }

    package static let runLength = 5
    /// A row holds an item if it has this share of its runs, which allows for a changed word in twenty.
    package static let wholeShare = 0.6
    /// Items with fewer runs must be found completely.
    private static let minRunsForEdits = 8
    /// As many runs as a passage of 13 words has, the length that GPT-3's contamination study looks for.
    private static let minPassageRuns = 9

    /// Sorted by hash.
    private var postings: [Posting] = []
    /// Where the postings start whose hashes begin with the same bits.
    private var starts: [Int32]
    private let shift: UInt64
    private var runCounts: [UInt64: Int] = [:]

    /// The number of items that can be found.
    package var itemCount: Int { runCounts.count }

    /// The postings of the given rows.
    ///
    /// - Parameter items: The `contentHashes` of the corpus.
    package static func postings(of corpus: NGramCorpus, rows: [Int32], items: [UInt64], threads: Int) -> [Posting] {
        corpus.reduceNGrams(rows, length: runLength, threads: threads, into: [Posting]()) { postings, row, hashes in
            for hash in hashes { postings.append(Posting(hash: hash, item: items[Int(row)])) }
        }.flatMap { $0 }
    }

    /// - Parameters:
    ///   - all: May repeat postings.
    ///   - excluded: Items to leave out.
    package init(_ all: [Posting], excluding excluded: Set<UInt64>) {
        var sorted = all.filter { !excluded.contains($0.item) }
        RadixSort.sort(&sorted) { $0.hash }
        var start = 0
        while start < sorted.count {
            let hash = sorted[start].hash
            let end = sorted[start...].firstIndex { $0.hash != hash } ?? sorted.count
            var items = sorted[start..<end].map(\.item)
            items.sortUnique()
            start = end
            guard items.count <= Boilerplate.maxTexts else { continue }
            for item in items {
                postings.append(Posting(hash: hash, item: item))
                runCounts[item, default: 0] += 1
            }
        }
        let bits = max(1, Int.bitWidth - postings.count.leadingZeroBitCount)
        shift = UInt64(64 - bits)
        starts = [Int32](repeating: 0, count: 1 << bits + 1)
        for posting in postings { starts[Int(posting.hash >> shift) + 1] += 1 }
        for index in starts.indices.dropFirst() { starts[index] += starts[index - 1] }
    }

    /// Searches each row in all columns together.
    ///
    /// - Complexity: O(*n*) in the number of words, apart from sorting the hits of each row.
    package func matches(in columns: [PackedTexts], threads: Int) -> [Match] {
        let (rowCount, batches) = (columns.first?.count ?? 0, threads * 8)
        return parallelMap(batches, threads: threads) { batch -> [Match] in
            var runs = WordNGrams(length: Self.runLength)
            var hits: [UInt64] = []
            return (rowCount * batch / batches..<rowCount * (batch + 1) / batches).compactMap { row in
                hits.removeAll(keepingCapacity: true)
                for column in columns where column.isValid(row) {
                    column.withCells { runs.read($0[row]) }
                    for hash in runs.hashes {
                        let slot = Int(hash >> shift)
                        for index in starts[slot]..<starts[slot + 1] where postings[Int(index)].hash == hash {
                            hits.append(UInt64(index))
                        }
                    }
                }
                hits.sortUnique()
                return hits.isEmpty ? nil : bestMatch(row, postings: hits)
            }
        }.flatMap { $0 }
    }

    private func bestMatch(_ row: Int, postings indices: [UInt64]) -> Match? {
        var counts: [UInt64: Int] = [:]
        for index in indices { counts[postings[Int(index)].item, default: 0] += 1 }
        return counts.compactMap { item, count -> Match? in
            let total = runCounts[item]!
            let share = Double(count) / Double(total)
            let isWhole = total < Self.minRunsForEdits ? count == total : share >= Self.wholeShare
            guard isWhole || count >= Self.minPassageRuns else { return nil }
            return Match(row: row, item: item, share: share, isWhole: isWhole)
        }.max { ($0.share, $0.item) < ($1.share, $1.item) }
    }
}
