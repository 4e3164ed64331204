internal import QuorumCore
internal import TextAlignment

/// A format of subtitles, which has a cue for each example or, in the style `captions`, cues within limits.
protocol SubtitleFormat: TimelineFormat {
    /// Nil for a cue for each example.
    var limits: CaptionLimits? { get }

    /// A text as players show it, which is what the limits apply to.
    static func shown(_ text: String, of voice: String?) -> String

    static func document(of captions: [Caption]) -> String
}

extension SubtitleFormat {
    static func usesWordTimes(with options: ExportOptions) -> Bool { options.captions != nil }

    static func caveat(forTimesOf example: Example, options: ExportOptions) -> Message? {
        guard let limits = options.captions,
            example.transcripts.contains(where: { Caption.needsEstimates(for: $0.timedWords, within: limits) })
        else { return nil }
        return "cues are divided at estimated times. To measure them, export with Whisper's word times (align)"
    }

    static func shown(_ words: [TimedWords.Word], of voice: String?) -> [TimedWords.Word] {
        words.enumerated().flatMap { index, word -> [TimedWords.Word] in
            let parts = PlainText.words(shown(word.text, of: index == 0 ? voice : nil))
            return parts.enumerated().map { number, text in
                var part = TimedWords.Word(
                    text, followsSpace: number > 0 || word.followsSpace, start: word.start,
                    end: number + 1 == parts.count ? word.end : word.start)
                (part.cue, part.isEstimated) = (word.cue, word.isEstimated)
                return part
            }
        }
    }

    func document(of cues: [Cue], in source: Source) -> String {
        guard let limits else { return Self.document(of: cues.map(Self.whole)) }
        // A segment is a turn of its own, whereas a speaker's sentence can go on in their next chunk.
        let turns = Dictionary(grouping: cues.filter(\.example.isTranscript)) {
            $0.example.utterance == nil ? "\($0.example.audio?.channel ?? 0) \($0.example.speaker)" : $0.example.key
        }
        var captions = cues.filter { !$0.example.isTranscript }.map(Self.whole)
        for (_, turn) in turns.sorted(by: { $0.key < $1.key }) {
            let passages = turn.map { Self.shown($0.example.timedWords.words, of: $0.voice) }
            for var caption in Caption.cut(passages, within: limits) {
                caption.voice = turn[0].voice
                captions.append(caption)
            }
        }
        return Self.document(of: Caption.timeline(of: captions, duration: source.duration ?? 0))
    }

    private static func whole(_ cue: Cue) -> Caption {
        Caption(
            text: shown(PlainText.paragraph(cue.text), of: cue.voice), start: cue.start.milliseconds,
            end: cue.end.milliseconds, isGiven: true, id: cue.example.key, voice: cue.voice)
    }
}
