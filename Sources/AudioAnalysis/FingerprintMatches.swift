internal import CoreAlgorithms

/// Finds pairs of recordings that sound the same.
///
/// A fingerprint word shared by two recordings suggests an alignment, which is then checked on all frames. A pair
/// matches if the overlap covers enough of the shorter recording and the bit error rate is low. The rate must also be
/// much lower than at other alignments, because tones of the same pitch agree anywhere. As a result, purely periodic
/// audio matches only by its exact samples.
package struct FingerprintMatches {
    /// Two matching recordings, as indices into the fingerprints, with `a < b`.
    package struct Pair: Sendable {
        package let a: Int32
        package let b: Int32
        /// The bit error rate at the matching alignment.
        package let errors: Double
    }

    private struct Alignment: Hashable {
        let pair: UInt64
        let shift: Int
    }

    /// Unrelated audio has a bit error rate of about 0.5.
    package static let maxErrorRate = 0.30
    /// The minimum overlap in active frames (0.8 s).
    package static let minFrames = 50
    /// The minimum overlap as a fraction of the shorter recording's active frames.
    static let minCoverage = 0.5
    /// The limit on the error rate relative to the best unrelated alignment. Measured ratios were at least 0.69 for
    /// different dial-tone sequences, at most 0.49 for re-encoded copies of them, and 0.25 for speech.
    package static let maxRelativeErrorRate = 0.6
    /// The offsets in frames that serve as unrelated alignments. From 16 on, the windows share no samples.
    private static let baselineOffsets = 16...256
    /// The number of alignments tried per pair. For true copies, most shared words suggest the right one.
    private static let maxAlignments = 64
    /// Each occurrence of a word is paired with at most this many of the following ones.
    private static let maxNeighbours = 24

    package private(set) var pairs: [Pair] = []

    /// - Complexity: O(*n* log *n*) in the total number of frames, plus O(*m*) in the frames of each candidate pair. A
    ///   frame proposes at most 24 pairs.
    package init(_ fingerprints: [Fingerprint], threads: Int) {
        let index = WordIndex(fingerprints)
        // Each pair belongs to one part, so the alignments that are tried do not depend on the number of threads.
        let parts = parallelMap(threads, threads: threads) { part in
            Self.pairs(in: index, part: part, of: threads, fingerprints)
        }
        pairs = parts.joined().sorted { ($0.a, $0.b) < ($1.a, $1.b) }
    }

    /// Finds one thread's share of the matches: those whose first recording is `part` modulo `parts`.
    private static func pairs(in index: WordIndex, part: Int, of parts: Int, _ fingerprints: [Fingerprint]) -> [Pair] {
        var found: [UInt64: Pair] = [:]
        // These are flat tables rather than a set for each pair, so that a memory limit can page them out.
        var tried: Set<Alignment> = []
        var triedCounts: [UInt64: Int] = [:]
        var start = 0
        while start < index.count {
            let end = index.endOfWord(at: start)
            for first in start..<end - 1 where Int(index.occurrence(first).recording) % parts == part {
                for second in (first + 1)..<max(first + 1, min(end, first + 1 + maxNeighbours)) {
                    let (a, b) = (index.occurrence(first), index.occurrence(second))
                    guard a.recording != b.recording else { continue }
                    let key = CodePair.pack(a.recording, b.recording)
                    guard found[key] == nil else { continue }
                    let shift = Int(b.frame) - Int(a.frame)
                    guard triedCounts[key, default: 0] < maxAlignments,
                        tried.insert(Alignment(pair: key, shift: shift)).inserted
                    else { continue }
                    triedCounts[key, default: 0] += 1
                    if let pair = verify(a.recording, b.recording, shift, fingerprints) { found[key] = pair }
                }
            }
            start = end
        }
        return Array(found.values)
    }

    /// Checks an alignment and its neighbours, because adjacent frames often have the same word.
    private static func verify(_ a: Int32, _ b: Int32, _ shift: Int, _ fingerprints: [Fingerprint]) -> Pair? {
        let (x, y) = (fingerprints[Int(a)], fingerprints[Int(b)])
        let shorter = min(x.activeFrameCount, y.activeFrameCount)
        let needed = max(minFrames, Int(minCoverage * Double(shorter)))
        guard shorter >= minFrames else { return nil }
        let around = (shift - 2...shift + 2).map { x.compare(y, shift: $0) }
        guard let best = around.indices.min(by: { around[$0].errors < around[$1].errors }),
            around[best].frames >= needed, around[best].errors <= maxErrorRate,
            around[best].errors <= maxRelativeErrorRate
                * baselineErrorRate(x, y, near: shift - 2 + best, frames: needed / 2)
        else { return nil }
        return Pair(a: a, b: b, errors: around[best].errors)
    }

    /// The lowest bit error rate at unrelated alignments near `shift`.
    private static func baselineErrorRate(_ x: Fingerprint, _ y: Fingerprint, near shift: Int, frames: Int) -> Double {
        let others = baselineOffsets.flatMap { [shift - $0, shift + $0] }.map { x.compare(y, shift: $0) }
        return others.filter { $0.frames >= max(minFrames / 2, frames) }.map(\.errors).min() ?? 0.5
    }
}

/// An inverted index from fingerprint words to active frames. The occurrences of a word are ordered by recording.
private struct WordIndex {
    struct Occurrence {
        let recording: Int32
        let frame: Int32
    }

    private let words: [UInt32]
    private let occurrences: [Occurrence]

    init(_ fingerprints: [Fingerprint]) {
        var entries: [(word: UInt32, occurrence: Occurrence)] = []
        for (recording, fingerprint) in fingerprints.enumerated()
        where fingerprint.activeFrameCount >= FingerprintMatches.minFrames {
            for (frame, index) in fingerprint.words.indices.enumerated() where fingerprint.isActive[index] {
                entries.append((fingerprint.words[index], Occurrence(recording: Int32(recording), frame: Int32(frame))))
            }
        }
        // Sort by word. The low half of a key is the entry's index, which keeps the recordings in order.
        var keys = entries.indices.map { UInt64(entries[$0].word) << 32 | UInt64($0) }
        RadixSort.sort(&keys)
        words = keys.map { UInt32($0 >> 32) }
        occurrences = keys.map { entries[Int($0 & 0xFFFF_FFFF)].occurrence }
    }

    var count: Int { words.count }

    func occurrence(_ index: Int) -> Occurrence { occurrences[index] }

    func endOfWord(at start: Int) -> Int {
        var end = start + 1
        while end < words.count, words[end] == words[start] { end += 1 }
        return end
    }
}
