internal import CByteScans
internal import CoreAlgorithms

/// Finds the indexed texts that share many word pairs with a streamed text.
///
/// The *similarity* of two texts is twice their shared pairs over the pairs of both. With a similarity of a half, they
/// share at least a third of the indexed text's pairs. So that text's commonest pairs need not be indexed, as long as
/// they are too few to make up that third (prefix filtering; Bayardo, Ma and Srikant 2007). A text is *covered* if that
/// holds. Pairs that too many texts would need are not indexed either, which bounds the work for templated data.
struct TextMatcher: TwinMatcher {
    /// The distance is this many times one minus the similarity.
    static let maxDistance = 1000
    private static let minSharedPairs = 4
    /// Less similar texts are not reported. Those from here to a half show whether a twin stands alone.
    private static let maxReportedDistance = 667
    /// A pair in so few texts is always indexed, which saves comparing it later.
    private static let maxRareTexts = 2
    private static let maxPendingCandidates = 1024

    /// A streamed row and an indexed text that share several indexed pairs.
    private struct Candidate {
        let row: UInt32
        let query: UInt32
        let hits: UInt32
    }

    private struct Text: BitwiseCopyable {
        var size: UInt32 = 0
        /// Where the text's pairs that are not indexed lie in `unindexedPairs`.
        var unindexedStart: UInt32 = 0
        var unindexedCount: UInt32 = 0
    }

    let isCovered: [Bool]
    private let index: PostingIndex
    private let texts: [Text]
    private let unindexedPairs: [UInt32]

    /// - Parameter rows: The rows of `queries` to index.
    init(_ queries: EncodedRows, rows: [Int], options: TwinSearch.Options) {
        var texts = [Text](repeating: Text(), count: queries.count)
        // For each text, how many more of its pairs may stay out of the index.
        var slack = [Int32](repeating: -1, count: queries.count)
        var entries: [UInt64] = []
        entries.reserveLargeCapacity(queries.codes.count)
        for row in rows where queries.range(of: row).count >= Self.minSharedPairs {
            let size = queries.range(of: row).count
            texts[row].size = UInt32(size)
            slack[row] = Int32(max(Self.minSharedPairs, (size + 2) / 3) - Self.minIndexedHits(size: size))
            entries += queries.codes[queries.range(of: row)].lazy.map { UInt64(key: $0, row: row) }
        }
        RadixSort.sort(&entries)
        if options.indexesAllRows { PostingIndex.removeUniqueKeys(from: &entries) }
        let isUnindexed = Self.chooseUnindexed(entries, slack: &slack, maxPostings: options.maxPostings)

        for index in entries.indices where isUnindexed[index] { texts[entries[index].row].unindexedCount += 1 }
        var end: UInt32 = 0
        for row in texts.indices {
            end += texts[row].unindexedCount
            texts[row].unindexedStart = end
        }
        var unindexed = [UInt32](repeating: 0, count: Int(end))
        var kept = 0
        for index in entries.indices {
            let entry = entries[index]
            if isUnindexed[index] {
                texts[entry.row].unindexedStart -= 1
                unindexed[Int(texts[entry.row].unindexedStart)] = entry.key
            } else {
                entries[kept] = entry
                kept += 1
            }
        }
        entries.removeLast(entries.count - kept)
        index = PostingIndex(entries)
        (self.texts, unindexedPairs, isCovered) = (texts, unindexed, slack.map { $0 >= 0 })
    }

    /// The number of indexed pairs that a candidate must share. Long texts share a few by chance.
    @inline(__always)
    private static func minIndexedHits(size: Int) -> Int { max(2, size / 16) }

    /// Goes through the pairs from the commonest down, and leaves each out for the texts that have slack.
    private static func chooseUnindexed(_ entries: [UInt64], slack: inout [Int32], maxPostings: Int) -> [Bool] {
        var isUnindexed = [Bool](repeating: false, count: entries.count)
        let runs = PostingIndex.runs(in: entries, longerThan: maxRareTexts)
        for number in RadixSort.sortedIndices(runs.map { UInt64(Int.max - $0.count) }) {
            let run = runs[Int(number)]
            let isCrowded = run.count > maxPostings && entries[run].count { slack[$0.row] <= 0 } > maxPostings
            for index in run where isCrowded || slack[entries[index].row] > 0 {
                isUnindexed[index] = true
                slack[entries[index].row] -= 1
            }
        }
        return isUnindexed
    }

    func match(_ block: EncodedRows, scratch hits: UnsafeMutableBufferPointer<UInt32>, into sink: inout MatchSink) {
        var candidates: [Candidate] = []
        index.forEachRow(keys: block.codes, starts: block.starts) { row, postings in
            guard !sink.isRedundant[row] else { return }
            for query in postings { hits[Int(query)] &+= 1 }
            for query in postings {
                let count = exchange(&hits[Int(query)], with: 0)
                if count >= 2 { candidates.append(Candidate(row: UInt32(row), query: query, hits: count)) }
            }
            guard candidates.count >= Self.maxPendingCandidates else { return }
            verify(candidates, in: block, into: &sink)
            candidates.removeAll(keepingCapacity: true)
        }
        verify(candidates, in: block, into: &sink)
    }

    /// Counts all pairs that the candidates share. Taking many at once lets their pairs be loaded ahead.
    private func verify(_ candidates: [Candidate], in block: EncodedRows, into sink: inout MatchSink) {
        let candidateTexts = [Text].tabulating(candidates.count) { texts[Int(candidates[$0].query)] }
        var pairs = CodeSet()
        var rowOfPairs = -1
        for (index, (candidate, text)) in zip(candidates, candidateTexts).enumerated() {
            let ahead = Int(candidateTexts[min(index + 8, candidates.count - 1)].unindexedStart)
            unindexedPairs.withUnsafeBufferPointer { prefetch_cache_line($0.baseAddress.map { $0 + ahead }) }
            let (row, query, range) = (Int(candidate.row), Int(candidate.query), block.range(of: Int(candidate.row)))
            var shared = Int(candidate.hits)
            let total = Int(text.size) + range.count
            let minDistance = Self.distance(shared: min(range.count, shared + Int(text.unindexedCount)), total: total)
            guard shared >= Self.minIndexedHits(size: Int(text.size)), minDistance <= Self.maxReportedDistance,
                minDistance <= sink.bounds.distance(of: query)
            else { continue }
            if row != rowOfPairs {
                pairs.reset(capacity: range.count)
                for index in range { pairs.insert(block.codes[index]) }
                rowOfPairs = row
            }
            for index in Int(text.unindexedStart)..<Int(text.unindexedStart + text.unindexedCount) {
                shared &+= pairs.contains(unindexedPairs[index]) ? 1 : 0
            }
            let distance = Self.distance(shared: shared, total: total)
            guard shared >= Self.minSharedPairs, distance <= Self.maxReportedDistance else { continue }
            sink.add(TwinMatch(query: query, row: row, content: block.contents[row], distance: distance))
        }
    }

    /// Rounds up, so that a limit on the distance is exactly one on the similarity.
    @inline(__always)
    private static func distance(shared: Int, total: Int) -> Int {
        (maxDistance * (total - 2 * shared) + total - 1) / total
    }
}
