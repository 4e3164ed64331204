internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// Finds the exact most frequent n-grams without building a table of all n-grams.
///
/// An n-gram is at most as frequent as its rarest word (Agrawal and Srikant 1994) and as its hash bucket (Park, Chen
/// and Yu 1995). The first attempt therefore counts only n-grams of frequent words in frequent buckets. If that could
/// have missed any, the lowest count it found is a safe cutoff for a second attempt.
///
/// The second attempt partitions n-grams by hash so that each partition fits in the CPU cache. If no n-gram repeats,
/// all must be counted. They are then written and read once, sequentially, which works well under a memory limit.
struct FrequentNGrams {
    private static let maxBucketBits = 20
    /// The numbers of buckets and words in the first attempt.
    private static let commonBuckets = 4096
    private static let commonWords = 2048
    /// The approximate number of distinct n-grams per partition.
    private static let partitionSize = 1 << 17

    private let parts: [[Int32]]
    private let table: WordTable
    private let counts: [Int32]
    private let length: Int
    /// The base-2 logarithm of the number of buckets, which grows with the corpus.
    private let bucketBits: Int

    /// - Parameters:
    ///   - parts: One array of word codes per thread, with a negative code after each text.
    ///   - length: The number of words per n-gram, 2 or 3.
    init(_ parts: [[Int32]], _ table: WordTable, length: Int) {
        self.parts = parts
        self.table = table
        counts = table.counts
        self.length = length
        let words = parts.reduce(0) { $0 + $1.count }
        bucketBits = min(Self.maxBucketBits, Int.bitWidth - words.leadingZeroBitCount + 1)
    }

    /// The most frequent n-grams. Ties are broken alphabetically.
    ///
    /// - Complexity: O(*n*) in the total number of words.
    func top(_ limit: Int) -> [(words: [Int32], count: Int)] {
        let cutoff = Self.cutoff(counts, of: Self.commonWords)
        var isCommon = counts.map { $0 >= cutoff }
        var buckets = bucketCounts(isCommon)
        // Rare n-grams land in frequent buckets too, so try fewer buckets for a large corpus.
        let perBucket = parts.reduce(0) { $0 + $1.count } >> bucketBits
        let bucketsToTry = min(Self.commonBuckets, 8 * Self.partitionSize / max(1, perBucket))
        let minBucketCount = max(cutoff, Self.cutoff(buckets.total, of: bucketsToTry))
        var top = counted(limit, isCommon, buckets.total.map { $0 >= minBucketCount })
        // Every skipped n-gram is rarer than `minBucketCount`, so only a list that ends below it can be incomplete.
        if top.cutoff < Int(minBucketCount) {
            let cutoff = Int32(max(1, top.cutoff))
            isCommon = counts.map { $0 >= cutoff }
            buckets = bucketCounts(isCommon)
            top = countedByPartition(limit, isCommon, buckets, buckets.total.map { $0 >= cutoff })
        }
        return top.entries.map { ($0.nGram.words, $0.count) }
    }

    /// Counts every n-gram that consists only of the chosen words.
    func all(ofWords isChosen: [Bool]) -> NGramCounts {
        var counts = NGramCounts()
        for words in parts { Self.forEach(words, isChosen, length) { counts.add($0) } }
        return counts
    }

    /// The highest count that at least `number` entries reach, clamped to 1...65,535.
    private static func cutoff(_ counts: [Int32], of number: Int) -> Int32 {
        var histogram = [Int](repeating: 0, count: min(Int(counts.max() ?? 0) + 1, 1 << 16))
        for count in counts { histogram[min(Int(count), histogram.count - 1)] += 1 }
        var reached = 0
        for count in stride(from: histogram.count - 1, to: 1, by: -1) {
            reached += histogram[count]
            if reached >= number { return Int32(count) }
        }
        return 1
    }

    private struct BucketCounts: Sendable {
        /// The counts of each thread.
        let parts: [[Int32]]
        let total: [Int32]
    }

    private func bucketCounts(_ isCommon: [Bool]) -> BucketCounts {
        let counted = parallelMap(parts.count, threads: parts.count) { part in
            var counts = [Int32](repeating: 0, count: 1 << bucketBits)
            counts.withUnsafeMutableBufferPointer { counts in
                Self.forEach(parts[part], isCommon, length) { counts[bucket(of: $0)] += 1 }
            }
            return counts
        }
        var total = counted[0]
        for other in counted.dropFirst() { for bucket in total.indices { total[bucket] += other[bucket] } }
        return BucketCounts(parts: counted, total: total)
    }

    /// Counts the n-grams of the chosen buckets in one table. Suitable when few are distinct.
    private func counted(_ limit: Int, _ isCommon: [Bool], _ chosen: [Bool]) -> TopNGrams {
        let counted = parallelMap(parts.count, threads: parts.count) { part in
            var counts = NGramCounts()
            chosen.withUnsafeBufferPointer { chosen in
                Self.forEach(parts[part], isCommon, length, where: { chosen[bucket(of: $0)] }) { counts.add($0) }
            }
            return counts
        }
        var all = counted[0]
        for entry in counted.dropFirst().lazy.flatMap(\.entries) { all.add(entry.nGram, times: entry.count) }
        var top = TopNGrams(limit: limit, words: table)
        for entry in all.entries { top.offer(entry.nGram, count: Int(entry.count)) }
        return top
    }

    /// Counts any number of n-grams, one partition at a time.
    private func countedByPartition(
        _ limit: Int, _ isCommon: [Bool], _ buckets: BucketCounts, _ chosen: [Bool]
    ) -> TopNGrams {
        let partitions = Partitions(buckets.parts, chosen, maxSize: Self.partitionSize)
        let nGrams = scatter(partitions, isCommon, chosen)
        let tops = parallelMap(parts.count, threads: parts.count) { thread in
            var top = TopNGrams(limit: limit, words: table)
            var counts = NGramCounts()
            for part in stride(from: thread, to: partitions.count, by: parts.count) {
                for nGram in nGrams[partitions.range(part)] { counts.add(nGram) }
                for entry in counts.entries { top.offer(entry.nGram, count: Int(entry.count)) }
                counts.removeAll()
            }
            return top
        }
        var all = tops[0]
        for entry in tops.dropFirst().flatMap(\.entries) { all.offer(entry.nGram, count: entry.count) }
        return all
    }

    /// The layout of a buffer in which equal n-grams fall into the same partition.
    private struct Partitions: Sendable {
        /// A bucket's partition is `bucket >> shift`.
        let shift: Int
        /// The write offsets, indexed by thread and partition.
        let starts: [[Int]]
        private let ends: [Int]

        var count: Int { ends.count }
        var total: Int { ends.last! }

        init(_ buckets: [[Int32]], _ chosen: [Bool], maxSize: Int) {
            let sizes = chosen.indices.map { bucket in
                chosen[bucket] ? buckets.reduce(0) { $0 + Int($1[bucket]) } : 0
            }
            let total = sizes.reduce(0, +)
            let bucketBits = chosen.count.trailingZeroBitCount
            var bits = 0
            while bits < bucketBits, total >> bits > maxSize { bits += 1 }
            shift = bucketBits - bits
            var starts = buckets.map { _ in [Int](repeating: 0, count: 1 << bits) }
            for bucket in chosen.indices where chosen[bucket] {
                for part in buckets.indices { starts[part][bucket >> shift] += Int(buckets[part][bucket]) }
            }
            var sum = 0
            var ends: [Int] = []
            for partition in 0..<1 << bits {
                for part in starts.indices {
                    let size = starts[part][partition]
                    starts[part][partition] = sum
                    sum += size
                }
                ends.append(sum)
            }
            self.starts = starts
            self.ends = ends
        }

        func range(_ part: Int) -> Range<Int> { (part == 0 ? 0 : ends[part - 1])..<ends[part] }
    }

    /// Copies the n-grams of the chosen buckets into their partitions.
    private func scatter(_ partitions: Partitions, _ isCommon: [Bool], _ chosen: [Bool]) -> [NGram] {
        [NGram](unsafeUninitializedCapacity: partitions.total) { buffer, initialized in
            nonisolated(unsafe) let nGrams = buffer
            _ = parallelMap(parts.count, threads: parts.count) { part in
                var next = partitions.starts[part]
                next.withUnsafeMutableBufferPointer { next in
                    chosen.withUnsafeBufferPointer { chosen in
                        Self.forEach(parts[part], isCommon, length, where: { chosen[bucket(of: $0)] }) { nGram in
                            let partition = bucket(of: nGram) >> partitions.shift
                            nGrams.initializeElement(at: next[partition], to: nGram)
                            next[partition] += 1
                        }
                    }
                }
            }
            initialized = partitions.total
        }
    }

    /// Calls `body` with each chosen n-gram that consists only of frequent words.
    ///
    /// Both tests are made on a batch at a time and without a branch, because their results cannot be predicted.
    @inline(__always)
    private static func forEach(
        _ words: [Int32], _ isCommon: [Bool], _ length: Int, where isChosen: (NGram) -> Bool = { _ in true },
        _ body: (NGram) -> Void
    ) {
        let batch = UnsafeMutableBufferPointer<NGram>.allocate(capacity: 1024)
        defer { batch.deallocate() }
        // -1 marks an infrequent word or the end of a text. A bitwise OR is negative if any code is.
        let marks = [Int8].tabulating(isCommon.count + 1) { $0 > 0 && isCommon[$0 - 1] ? 0 : -1 }
        let ifBigram: Int32 = length == 2 ? -1 : 0
        var first: Int32 = -1
        var second: Int32 = -1
        for range in words.indices.blocks(of: batch.count) {
            var count = 0
            marks.withUnsafeBufferPointer { marks in
                for word in words[range] {
                    let third = word | Int32(marks[Int(word) &+ 1])
                    batch[count] =
                        length == 2
                        ? NGram(first: second, second: third, third: -1)
                        : NGram(first: first, second: second, third: third)
                    count &+= (first & ~ifBigram) | second | third >= 0 ? 1 : 0
                    first = second
                    second = third
                }
            }
            var chosen = 0
            for index in 0..<count {
                batch[chosen] = batch[index]
                chosen &+= isChosen(batch[index]) ? 1 : 0
            }
            for index in 0..<chosen { body(batch[index]) }
        }
    }

    @inline(__always)
    private func bucket(of nGram: NGram) -> Int { nGram.hash & (1 &<< bucketBits - 1) }
}
