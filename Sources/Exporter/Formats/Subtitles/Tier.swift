internal import QuorumCore
internal import ServiceRecords
internal import TextAlignment

/// A layer of a TextGrid or an ELAN document. Its intervals are in order, have a length, and do not overlap.
struct Tier {
    struct Interval {
        var start: CueTime
        var end: CueTime
        let text: String
        var isEstimated = false
    }

    static let wordsNote =
        "Where word times are known, `NAME - words` has them, and `NAME - notes` marks those that are estimated."
    /// ELAN counts milliseconds.
    private static let minMicroseconds = 1000

    let name: String
    var intervals: [Interval]

    /// A tier for each speaker or label, and a further one for cues that overlap. If any cue has word times, the tiers
    /// of their words follow.
    static func all(of cues: [Cue]) -> [Tier] {
        var tracks: [(name: String, cues: [Cue])] = []
        var indices: [String: [Int]] = [:]
        // Only the speakers of different tasks have to be told apart.
        let isOneTask = Set(cues.map(\.example.chunk.ordinal)).count == 1
        for cue in cues {
            let speaker = (isOneTask ? cue.example.utterance?.track : nil) ?? cue.example.trackName
            let own = indices[speaker, default: []]
            if let free = own.first(where: { tracks[$0].cues.last?.end ?? .zero <= cue.start }) {
                tracks[free].cues.append(cue)
            } else {
                indices[speaker, default: []].append(tracks.count)
                tracks.append((own.isEmpty ? speaker : "\(speaker) (\(own.count + 1))", [cue]))
            }
        }
        let tiers = tracks.map { name, cues in
            Tier(name: name, intervals: cues.map { Interval(start: $0.start, end: $0.end, text: $0.text) })
        }
        return cues.contains(where: \.example.hasWordTimes) ? tiers + tracks.flatMap(wordTiers) : tiers
    }

    private static func wordTiers(of name: String, _ cues: [Cue]) -> [Tier] {
        let words = separated(cues.flatMap(\.example.listedWords).map(Interval.init))
        let notes = words.filter(\.isEstimated).map { Interval(start: $0.start, end: $0.end, text: "estimated") }
        return [Tier(name: "\(name) - words", intervals: words), Tier(name: "\(name) - notes", intervals: notes)]
            .filter { !$0.intervals.isEmpty }
    }

    /// Ends each word where the next begins, at the latest. One without a length takes it from the word before it.
    private static func separated(_ intervals: [Interval]) -> [Interval] {
        var words = intervals.sorted { $0.start < $1.start }
        var next = Int.max
        for index in words.indices.reversed() {
            let (start, end) = (words[index].start.microseconds, words[index].end.microseconds)
            // The earlier words need room after zero.
            let newEnd = max(min(end, next), (index + 1) * minMicroseconds)
            next = max(min(start, newEnd - minMicroseconds), index * minMicroseconds)
            if next != start || end - newEnd > 10 * minMicroseconds { words[index].isEstimated = true }
            (words[index].start, words[index].end) = (CueTime(microseconds: next), CueTime(microseconds: newEnd))
        }
        return words
    }
}

extension Tier.Interval {
    init(_ word: TimedWords.Word) {
        self.init(
            start: CueTime(seconds: max(word.start, 0)), end: CueTime(seconds: max(word.end, 0)), text: word.text,
            isEstimated: word.isEstimated)
    }
}
