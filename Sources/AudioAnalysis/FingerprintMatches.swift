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
    /// Pairs are divided by their first recording. A fixed number keeps the result independent of the threads.
    private static let partCount = 32
    /// A part forgets its failed alignments at this number. It may then try more of them, but never fewer.
    private static let maxRemembered = 12_000

    package private(set) var pairs: [Pair] = []

    /// - Complexity: O(*n*) in the total number of frames, plus O(*m*) in the frames of each candidate pair. A
    ///   frame proposes at most 24 pairs.
    package init(_ fingerprints: [Fingerprint], threads: Int) {
        var parts = (0..<min(Self.partCount, fingerprints.count)).map { Part(number: $0) }
        WordIndex(fingerprints, minFrames: Self.minFrames).forEachBatchOfSharedWords { occurrences in
            parts.withUnsafeMutableBufferPointer { buffer in
                // Only one thread works on each part.
                nonisolated(unsafe) let parts = buffer
                _ = parallelMap(parts.count, threads: threads) { parts[$0].search(occurrences, fingerprints) }
            }
        }
        pairs = parts.flatMap(\.found.values).sorted { ($0.a, $0.b) < ($1.a, $1.b) }
    }

    /// The search for the matches whose first recording is `number` modulo `partCount`.
    private struct Part {
        let number: Int
        var found: [UInt64: Pair] = [:]
        var tried: Set<Alignment> = []
        var triedCounts: [UInt64: Int] = [:]

        mutating func search(_ occurrences: [WordIndex.Occurrence], _ fingerprints: [Fingerprint]) {
            for (index, a) in occurrences.enumerated() where Int(a.recording) % partCount == number {
                let first = fingerprints[Int(a.recording)]
                lazy var frames = first.frames
                for b in occurrences[(index + 1)...].prefix(maxNeighbours) {
                    guard b.word == a.word else { break }
                    let (key, shift) = (CodePair.pack(a.recording, b.recording), Int(b.frame - a.frame))
                    guard a.recording != b.recording, admit(Alignment(pair: key, shift: shift)) else { continue }
                    let second = fingerprints[Int(b.recording)]
                    let shorter = min(first.activeFrameCount, second.activeFrameCount)
                    if let errors = verify(frames, second.frames, shift: shift, shorter: shorter) {
                        found[key] = Pair(a: a.recording, b: b.recording, errors: errors)
                    }
                }
            }
        }

        /// Returns whether an alignment is worth trying, and if so, counts it as tried.
        private mutating func admit(_ alignment: Alignment) -> Bool {
            if tried.count >= maxRemembered {
                tried.removeAll(keepingCapacity: true)
                triedCounts.removeAll(keepingCapacity: true)
            }
            guard found[alignment.pair] == nil, triedCounts[alignment.pair, default: 0] < maxAlignments,
                tried.insert(alignment).inserted
            else { return false }
            triedCounts[alignment.pair, default: 0] += 1
            return true
        }
    }

    /// Checks an alignment and its neighbours, because adjacent frames often have the same word.
    ///
    /// - Parameter shorter: The active frames of the recording that has fewer.
    /// - Returns: The bit error rate, if the recordings match.
    private static func verify(_ x: FingerprintFrames, _ y: FingerprintFrames, shift: Int, shorter: Int) -> Double? {
        let needed = max(minFrames, Int(minCoverage * Double(shorter)))
        let around = (shift - 2...shift + 2).map { x.compare(y, shift: $0) }
        guard let best = around.indices.min(by: { around[$0].errors < around[$1].errors }),
            around[best].frames >= needed, around[best].errors <= maxErrorRate,
            around[best].errors <= maxRelativeErrorRate
                * baselineErrorRate(x, y, near: shift - 2 + best, frames: needed / 2)
        else { return nil }
        return around[best].errors
    }

    /// The lowest bit error rate at unrelated alignments near `shift`.
    private static func baselineErrorRate(_ x: FingerprintFrames, _ y: FingerprintFrames, near shift: Int, frames: Int)
        -> Double
    {
        let others = baselineOffsets.flatMap { [shift - $0, shift + $0] }.map { x.compare(y, shift: $0) }
        return others.filter { $0.frames >= max(minFrames / 2, frames) }.map(\.errors).min() ?? 0.5
    }
}
