internal import QuorumCore
internal import ServiceRecords

/// An example on its source's timeline.
struct Cue {
    let example: Example
    let start: CueTime
    let end: CueTime

    /// A segment without words shows its track, as a tag if it could be taken for a transcript.
    var text: String {
        guard example.answer.isEmpty, let track else { return example.answer }
        return example.task.view.words == nil ? track : "[\(track)]"
    }

    /// Who says a segment's words.
    var voice: String? { example.answer.isEmpty ? nil : track }

    /// A name that is short enough to show. After a source's first chunk, speakers have the number of theirs.
    private var track: String? {
        guard let utterance = example.utterance else { return nil }
        let (name, chunk) = (PlainText.singleLine(utterance.track), example.chunk.ordinal)
        return utterance.isLabeled || chunk == 0 ? name : "\(name) (\(chunk + 1))"
    }

    /// Places examples in order of time, so that no cue starts before zero or rounds to no length. Cues overlap only
    /// where their audio does.
    static func sequence(of examples: [Example]) -> [Cue] {
        var last: (sample: Int64?, end: CueTime) = (nil, .zero)
        return examples.sorted { $0.audio?.startSample ?? 0 < $1.audio?.startSample ?? 0 }.map { example in
            let follows = (example.audio?.startSample ?? 0) >= last.sample ?? 0
            let start = max(CueTime(seconds: example.bounds.start), follows ? last.end : .zero)
            let end = max(CueTime(seconds: example.bounds.end), CueTime(microseconds: start.microseconds + 1000))
            last = (example.audio?.endSample, end)
            return Cue(example: example, start: start, end: end)
        }
    }
}

/// A time in whole microseconds, which is precise enough to identify a sample.
struct CueTime: Comparable {
    static let zero = CueTime(microseconds: 0)

    let microseconds: Int

    var milliseconds: Int { (microseconds + 500) / 1000 }

    /// Seconds with six decimal places.
    var decimal: String { "\(microseconds / 1_000_000).\((microseconds % 1_000_000).zeroPadded(to: 6))" }

    /// `HH:MM:SS`, followed by the decimal mark and the nearest millisecond.
    func clock(decimalMark: Character) -> String {
        let (seconds, milliseconds) = self.milliseconds.quotientAndRemainder(dividingBy: 1000)
        let fields: [Int] = [seconds / 3600, seconds / 60 % 60, seconds % 60]
        let time = fields.map { $0.zeroPadded(to: 2) }.joined(separator: ":")
        return "\(time)\(decimalMark)\(milliseconds.zeroPadded(to: 3))"
    }

    static func < (lhs: CueTime, rhs: CueTime) -> Bool { lhs.microseconds < rhs.microseconds }
}

extension CueTime {
    init(seconds: Double) { self.init(microseconds: Int((seconds * 1e6).rounded())) }
}
