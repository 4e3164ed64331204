internal import QuorumCore

/// Tells tiers of speech from others by their intervals, where their names do not.
extension Tier {
    private static let activityLabels: Set = [
        "silent", "sounding", "silence", "sound", "speech", "nonspeech", "non-speech", "pause", "noise", "music",
    ]

    /// Whether it only numbers its intervals, as in `story.001`, or says where there is sound.
    var holdsCodes: Bool {
        let stems = Set(intervals.map { $0.text.filter { !$0.isNumber } })
        let areNumbered =
            stems.count == 1 && content != .speakers
            && intervals.allSatisfy {
                $0.text.last?.isNumber == true && (intervals.count > 2 || !$0.text.contains(" "))
            }
            && Set(intervals.map(\.text)).count == intervals.count
        return areNumbered
            || content == .unknown && intervals.count > 1
                && intervals.allSatisfy { Self.activityLabels.contains($0.text.lowercased()) }
    }

    fileprivate var speech: [ClosedRange<Double>] {
        intervals.filter { !RecogniserMarks.isPause($0.text) && !$0.text.letters.isEmpty }.map(\.time)
    }
}

extension [Tier] {
    /// All pairs among this many tiers are compared.
    private static let maxCompared = 64

    /// Throws if a tier accompanies another as a translation or a layer of labels does, and as no second speaker would.
    func checkThatSpeakersTakeTurns(in text: TranscriptText) throws(TranscriptError) {
        let times = prefix(Self.maxCompared).map(\.speech)
        for first in times.indices {
            for second in times.indices[(first + 1)...]
            where !(self[first].namesSpeaker && self[second].namesSpeaker)
                && (Self.accompanies(times[first], times[second]) || Self.accompanies(times[second], times[first]))
            {
                throw text.error(
                    "the tiers \([self[first].name, self[second].name].quoted) cover the same times, so one may be a "
                        + "translation or labels; remove those without speech, or choose those with speech with "
                        + "\(option: .tier)")
            }
        }
    }

    /// Whether nearly all of `own` have the bounds of one of `others`, or lie within those and fill much of them. A
    /// listener's "mhm" does neither.
    private static func accompanies(_ own: [ClosedRange<Double>], _ others: [ClosedRange<Double>]) -> Bool {
        func length(_ time: ClosedRange<Double>) -> Double { time.upperBound - time.lowerBound }
        var (left, right, shared, equal) = (own[...], others[...], 0.0, 0)
        while let a = left.first, let b = right.first {
            shared += length(a.clamped(to: b))
            if abs(a.lowerBound - b.lowerBound) + abs(a.upperBound - b.upperBound) < 0.05 { equal += 1 }
            if a.upperBound < b.upperBound { left.removeFirst() } else { right.removeFirst() }
        }
        return 5 * equal > 4 * own.count
            || own.count > 1 && shared > 0.85 * own.map(length).reduce(0, +)
                && shared > 0.4 * others.map(length).reduce(0, +)
    }
}
