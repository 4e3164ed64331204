internal import QuorumCore
internal import ServiceRecords
internal import TextAlignment

/// The words of a task's corrected captions, with their times in seconds of the recording.
///
/// `TimedWords` carries the draft's times over, as in an export. However, it keeps typed words near the draft's words,
/// and a correction often means that the model has lost the speech there. So each run of typed words is placed again,
/// between the unchanged words around it.
struct CorrectedWords {
    /// The seconds that a character takes to say. Speech that implies another pace is not that of the words.
    private static let plausiblePace = 0.02...0.25
    /// How far the speech of a word can reach beyond the time that a model gives it.
    private static let maxWordEdgeSeconds = 0.4
    /// Fewer words belong to their neighbours, unless the chunker found speech for them.
    private static let minUtteranceWords = 4

    private let time: ClosedRange<Double>
    private let pauses: [Range<Double>]
    /// The places to check whose text has changed.
    private let places: [ClosedRange<Double>]
    /// The words whose start and end the model gave.
    private let draft: [TimedText]
    private var words: [TimedWords.Word]

    init(
        _ text: String, during time: ClosedRange<Double>, draft parts: [TimedText], pauses: [Range<Double>],
        places: [PlaceToCheck]
    ) {
        let carried = TimedWords(
            text, during: time, timings: [Timing(parts, from: .file)],
            activity: SpeechActivity(during: time, pauses: pauses)
        ).words
        let draft = parts.filter { $0.kind == .word }
        self.time = time
        self.pauses = pauses
        self.draft = draft
        self.places = places.compactMap { $0.part(within: time) }.map { $0.start...$0.end }.filter { place in
            let now = carried.filter { place.contains($0.middle) }.map(\.text)
            return now.letters != draft.filter { place.contains($0.middle) }.map(\.text).letters
        }
        words = carried
        for index in words.indices where self.places.contains(where: { $0.contains(carried[index].middle) }) {
            words[index].isEstimated = true
        }
        for run in words.indices.split(whereSeparator: { !words[$0].isEstimated }) { place(run) }
    }

    var timing: [TimedText] {
        words.map { TimedText($0.text, start: $0.start, end: $0.end, kind: $0.isEstimated ? .estimatedWord : .word) }
    }

    private mutating func place(_ run: Range<Int>) {
        guard let activity = activity(of: run) else { return }
        let estimates = TimedWords.estimating(words[run].map(\.text), during: activity.bounds, activity: activity)
        words.replaceSubrange(run, with: estimates)
    }

    /// Returns when a run of typed words is spoken, or nil if nothing is known that would improve on its times.
    private func activity(of run: Range<Int>) -> SpeechActivity? {
        let start = run.lowerBound > 0 ? words[run.lowerBound - 1].end : time.lowerBound
        let end = run.upperBound < words.count ? words[run.upperBound].start : time.upperBound
        guard start < end else { return nil }
        let room = start...end
        let length = words[run].map(\.text).length

        // Outside a place to check, words take the time of those that they replace, unless they are far longer.
        let replaced = draft.filter { room.contains($0.middle) }
        if let first = replaced.first, let last = replaced.last, !places.contains(where: room.overlaps),
            case let replacedLength = replaced.map(\.text).length, length <= 2 * replacedLength
        {
            guard replaced.count != run.count, replacedLength <= 3 * length else { return nil }
            let own = (first.start...max(first.start, last.end)).clamped(to: room)
            return SpeechActivity(during: own, pauses: pauses)
        }

        let speech = pauses.gaps(in: room).filter {
            $0.seconds > Self.maxWordEdgeSeconds || $0.lowerBound > start && $0.upperBound < end
        }
        if let first = speech.first, let last = speech.last, Self.plausiblePace.contains(speech.seconds / length) {
            return SpeechActivity(during: first.lowerBound...last.upperBound, pauses: pauses)
        }
        // The chunker can miss a faint voice, as the model did.
        let fillsRoom = run.count >= Self.minUtteranceWords && (end - start) / length <= Self.plausiblePace.upperBound
        return fillsRoom ? SpeechActivity(during: room, pauses: []) : nil
    }
}

extension TimedWords.Word {
    fileprivate var middle: Double { (start + end) / 2 }
}

extension [String] {
    /// The number of characters, with a space for each word.
    fileprivate var length: Double { Double(reduce(0) { $0 + $1.count + 1 }) }

    /// What is said, without case, punctuation and spaces.
    fileprivate var letters: String { joined().lowercased().filter { $0.isLetter || $0.isNumber } }
}
