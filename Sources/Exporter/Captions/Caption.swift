internal import Documents
internal import TextAlignment
internal import Transcripts

/// A cue of a subtitle file.
struct Caption {
    /// A briefer cue stays on the screen for this long, if the next one leaves room.
    static let readableMilliseconds = 1000
    /// Most viewers read 17 Latin characters a second, which is a line in this time.
    private static let millisecondsPerLine = 2471
    /// A briefer cue delays the next one.
    private static let minMilliseconds = 300
    /// No cue stays on the screen during a pause this long.
    private static let maxPauseSeconds = 1.5
    /// Cues that overlap by more than this are of people who speak at once.
    private static let maxDelayMilliseconds = 1000

    let text: String
    /// Milliseconds.
    var start: Int
    var end: Int
    /// Whether it has the times of an imported cue, which are not improved on.
    var isGiven = false
    var id: String?
    var voice: String?

    /// Cuts what one speaker says into cues. Imported cues are divided where they break the limits, but never joined.
    ///
    /// - Parameter passages: The words of each chunk, in order of time. A cue can go on into the next chunk.
    static func cut(_ passages: [[TimedWords.Word]], in language: String?, within limits: CaptionLimits) -> [Caption] {
        let sentences = SentenceBreaker(language: language.flatMap(LanguageCode.primary))
        var runs: [[TimedWords.Word]] = []
        for passage in passages {
            for (index, word) in passage.enumerated() {
                if let last = runs.last?.last, mayShareCue(last, word, isAtCut: index == 0) {
                    runs[runs.count - 1].append(index == 0 ? word.following(last) : word)
                } else {
                    runs.append([word])
                }
            }
        }
        var captions = runs.sorted { $0[0].start < $1[0].start }.flatMap { run in
            CaptionCutter(
                units: CaptionUnit.all(of: run, sentences: sentences, within: limits), limits: limits,
                isGiven: run[0].cue != nil
            )
            .captions
        }
        let spokenEnds = captions.map(\.end)
        for index in captions.indices {
            var caption = captions[index]
            if index > 0, !caption.isGiven, spokenEnds[index - 1] - caption.start <= maxDelayMilliseconds {
                caption.start = max(caption.start, captions[index - 1].end)
            }
            let length = max(caption.end - caption.start, caption.isGiven ? 1 : minMilliseconds)
            caption.end = caption.start + min(length, limits.milliseconds)
            captions[index] = caption
        }
        return captions
    }

    private static func mayShareCue(_ last: TimedWords.Word, _ next: TimedWords.Word, isAtCut: Bool) -> Bool {
        // Between estimated words, the cut of two chunks is the only time that is known.
        guard last.cue == next.cue, !(isAtCut && last.isEstimated && next.isEstimated) else { return false }
        if last.cue != nil, !isAtCut { return true }
        return next.start - last.end < maxPauseSeconds
            && (last.start - next.start) * 1000 <= Double(maxDelayMilliseconds)
    }

    /// Puts the cues of all speakers in order, and lets brief or fast ones use the silence after them.
    ///
    /// - Parameter duration: The seconds of the recording.
    static func timeline(of cues: [Caption], duration: Double, within limits: CaptionLimits) -> [Caption] {
        var captions = cues.sorted { $0.start < $1.start }
        let nextStarts = captions.dropFirst().map(\.start) + [Int(duration * 1000)]
        for (index, next) in zip(captions.indices, nextStarts) where !captions[index].isGiven {
            let wanted = min(captions[index].readingMilliseconds, limits.milliseconds)
            captions[index].end = max(captions[index].end, min(captions[index].start + wanted, next))
        }
        return captions
    }

    private var readingMilliseconds: Int {
        let usual = CaptionLimits()
        return max(Self.readableMilliseconds, usual.width(of: text) * Self.millisecondsPerLine / usual.lineWidth + 1)
    }

    /// Whether cutting would start or end a cue at a time that nobody gave.
    static func needsEstimates(for timed: TimedWords, in language: String?, within limits: CaptionLimits) -> Bool {
        !timed.hasWordTimes
            && cut([timed.words], in: language, within: limits).count > Set(timed.words.map(\.cue)).count
    }

    /// The line with its start and its end.
    func times(decimalMark: Character) -> String {
        [start, end].map { CueTime(microseconds: $0 * 1000).clock(decimalMark: decimalMark) }.joined(separator: " --> ")
    }
}
