package import QuorumCore

/// Stretches of a recording, each with a label or, if the question has none, with a speaker.
package struct SegmentQuestion: RegionQuestion {
    package static let maxSegments = 5000
    package static let maxSpeakers = 100
    private static let maxNameLength = 100
    /// A thousand hours. It keeps sums of times far from overflow.
    private static let maxTime = 3_600_000_000

    package let settings: QuestionSettings

    package var hasSpeakers: Bool { !settings.hasLabels }
    private var trackMember: String { hasSpeakers ? "speaker" : "label" }

    package static func speaker(_ number: Int) -> String { "S\(number + 1)" }

    package var valueType: ValueType {
        let track: ValueType = hasSpeakers ? .text(maxLength: Self.maxNameLength) : .choice(settings.labels)
        return .list(.record([.init("start", .integer(nil)), .init("end", .integer(nil)), .init(trackMember, track)]))
    }

    package var needsContent: Bool { true }

    /// The segments of an answer in its order, or none if one is malformed.
    package func segments(in answer: String) -> [TimedSegment] {
        let elements = JSONTree(answer)?.elements ?? []
        let segments = elements.compactMap(segment)
        return segments.count == elements.count ? segments : []
    }

    /// Segments as an answer, in the given order.
    package func value(of segments: [TimedSegment]) -> JSONTree {
        .array(
            segments.map {
                .object([
                    "start": JSONTree(integer: $0.start), "end": JSONTree(integer: $0.end),
                    trackMember: .string($0.track),
                ])
            })
    }

    package func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String {
        let example = "{\"start\": 0, \"end\": 1500, \"\(trackMember)\": \"\(settings.labels.first ?? "A")\"}"
        guard let elements = JSONTree(answer)?.elements else {
            throw AnswerError("answer", "The answer is not a list of segments; send a JSON list of objects \(example).")
        }
        guard elements.count <= Self.maxSegments else {
            throw AnswerError(
                "answer",
                "The answer has \(elements.count) segments; send at most \(Self.maxSegments), or cut shorter chunks.")
        }
        var (segments, seen): ([TimedSegment], Set<TimedSegment>) = ([], [])
        for (index, element) in elements.enumerated() {
            guard let given = segment(element) else {
                throw AnswerError("answer.\(index)", "This is not a segment; send \(example), in whole milliseconds.")
            }
            guard seen.insert(given).inserted else {
                throw AnswerError("answer.\(index)", "The same segment appears twice; send it once.")
            }
            segments.append(try validated(given, at: "answer.\(index)", duration: context.duration ?? Self.maxTime))
        }
        let speakers = hasSpeakers ? Set(segments.map(\.track)).count : 0
        guard speakers <= Self.maxSpeakers else {
            throw AnswerError("answer", "The answer has \(speakers) speakers; use at most \(Self.maxSpeakers).")
        }
        return stored(segments).json
    }

    /// Numbers the speakers in the order in which they first speak.
    package func key(of answer: String) -> String {
        guard hasSpeakers else { return answer }
        var segments = segments(in: answer)
        let numbers = Self.trackNumbers(in: segments)
        for index in segments.indices { segments[index].track = Self.speaker(numbers[segments[index].track] ?? 0) }
        return value(of: segments).json
    }

    package func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision {
        replay(answers, policy: policy, openPrefix: 0).decision
    }

    package func replay(
        _ answers: [KeyedAnswer], policy: QuorumPolicy, openPrefix: Int
    ) -> (decision: QuorumDecision, votes: Int) {
        let quorum = quorum(answers, policy)
        let label = quorum.state == .settled ? stored(quorum.accepted).json : nil
        let outcome: QuorumOutcome =
            label.map { .settled(key: key(of: $0), support: max(quorum.resembling, policy.agree)) }
            ?? (quorum.state == .open ? .open(wanted: max(policy.agree - quorum.votes, 1)) : .contested)
        return (QuorumDecision(outcome, label: label, by: .segmentQuorum), quorum.votes)
    }

    package func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String { quorum(answers, policy).reason }

    package func details(of answers: [KeyedAnswer], policy: QuorumPolicy) -> JSONTree? {
        let quorum = quorum(answers, policy)
        return .object([
            "draft": stored(quorum.accepted), "undecided": stored(quorum.undecided),
            "tracks": .array(quorum.trackNames.map { .object($0.mapValues(JSONTree.string)) }),
        ])
    }

    package func agreedParts(of answers: [KeyedAnswer], policy: QuorumPolicy) -> String? {
        let accepted = quorum(answers, policy).accepted
        return accepted.isEmpty ? nil : stored(accepted).json
    }

    package func plurality(of answers: [KeyedAnswer], policy: QuorumPolicy) -> Plurality? {
        // Empty answers outvote the frames that have no quorum on either side.
        let padding = [KeyedAnswer](repeating: ("[]", "[]"), count: max(2 * policy.agree - 1 - answers.count, 0))
        let votes = answers + padding
        var quorum = quorum(
            votes, QuorumPolicy(clampingAgree: policy.agree, max: votes.count, matching: Matching(policy)))
        let (support, isTied) = quorum.acceptLeaders()
        return Plurality(label: stored(quorum.accepted).json, support: support, isTied: isTied)
    }

    package func omitsMarks(_ label: String, of answers: [String], agree: Int) -> Bool {
        func frames(_ answer: String) -> [MarkedFrames] { MarkedFrames.tracks(of: segments(in: answer)) }
        return UnassignedSound.gaps(
            in: frames(label).flatMap(\.runs), answers: answers.map(frames), agree: agree,
            collar: settings.matching.collar / MarkedFrames.milliseconds
        ).contains(where: \.isMarked)
    }

    package func supports(_ key: String, label: String) -> Bool {
        score(key, truth: label) >= settings.matching.minSimilarity
    }

    /// No two people set every edge to the same millisecond.
    package func confirms(_ key: String, decision: String) -> Bool { supports(key, label: decision) }

    package func isCorrect(_ key: String, truth: String) -> Bool {
        differOnlyAtEdges(key, truth, by: settings.matching.collar)
    }

    /// A vote rounds the edges to frames, which is no change.
    package func isChanged(_ key: String, from draft: String) -> Bool { !differOnlyAtEdges(key, draft, by: 0) }

    /// Whether all that only one of them marks is a short stretch beside one that both mark, on the same track.
    private func differOnlyAtEdges(_ key: String, _ other: String, by collar: Int) -> Bool {
        guard key != other else { return true }
        var votes = TrackVotes(hasSpeakers: hasSpeakers, agree: 2)
        for answer in [other, key] { votes.add(MarkedFrames.tracks(of: segments(in: answer))) }
        return votes.tracks.allSatisfy { $0.verdict(collar: collar / MarkedFrames.milliseconds).undecided.isEmpty }
    }

    /// The F1 score of the frames, with the speakers matched optimally.
    package func score(_ key: String, truth: String) -> Double {
        guard key != truth else { return 1 }
        return TrackVotes(reference: segments(in: truth), hasSpeakers: hasSpeakers)
            .similarity(of: MarkedFrames.tracks(of: segments(in: key)))
    }

    package func confusions(_ key: String, _ other: String) -> [(String, String)] {
        Self.soleDifference(labels(in: key), labels(in: other))
    }

    package func labels(in answer: String) -> Set<String> { hasSpeakers ? [] : Set(segments(in: answer).map(\.track)) }

    package func replacingLabels(in answer: String, by successors: [String: String]) -> String {
        guard !successors.isEmpty, labels(in: answer).contains(where: { successors[$0] != nil }) else { return answer }
        let renamed = segments(in: answer).map {
            TimedSegment(start: $0.start, end: $0.end, track: successors[$0.track] ?? $0.track)
        }
        return stored(Array(Set(renamed))).json
    }

    package func positions(of label: String, in answer: String) -> [Int?] {
        SegmentOverlaps(of: segments(in: answer), with: segments(in: label), hasSpeakers: hasSpeakers).closest
    }

    package func cutting(_ transcripts: [[String?]], of answers: [String], at label: String, guides: Int)
        -> [[String?]]?
    {
        let label = segments(in: label)
        let overlaps = answers.map { SegmentOverlaps(of: segments(in: $0), with: label, hasSpeakers: hasSpeakers) }
        return TrackTranscript.cut(transcripts, by: overlaps, guides: guides, collar: settings.matching.collar)
    }

    private func quorum(_ answers: [KeyedAnswer], _ policy: QuorumPolicy) -> SegmentQuorum {
        SegmentQuorum(
            answers.map { segments(in: $0.answer) }, hasSpeakers: hasSpeakers, policy: policy,
            matching: settings.matching)
    }

    private func segment(_ value: JSONTree) -> TimedSegment? {
        let times = -Self.maxTime...Self.maxTime
        guard let start = value["start"]?.integer, let end = value["end"]?.integer, value.members?.count == 3,
            let track = value[trackMember]?.text, times.contains(start), times.contains(end)
        else { return nil }
        return TimedSegment(start: start, end: end, track: track)
    }

    private func validated(_ segment: TimedSegment, at path: String, duration: Int) throws(AnswerError) -> TimedSegment
    {
        let (start, end, name) = (segment.start, segment.end, segment.track)
        guard end > start else {
            throw AnswerError(
                "\(path).end", "The segment from \(start) to \(end) ms has no length; end it after its start.")
        }
        // A label may end with the frame in which the recording does.
        guard start >= 0, end < duration + MarkedFrames.milliseconds else {
            throw AnswerError(
                path + (start < 0 ? ".start" : ".end"),
                "The segment from \(start) to \(end) ms is not within the recording; use times from 0 to \(duration) ms."
            )
        }
        guard hasSpeakers else {
            return TimedSegment(start: start, end: end, track: try settings.schema.label(name, at: "\(path).label"))
        }
        guard !name.allSatisfy(\.isWhitespace), name.unicodeScalars.count <= Self.maxNameLength,
            !name.contains(where: \.isNewline), !name.unicodeScalars.contains(where: { $0 < " " })
        else {
            throw AnswerError(
                "\(path).speaker", "Name the speaker in one line of 1 to \(Self.maxNameLength) characters.")
        }
        return segment
    }

    /// Sorts by time, and never by a speaker's name.
    private func stored(_ segments: [TimedSegment]) -> JSONTree {
        guard hasSpeakers else { return value(of: segments.sorted()) }
        return value(of: segments.tracks.joined().sorted { ($0.start, $0.end) < ($1.start, $1.end) })
    }

    private static func trackNumbers(in segments: [TimedSegment]) -> [String: Int] {
        Dictionary(uniqueKeysWithValues: segments.tracks.enumerated().map { ($1[0].track, $0) })
    }
}
