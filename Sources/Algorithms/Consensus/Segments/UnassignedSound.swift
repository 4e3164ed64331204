internal import QuorumCore

/// Finds what a quorum has marked, but on so many different tracks that each was outvoted. It would pass as silence.
enum UnassignedSound {
    /// The name that stands for the missing track.
    static let track = "?"
    /// In milliseconds. Anything shorter is the overlap of two careless edges, unless it is a segment of its own.
    private static let minLength = 200

    /// Votes on whether each frame is marked, and forgives the gaps at the edges of the result.
    ///
    /// - Parameters:
    ///   - result: The runs of all tracks of the result.
    ///   - collar: In frames.
    static func gaps(in result: [Range<Int>], answers: [[MarkedFrames]], agree: Int, collar: Int) -> [MarkVote.Gap] {
        let marks = answers.map { $0.flatMap(\.runs) }
        let gaps = MarkVote.gaps(in: result, answers: marks, agree: agree)
        guard !gaps.isEmpty else { return [] }
        // For each gap, the answers that have a run which lies mostly inside it.
        var owners = [Set<Int>](repeating: [], count: gaps.count)
        for (answer, runs) in marks.enumerated() {
            for run in runs {
                for gap in gaps.indices(overlapping: run) where 2 * run.clamped(to: gaps[gap].range).count > run.count {
                    owners[gap].insert(answer)
                }
            }
        }
        let edges = Set(result.flatMap { [$0.lowerBound, $0.upperBound] })
        return zip(gaps, owners).filter { gap, owners in
            let touchesResult = edges.contains(gap.range.lowerBound) || edges.contains(gap.range.upperBound)
            let isShort = gap.range.count * MarkedFrames.milliseconds < minLength
            let isEdge = isShort || touchesResult && gap.range.count <= collar
            return !isEdge || owners.count >= agree
        }.map(\.0)
    }
}

// MARK: Versions from before the vote on marks

extension UnassignedSound {
    /// How much speech could lack a speaker, as a share of what had one, unless its words would have been lost.
    private static let maxUnassignedShare = 0.02

    /// Returns the stretches that held a result back when `Matching.votesOnMarks` was false.
    static func stretchesOfEarlierRule(
        in answers: [[TimedSegment]], outside accepted: [TimedSegment], agree: Int, hasSpeakers: Bool,
        matching: Matching
    ) -> [TimedSegment] {
        guard matching.similarity > 0, hasSpeakers || matching.hasDependents else { return [] }
        var anyTrack = FrameVotes(agree: agree, after: 0)
        for answer in answers { anyTrack.add(runs(of: answer)) }
        let heard = anyTrack.verdict(collar: 0).accepted.map { TimedSegment(frames: $0, track: "") }
        // In a vote between the label with and without what was heard, exactly the difference stays undecided.
        var difference = FrameVotes(agree: 2, after: 0)
        difference.add(runs(of: accepted + heard))
        difference.add(runs(of: accepted))
        let lost = difference.verdict(collar: matching.collar / MarkedFrames.milliseconds).undecided
            .map { TimedSegment(frames: $0, track: track) }.filter { $0.length >= minLength }
        func length(_ segments: [TimedSegment]) -> Double { Double(segments.reduce(0) { $0 + $1.length }) }
        return matching.hasDependents || length(lost) > maxUnassignedShare * length(accepted) ? lost : []
    }

    private static func runs(of segments: [TimedSegment]) -> [Range<Int>] {
        MarkedFrames.tracks(of: segments.map { TimedSegment(start: $0.start, end: $0.end, track: "") }).first?.runs
            ?? []
    }
}
