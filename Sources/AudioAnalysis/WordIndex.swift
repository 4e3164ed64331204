internal import CoreAlgorithms

/// An inverted index from fingerprint words to active frames, built by an external sort.
///
/// The frames are written in runs, each ordered by bucket: the leading bits of the word. A few buckets at a time are
/// then collected from all runs and sorted.
struct WordIndex {
    struct Occurrence: BitwiseCopyable {
        let word: UInt32
        let recording: Int32
        let frame: Int32

        fileprivate var bucket: Int { Int(word >> (32 - WordIndex.bucketBits)) }
    }

    private struct Run {
        let offset: Int
        /// The index at which each bucket starts, and the run's length.
        let starts: [Int32]

        func indices(of buckets: Range<Int>) -> Range<Int> {
            Int(starts[buckets.lowerBound])..<Int(starts[buckets.upperBound])
        }
    }

    private static let bucketBits = 12
    private static let bucketCount = 1 << bucketBits
    /// About this many occurrences are sorted at once.
    private static let batchLength = 500_000

    private let file = SpillFile()
    private var runs: [Run] = []

    init(_ fingerprints: [Fingerprint], minFrames: Int) {
        var pending: [Occurrence] = []
        for (recording, fingerprint) in fingerprints.enumerated() where fingerprint.activeFrameCount >= minFrames {
            fingerprint.frames.forEachActive { frame, word in
                pending.append(Occurrence(word: word, recording: Int32(recording), frame: Int32(frame)))
            }
            if pending.count >= Self.batchLength {
                appendRun(pending)
                pending.removeAll(keepingCapacity: true)
            }
        }
        appendRun(pending)
    }

    /// Calls `body` with the occurrences of the words that several recordings have, ordered by word, recording and
    /// frame. All occurrences of a word are in one batch.
    func forEachBatchOfSharedWords(_ body: ([Occurrence]) -> Void) {
        var first = 0
        for end in 1...Self.bucketCount {
            let count = runs.reduce(0) { $0 + $1.indices(of: first..<end).count }
            guard count >= Self.batchLength || end == Self.bucketCount else { continue }
            var batch: [Occurrence] = []
            batch.reserveCapacity(count)
            for run in runs {
                let indices = run.indices(of: first..<end)
                let offset = run.offset + indices.lowerBound * MemoryLayout<Occurrence>.stride
                batch += file.read(indices.count, at: offset) as [Occurrence]
            }
            RadixSort.sort(&batch) { UInt64($0.word) }
            body(Self.shared(among: batch))
            first = end
        }
    }

    /// Orders by bucket with a counting sort.
    private mutating func appendRun(_ occurrences: [Occurrence]) {
        var starts = [Int32](repeating: 0, count: Self.bucketCount + 1)
        for occurrence in occurrences { starts[occurrence.bucket + 1] += 1 }
        for bucket in 0..<Self.bucketCount { starts[bucket + 1] += starts[bucket] }
        var (ordered, next) = (occurrences, starts)
        for occurrence in occurrences {
            ordered[Int(next[occurrence.bucket])] = occurrence
            next[occurrence.bucket] += 1
        }
        runs.append(Run(offset: file.append(ordered), starts: starts))
    }

    private static func shared(among sorted: [Occurrence]) -> [Occurrence] {
        var (shared, start) = ([Occurrence](), 0)
        for last in sorted.indices where last + 1 == sorted.count || sorted[last + 1].word != sorted[last].word {
            if sorted[start].recording != sorted[last].recording { shared += sorted[start...last] }
            start = last + 1
        }
        return shared
    }
}
