internal import CoreAlgorithms

/// The word n-grams that occur in both of two corpora, identified by 64-bit hashes.
///
/// Most n-grams occur on one side only, and a table of all of them would be larger than the texts. Instead, a Bloom
/// filter of the smaller side prunes the larger side, and a filter of the survivors prunes the smaller side. A
/// sort-merge join intersects what remains.
struct SharedNGrams: Sendable {
    private static let maxFilterBytes = 1 << 28

    /// A selection of rows from one corpus.
    struct Side: Sendable {
        let texts: NGramCorpus
        /// The rows in ascending order, or nil for all.
        var rows: [Int32]?
    }

    /// For each side, the ascending rows that share an n-gram with the other side.
    let rows: [[Int32]]
    /// Indexed by side, then by n-gram.
    private let tallies: [[NGramTally]]
    private let table: KeyNumbers

    /// - Parameter memory: The memory limit in bytes, or nil for none. If a filter needs more than a quarter of it, the
    ///   texts are read in several passes.
    /// - Complexity: O(*n*) in the total number of words.
    init(_ sides: [Side], length: Int, threads: Int, memory: Int?) {
        let counts = sides.map { $0.texts.nGramCount(length) }
        let larger = counts[0] > counts[1] ? 0 : 1
        let smaller = 1 - larger
        let maxFilterBytes = min(Self.maxFilterBytes, (memory ?? .max) / 4)
        let partitions = 1 + counts[smaller] / BloomFilter.capacity(maxFilterBytes)
        var hashes: [UInt64] = []
        var tallies: [[NGramTally]] = [[], []]
        var isShared = sides.map { [Bool](repeating: false, count: $0.texts.wordCounts.count) }
        for partition in 0..<partitions {
            let partition = Partition(index: partition, of: partitions)
            let smallerFilter = BloomFilter(count: counts[smaller] / partitions, maxBytes: maxFilterBytes)
            _ = sides[smaller].texts.reduceNGrams(
                sides[smaller].rows, length: length, threads: threads, into: [UInt64]()
            ) { inPartition, _, hashes in
                partition.select(hashes, into: &inPartition)
                smallerFilter.add(inPartition)
                inPartition.removeAll(keepingCapacity: true)
            }
            var entries: [[NGramOccurrence]] = [[], []]
            entries[larger] = Self.entries(sides[larger], length, partition, smallerFilter, threads)
            let largerFilter = BloomFilter(count: entries[larger].count, maxBytes: maxFilterBytes)
            for start in stride(from: 0, to: entries[larger].count, by: 4096) {
                largerFilter.add(entries[larger][start...].prefix(4096).map(\.hash))
            }
            entries[smaller] = Self.entries(sides[smaller], length, partition, largerFilter, threads)
            var mayBeCopy = isShared.map { [Bool](repeating: false, count: $0.count) }
            Self.forEachShared(entries) { _, ranges in
                for side in 0..<2 where ranges[side].count > 1 {
                    for entry in entries[side][ranges[side]] { mayBeCopy[side][Int(entry.row)] = true }
                }
            }
            let contents = zip(sides, mayBeCopy).map { $0.texts.contentHashes(of: Self.rows($1), threads: threads) }
            Self.forEachShared(entries) { hash, ranges in
                hashes.append(hash)
                for side in 0..<2 {
                    let occurrences = entries[side][ranges[side]]
                    tallies[side].append(
                        NGramTally(occurrences, first: Int(occurrences.first!.row), contentHashes: contents[side]))
                    for entry in occurrences { isShared[side][Int(entry.row)] = true }
                }
            }
        }
        self.tallies = tallies
        rows = isShared.map(Self.rows)
        table = KeyNumbers(hashes)
    }

    private static func rows(_ isChosen: [Bool]) -> [Int32] {
        isChosen.indices.filter { isChosen[$0] }.map { Int32($0) }
    }

    /// N-grams that were joined elsewhere, and may repeat. Only `side` can be searched with them.
    init(_ nGrams: [SharedNGram], in corpus: NGramCorpus, side: Int, length: Int, threads: Int) {
        rows = (0..<2).map { $0 == side ? corpus.rows(containing: nGrams, length: length, threads: threads) : [] }
        var (table, distinct) = (KeyNumbers(capacity: nGrams.count), [SharedNGram]())
        for nGram in nGrams where table.insert(nGram.first.hash) == distinct.count { distinct.append(nGram) }
        (tallies, self.table) = ([distinct.map(\.first), distinct.map(\.second)], table)
    }

    /// The tallies of both sides for an n-gram, or nil if it is not shared.
    @inline(__always)
    func tallies(_ hash: UInt64) -> (NGramTally, NGramTally)? { table[hash].map { (tallies[0][$0], tallies[1][$0]) } }

    /// - Parameter textCount: The number of texts on both sides.
    func hasBoilerplate(of textCount: Int) -> Bool {
        zip(tallies[0], tallies[1]).contains { Boilerplate.isBoilerplate($0.texts, $1.texts, of: textCount) }
    }

    /// The slice of the hash space that one pass handles.
    private struct Partition: Sendable {
        let index: Int
        let count: Int

        init(index: Int, of count: Int) { (self.index, self.count) = (index, count) }

        /// Keeps this partition's hashes. The high word of hash × count maps a hash evenly to `0..<count`.
        func select(_ hashes: [UInt64], into inPartition: inout [UInt64]) {
            inPartition =
                count == 1 ? hashes : hashes.filter { Int($0.multipliedFullWidth(by: UInt64(count)).high) == index }
        }
    }

    /// Returns the n-grams that pass a filter, sorted by hash and then by row.
    private static func entries(
        _ side: Side, _ length: Int, _ partition: Partition, _ filter: BloomFilter, _ threads: Int
    ) -> [NGramOccurrence] {
        struct Batch: Sendable {
            var entries: [NGramOccurrence] = []
            var inPartition: [UInt64] = []
            var selected: [UInt64] = []
        }
        let batches = side.texts.reduceNGrams(
            side.rows, length: length, threads: threads, into: Batch()
        ) { batch, row, hashes in
            partition.select(hashes, into: &batch.inPartition)
            filter.select(batch.inPartition, into: &batch.selected)
            for hash in batch.selected { batch.entries.append(NGramOccurrence(hash: hash, row: row)) }
        }
        var entries = batches.flatMap(\.entries)
        RadixSort.sort(&entries, by: \.hash)
        return entries
    }

    /// Calls `body` with each hash that occurs in both lists, and its range in each.
    private static func forEachShared(_ entries: [[NGramOccurrence]], _ body: (UInt64, [Range<Int>]) -> Void) {
        let (a, b) = (entries[0], entries[1])
        var (i, j) = (0, 0)
        while i < a.count, j < b.count {
            if a[i].hash < b[j].hash {
                i += 1
            } else if b[j].hash < a[i].hash {
                j += 1
            } else {
                let (nextA, nextB) = (a.endOfRun(from: i), b.endOfRun(from: j))
                body(a[i].hash, [i..<nextA, j..<nextB])
                (i, j) = (nextA, nextB)
            }
        }
    }
}
