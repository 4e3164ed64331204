package import QuorumCore

/// The quorum rule for timed segments.
///
/// Speakers are matched, each frame of each track is voted on, and short disagreements at the edges are forgiven. What
/// a quorum has marked stays undecided until it has a track. The result stands once a quorum of answers resembles it.
/// Without that test, 2/3 would decide every frame of any answers.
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
    private let matching: Matching
    private var tally: TrackVotes
    /// The frames of each answer, including answers that were not counted.
    private let marked: [[MarkedFrames]]
    /// The undecided frames that are marked, but outvoted on every track.
    private var unassigned: [Range<Int>] = []

    package var votes: Int { trackNames.count }

    /// Counts answers in submission order, until they settle or contest the question.
    package init(_ answers: [[TimedSegment]], hasSpeakers: Bool, policy: QuorumPolicy, matching: Matching) {
        self.policy = policy
        self.matching = matching
        tally = TrackVotes(hasSpeakers: hasSpeakers, agree: policy.agree)
        marked = answers.prefix(policy.max).map(MarkedFrames.tracks)
        for answer in marked where state == .open {
            let tracks = tally.add(answer).map { Self.name(ofTrack: $0, in: tally) }
            trackNames.append(Dictionary(uniqueKeysWithValues: zip(answer.map(\.track), tracks)))
            guard votes >= policy.agree else { continue }
            let counted = Array(answers.prefix(votes))
            if let whole = wholeAnswer(among: counted) {
                accepted = whole
                undecided = []
            } else {
                vote(on: counted)
            }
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

    /// Gives each unassigned stretch to the track with the most votes in it.
    ///
    /// - Returns: The votes of the weakest such track, and whether any of them was tied with another.
    mutating func acceptLeaders() -> (support: Int, isTied: Bool) {
        var (support, isTied, isChanged) = (policy.agree, false, true)
        while isChanged {
            isChanged = false
            for run in unassigned {
                let votes = tally.tracks.map { $0.outvoted(in: run) }
                let leaders = votes.indices.filter { track in votes.allSatisfy { $0.sum <= votes[track].sum } }
                guard let leader = leaders.first, tally.reinstate([run], on: leader, minVotes: 1) else { continue }
                support = min(support, votes[leader].most)
                if leaders.count > 1 { isTied = true }
                isChanged = true
            }
            read()
        }
        return (support, isTied)
    }

    /// The last answer, if it stands as it was given: one person's word, or segments with questions that a quorum shares.
    private func wholeAnswer(among answers: [[TimedSegment]]) -> [TimedSegment]? {
        guard policy.agree > 1 else { return answers.last }
        guard matching.hasDependents else { return nil }
        let renamed = zip(answers, trackNames).map { answer, names in
            answer.map { TimedSegment(start: $0.start, end: $0.end, track: names[$0.track] ?? $0.track) }.sorted()
        }
        return renamed.count { $0 == renamed.last } >= policy.agree ? renamed.last : nil
    }

    private mutating func vote(on answers: [[TimedSegment]]) {
        read()
        if !policy.votesOnMarks, undecided.isEmpty {
            undecided = UnassignedSound.stretchesOfEarlierRule(
                in: answers, outside: accepted, agree: policy.agree, hasSpeakers: tally.hasSpeakers, matching: matching)
        }
        guard !unassigned.isEmpty else { return }
        // Under a policy such as 2/5, a track can reach the quorum after the other tracks have outvoted it.
        let changes = tally.tracks.indices.map { tally.reinstate(unassigned, on: $0, minVotes: policy.agree) }
        if changes.contains(true) { read() }
    }

    /// Sets what is accepted, undecided and unassigned from the tally.
    private mutating func read() {
        let collar = matching.collar / MarkedFrames.milliseconds
        accepted = []
        undecided = []
        var covered: [Range<Int>] = []
        for (number, track) in tally.tracks.enumerated() {
            let (name, runs) = (Self.name(ofTrack: number, in: tally), track.verdict(collar: collar))
            let kept = matching.hasDependents ? track.splitting(runs.accepted, collar: collar) : runs.accepted
            accepted += kept.map { TimedSegment(frames: $0, track: name) }
            undecided += runs.undecided.map { TimedSegment(frames: $0, track: name) }
            covered += runs.accepted + runs.undecided
        }
        guard policy.votesOnMarks else { return }
        let counted = Array(marked.prefix(votes))
        unassigned = UnassignedSound.gaps(in: covered, answers: counted, agree: policy.agree, collar: collar).map(
            \.range)
        undecided += unassigned.map { TimedSegment(frames: $0, track: UnassignedSound.track) }
    }

    private static func name(ofTrack number: Int, in tally: TrackVotes) -> String {
        tally.hasSpeakers ? SegmentQuestion.speaker(number) : tally.names[number]
    }
}
