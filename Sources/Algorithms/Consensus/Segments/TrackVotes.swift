internal import QuorumCore

/// The votes on all tracks of a recording. A label is its own track, and speakers are matched by when they speak.
struct TrackVotes {
    let hasSpeakers: Bool
    private let agree: Int
    private(set) var tracks: [FrameVotes] = []
    /// What the answer that began each track called it.
    private(set) var names: [String] = []
    private var answers = 0

    init(hasSpeakers: Bool, agree: Int) {
        self.hasSpeakers = hasSpeakers
        self.agree = agree
    }

    /// The tracks of one answer or label, to compare others with.
    init(reference: [TimedSegment], hasSpeakers: Bool) {
        self.init(hasSpeakers: hasSpeakers, agree: 1)
        add(MarkedFrames.tracks(of: reference))
    }

    /// The track for each of an answer's own. Speakers are assigned one to one, so that they meet the most votes.
    func matching(_ answer: [MarkedFrames]) -> [Int?] {
        guard hasSpeakers else { return answer.map { names.firstIndex(of: $0.track) } }
        return OptimalAssignment.maximising(answer.map { own in tracks.map { $0.votes(for: own.runs) } })
    }

    /// Counts an answer, and returns the track for each of its own.
    @discardableResult
    mutating func add(_ answer: [MarkedFrames]) -> [Int] {
        var numbers: [Int] = []
        for (own, known) in zip(answer, matching(answer)) {
            numbers.append(known ?? tracks.count)
            guard known == nil else { continue }
            tracks.append(FrameVotes(agree: agree, after: answers))
            names.append(own.track)
        }
        let runs = Dictionary(uniqueKeysWithValues: zip(numbers, answer.map(\.runs)))
        for number in tracks.indices { tracks[number].add(runs[number] ?? []) }
        answers += 1
        return numbers
    }

    /// Accepts the outvoted frames of these runs that have `minVotes` on a track, and returns whether there were any.
    mutating func reinstate(_ runs: [Range<Int>], on track: Int, minVotes: Int) -> Bool {
        tracks[track].reinstate(runs, minVotes: minVotes)
    }

    /// The F1 score of an answer's frames against those of the reference.
    func similarity(of answer: [MarkedFrames]) -> Double {
        var shared = 0
        for case (let own, let number?) in zip(answer, matching(answer)) {
            shared += tracks[number].votes(for: own.runs)
        }
        let total = answer.reduce(0) { $0 + $1.count } + tracks.reduce(0) { $0 + $1.votes(for: [0..<Int.max]) }
        return SegmentQuestion.f1(matches: shared, total: total)
    }
}
