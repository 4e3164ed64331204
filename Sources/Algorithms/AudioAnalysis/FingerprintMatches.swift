internal import CoreAlgorithms

/// Finds pairs of recordings that sound the same.
///
/// Similar frames of two recordings (`Candidates`) suggest an alignment, which is then checked on all frames. A pair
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
    ///
    /// A recurring jingle suggests many wrong ones. So as many again are tried that `agreeThroughout`.
    private static let maxAlignments = 64
    /// The number and the length in frames of the places that `agreeThroughout` compares, and its highest error rate.
    private static let spotCheck = (count: 8, length: 32, maxErrorRate: 0.38)
    /// The frames on each side of a candidate that are compared first (2 s), and the error rate that ends it there.
    private static let probeRadius = 128
    private static let maxProbeErrorRate = 0.44
    /// Pairs are divided by their first recording. A fixed number keeps the result independent of the threads.
    private static let partCount = 32
    /// A part forgets its failed alignments at this number. It may then try more of them, but never fewer.
    private static let maxRemembered = 12_000

    package private(set) var pairs: [Pair] = []

    /// - Complexity: O(*n*) in the total number of frames, plus O(*m*) in the frames of each candidate pair.
    package init(_ fingerprints: [Fingerprint], threads: Int) {
        var parts = (0..<min(Self.partCount, fingerprints.count)).map { Part(number: $0) }
        let index = WordIndex(fingerprints, minFrames: Self.minFrames)
        index.forEachBatchOfSharedWords { occurrences in
            let candidates = Candidates(among: occurrences, totalFrames: index.count)
            parts.withUnsafeMutableBufferPointer { buffer in
                // Only one thread works on each part.
                nonisolated(unsafe) let parts = buffer
                _ = parallelMap(parts.count, threads: threads) { parts[$0].search(candidates, fingerprints) }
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

        mutating func search(_ candidates: Candidates, _ fingerprints: [Fingerprint]) {
            candidates.forEach(inPart: number, of: partCount) { a, b in
                let (key, shift) = (CodePair.pack(a.recording, b.recording), Int(b.frame - a.frame))
                let (first, second) = (fingerprints[Int(a.recording)], fingerprints[Int(b.recording)])
                let alignment = Alignment(pair: key, shift: shift)
                guard isOpen(alignment),
                    !differ(first, second, around: Int(a.frame), shift: shift)
                else { return }
                let isTried =
                    triedCounts[key, default: 0] < maxAlignments || agreeThroughout(first, second, shift: shift)
                remember(alignment, isCounted: isTried)
                guard isTried, let errors = verify(first, second, shift: shift) else { return }
                found[key] = Pair(a: a.recording, b: b.recording, errors: errors)
            }
        }

        private func isOpen(_ alignment: Alignment) -> Bool {
            found[alignment.pair] == nil && triedCounts[alignment.pair, default: 0] < 2 * maxAlignments
                && !tried.contains(alignment)
        }

        private mutating func remember(_ alignment: Alignment, isCounted: Bool) {
            if tried.count >= maxRemembered {
                tried.removeAll(keepingCapacity: true)
                triedCounts.removeAll(keepingCapacity: true)
            }
            tried.insert(alignment)
            if isCounted { triedCounts[alignment.pair, default: 0] += 1 }
        }
    }

    /// Rejects most wrong alignments in a time that is independent of the recordings' length.
    private static func differ(_ first: Fingerprint, _ second: Fingerprint, around frame: Int, shift: Int) -> Bool {
        let start = max(frame - probeRadius, 0, -shift)
        let end = min(frame + probeRadius, first.frameCount, second.frameCount - shift)
        let probe = first.frames(in: start..<end).compare(second.frames(in: start + shift..<end + shift), shift: 0)
        return probe.errors > maxProbeErrorRate
    }

    /// Returns whether a few places, spread over the whole overlap of an alignment, have a low error rate.
    private static func agreeThroughout(_ first: Fingerprint, _ second: Fingerprint, shift: Int) -> Bool {
        let (start, end) = (max(0, -shift), min(first.frameCount, second.frameCount - shift))
        guard end - start >= minOverlap(first, second) else { return false }
        var (frames, errors) = (0.0, 0.0)
        for spot in 0..<spotCheck.count {
            let low = start + (end - start - spotCheck.length) * (2 * spot + 1) / (2 * spotCheck.count)
            let high = low + spotCheck.length
            let found = first.frames(in: low..<high).compare(second.frames(in: low + shift..<high + shift), shift: 0)
            frames += Double(found.frames)
            errors += Double(found.frames) * found.errors
        }
        return errors <= spotCheck.maxErrorRate * frames
    }

    /// The fewest frames over which two recordings can match.
    private static func minOverlap(_ first: Fingerprint, _ second: Fingerprint) -> Int {
        max(minFrames, Int(minCoverage * Double(min(first.activeFrameCount, second.activeFrameCount))))
    }

    /// Checks an alignment and its neighbours, because adjacent frames often have the same word.
    ///
    /// - Returns: The bit error rate, if the recordings match.
    private static func verify(_ first: Fingerprint, _ second: Fingerprint, shift: Int) -> Double? {
        let (x, y, needed) = (first.frames, second.frames, minOverlap(first, second))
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
