internal import QuorumCore
internal import TextAlignment

extension Example {
    /// Whether its answer is what is said in its audio.
    var isTranscript: Bool {
        let isAsked = task.view.question?.kind == .transcription || utterance != nil && task.view.words != nil
        return isAsked && audio != nil && !answer.isEmpty
    }

    /// Its transcribed segments, or else itself if it is a transcript.
    var transcripts: [Example] { (segments ?? [self]).filter(\.isTranscript) }

    /// When somebody speaks in its audio, in seconds of the source.
    var activity: SpeechActivity? { task.activity?.clamped(to: bounds.start...max(bounds.start, bounds.end)) }

    /// The words of its transcript, in seconds of the source.
    var timedWords: TimedWords {
        let time = bounds.start...max(bounds.start, bounds.end)
        var timings = task.timings
        // People have settled where a segment ends, whereas the cut between two chunks may go through a word.
        if utterance != nil {
            timings = timings.map { timing in
                let own = timing.parts.filter { $0.end > time.lowerBound && $0.start < time.upperBound }
                return Timing(own.map { $0.clamped(to: time) }, from: timing.origin)
            }
        }
        return TimedWords(PlainText.singleLine(answer), during: time, timings: timings, activity: activity)
    }

    /// The same for lists of words. If nothing is known of their times, the text is divided only at spaces.
    var listedWords: [TimedWords.Word] {
        guard isTranscript else { return [] }
        if !task.timings.isEmpty, case let timed = timedWords, timed.isAnchored { return timed.words }
        let start = max(bounds.start, 0)
        return TimedWords.estimating(
            PlainText.words(answer), during: start...max(bounds.end, start), activity: activity)
    }

    var hasWordTimes: Bool { isTranscript && !task.timings.isEmpty && timedWords.hasWordTimes }

    /// Says how many of `listedWords` have estimated times.
    var wordTimesCaveat: Message? {
        let estimated = transcripts.filter { $0.listedWords.contains(where: \.isEstimated) }
        guard !estimated.isEmpty else { return nil }
        return estimated.allSatisfy(\.hasWordTimes)
            ? "the times of corrected words are estimated from the words around them"
            : "word times are estimated. To measure them, export with Whisper's word times (align)"
    }
}

extension ExportColumn {
    static let wordTimes = ExportColumn(
        "word_times",
        .list(
            of: .structure([
                ColumnField("word", .string), ColumnField("start", .float64), ColumnField("end", .float64),
                ColumnField("estimated", .bool),
            ])), ExtraColumn.wordTimes.summary.text
    ) { record in
        func seconds(_ time: Double) -> ColumnValue { .float64((time * 1e6).rounded() / 1e6) }
        return .list(
            record.example.listedWords.map {
                .structure([
                    ("word", .string($0.text)), ("start", seconds($0.start)), ("end", seconds($0.end)),
                    ("estimated", .bool($0.isEstimated)),
                ])
            })
    }
}
