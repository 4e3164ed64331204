package import QuorumCore

/// The quorum rule for timed segments.
///
/// Speakers are matched, each frame of each track is voted on, and short disagreements at the edges are forgiven. The
/// result stands once a quorum of answers resembles it. Without that test, 2/3 would decide every frame of any answers.
package struct SegmentQuorum {
    /// What has a quorum so far.
    package private(set) var accepted: [TimedSegment] = []
    /// What some answers mark, with no quorum for or against it.
    package private(set) var undecided: [TimedSegment] = []
    /// For each answer that was counted, the track of each of its speakers or labels.
    package private(set) var trackNames: [[String: String]] = []
    /// How many of those answers resemble `accepted`.
    package private(set) var resembling = 0
    package private(set) var state = TaskState.open
    private let policy: QuorumPolicy

    package var votes: Int { trackNames.count }

    /// Counts answers in submission order, until they settle or contest the question.
    package init(_ answers: [[TimedSegment]], hasSpeakers: Bool, policy: QuorumPolicy, matching: Matching) {
        self.policy = policy
        var tally = TrackVotes(hasSpeakers: hasSpeakers, agree: policy.agree)
        let marked = answers.prefix(policy.max).map(MarkedFrames.tracks)
        for answer in marked where state == .open {
            let tracks = tally.add(answer).map { Self.name(ofTrack: $0, in: tally) }
            trackNames.append(Dictionary(uniqueKeysWithValues: zip(answer.map(\.track), tracks)))
            guard votes >= policy.agree else { continue }
            // One person's word stands as it was given, like an expert's.
            if policy.agree == 1 { accepted = answers[0] } else { read(tally, matching) }
            if votes == policy.max { state = .contested }
            guard undecided.isEmpty else { continue }
            let result = TrackVotes(reference: accepted, hasSpeakers: hasSpeakers)
            resembling = marked.prefix(votes).count { result.similarity(of: $0) >= matching.minSimilarity }
            if resembling >= policy.agree || matching.similarity == 0 { state = .settled }
        }
    }

    package var reason: String {
        guard votes >= policy.agree else { return QuorumReason.waiting(for: policy, answers: votes) }
        guard let longest = undecided.max(by: { $0.length < $1.length }) else {
            return QuorumReason.resemblance(resembling, of: votes, policy: policy)
        }
        return "Undecided stretches: \(undecided.count). The longest is \(longest.track), from "
            + "\(Double(longest.start) / 1000) to \(Double(longest.end) / 1000) s."
    }

    private mutating func read(_ tally: TrackVotes, _ matching: Matching) {
        let (frame, collar) = (MarkedFrames.milliseconds, matching.collar / MarkedFrames.milliseconds)
        (accepted, undecided) = ([], [])
        for (number, track) in tally.tracks.enumerated() {
            let name = Self.name(ofTrack: number, in: tally)
            func segment(_ run: Range<Int>) -> TimedSegment {
                TimedSegment(start: run.lowerBound * frame, end: run.upperBound * frame, track: name)
            }
            let runs = track.verdict(collar: collar)
            accepted += (matching.keepsSplits ? track.splitting(runs.accepted, collar: collar) : runs.accepted).map(
                segment)
            undecided += runs.undecided.map(segment)
        }
    }

    private static func name(ofTrack number: Int, in tally: TrackVotes) -> String {
        tally.hasSpeakers ? SegmentQuestion.speaker(number) : tally.names[number]
    }
}
