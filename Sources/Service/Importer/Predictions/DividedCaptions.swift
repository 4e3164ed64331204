package import LabelStore
package import QuorumCore
internal import Transcripts

/// A recording's captions, divided among its tasks as an imported transcript is.
///
/// The drafts and the corrected captions come from the same division, so a label replaces exactly the words that its
/// annotator was shown.
package struct DividedCaptions {
    /// Stands for the task of a stretch that has none.
    private static let noTask = TaskID(0)
    /// The label of a task in which nobody speaks.
    private static let silenceTag = "[silence]"

    private let captions: CaptionTranscript
    private let tasks: RecordingTasks
    /// What is said in each chunk of `tasks`. An utterance's row is its index in the captions.
    private let shares: [[Utterance]]

    private init(_ captions: CaptionTranscript, among uploaded: [UploadedTask]) {
        let utterances = captions.chunks.enumerated().compactMap { Utterance(TimedTranscript.Segment($1), row: $0) }
        let end = captions.chunks.map(\.transcript.end).max() ?? 0
        let tasks = Self.fillingGaps(between: RecordingTasks(uploaded).chunks, until: end)
        let dealt = tasks.deal(utterances.map(tasks.divisible), mayEstimate: true)
        self.captions = captions
        self.tasks = tasks
        shares = dealt.shares.map(\.parts)
    }

    /// Returns each task's part of the captions. This is a `CaptionDivision`.
    package static func drafts(of captions: CaptionTranscript, for tasks: [UploadedTask]) -> [TaskID: CaptionDraft] {
        let divided = DividedCaptions(captions, among: tasks)
        var drafts: [TaskID: CaptionDraft] = [:]
        for (chunk, parts) in zip(divided.tasks.chunks, divided.shares) where chunk.task != noTask && !parts.isEmpty {
            let (text, words, score) = parts.joined
            drafts[chunk.task] = CaptionDraft(text: text, words: words, score: score, timing: parts.flatMap(\.timing))
        }
        return drafts
    }

    /// Returns the captions with each task's transcript in place of its draft, or nil if all are the same.
    ///
    /// Unchanged words keep their times, except in a place to check whose text has changed.
    package static func applying(_ corrections: CaptionCorrections, to captions: CaptionTranscript)
        -> CaptionTranscript?
    {
        DividedCaptions(captions, among: corrections.tasks).replacingDrafts(with: corrections.transcripts)
    }

    private func replacingDrafts(with transcripts: [TaskID: String]) -> CaptionTranscript? {
        let corrections = zip(tasks.chunks, shares).map { chunk, parts -> String? in
            let spoken = transcripts[chunk.task]?.replacing(Self.silenceTag, with: "").trimmed
            return spoken == parts.joined.text ? nil : spoken
        }
        guard corrections.contains(where: { $0 != nil }) else { return nil }
        let correctedRows = Set(zip(shares, corrections).flatMap { $1 == nil ? [] : $0.map(\.row) })
        var chunks = captions.chunks.enumerated().filter { !correctedRows.contains($0.offset) }.map { kept($1) }
        let pauses = pausesByTask()
        for (index, parts) in shares.enumerated() {
            let time = tasks.chunks[index].time
            if let text = corrections[index] {
                let timing = timing(ofCorrection: text, to: parts, during: time, pauses: pauses[index])
                chunks.append(chunk(saying: text, during: time, timing: timing, pauses: pauses[index]))
            } else {
                // These are the remains of chunks that reach into a corrected task.
                chunks += parts.filter { correctedRows.contains($0.row) }.map {
                    chunk(
                        saying: $0.text, during: $0.time.clamped(to: time), timing: timing(of: [$0]),
                        pauses: pauses[index])
                }
            }
        }
        return CaptionTranscript(
            chunks: chunks.sorted {
                ($0.transcript.end, $0.transcript.start) < ($1.transcript.end, $1.transcript.start)
            },
            language: captions.language, places: captions.places)
    }

    /// Returns an untouched chunk. A cue of an earlier release becomes its own timing, so that it stays as it is.
    private func kept(_ chunk: CaptionTranscript.Chunk) -> CaptionTranscript.Chunk {
        guard captions.isFromCues else { return chunk }
        let cue = TimedText(chunk.singleLine, start: chunk.transcript.start, end: chunk.transcript.end, kind: .cue)
        return CaptionTranscript.Chunk(cue, words: [CaptionTranscript.Word(cue, confidence: nil)])
    }

    private func timing(of parts: [Utterance]) -> [TimedText] {
        parts.flatMap(\.timing).filter { captions.isFromCues || $0.kind != .cue }
    }

    /// The cues of an earlier release come without pauses, and keep their times.
    private func timing(
        ofCorrection text: String, to parts: [Utterance], during time: Range<Double>, pauses: [Range<Double>]
    ) -> [TimedText] {
        guard !captions.isFromCues else { return timing(of: parts) }
        return CorrectedWords(
            text, during: time.lowerBound...time.upperBound, draft: timing(of: parts), pauses: pauses,
            places: captions.places
        ).timing
    }

    private func chunk(saying text: String, during time: Range<Double>, timing: [TimedText], pauses: [Range<Double>])
        -> CaptionTranscript.Chunk
    {
        CaptionTranscript.Chunk(
            TimedText(text, start: time.lowerBound, end: time.upperBound, kind: .cue),
            words: timing.map { CaptionTranscript.Word($0, confidence: nil) }, pauses: pauses)
    }

    private func pausesByTask() -> [[Range<Double>]] {
        var pauses = tasks.chunks.map { _ in [Range<Double>]() }
        for pause in captions.chunks.flatMap(\.pauses) {
            for index in tasks.indices(touching: pause) { pauses[index].append(pause) }
        }
        return pauses
    }

    /// Adds a chunk for each stretch without a task, so that the words in it stay in the captions.
    private static func fillingGaps(between chunks: [RecordingTasks.Chunk], until end: Double) -> RecordingTasks {
        var gaps: [RecordingTasks.Chunk] = []
        var reach = 0.0
        for time in chunks.map(\.time) + [end..<end] {
            if time.lowerBound - reach > RecordingTasks.precision {
                gaps.append(RecordingTasks.Chunk(task: noTask, time: reach..<time.lowerBound))
            }
            reach = max(reach, time.upperBound)
        }
        return RecordingTasks(chunks + gaps)
    }
}

extension RecordingTasks {
    /// Gives estimated word times to an utterance that `deal` would leave out, because it spans too many tasks.
    fileprivate func divisible(_ utterance: Utterance) -> Utterance {
        guard !utterance.hasWordTimes, indices(touching: utterance.time).count > Self.maxEstimatedTasks else {
            return utterance
        }
        var timed = utterance
        timed.words = utterance.estimatedWords
        return timed
    }
}

extension CaptionTranscript.Chunk {
    /// The transcript without the line breaks of a cue.
    fileprivate var singleLine: String {
        transcript.text.split(separator: "\n").reduce(into: "") { $0.appendWords(String($1)) }
    }
}

extension TimedTranscript.Segment {
    fileprivate init(_ chunk: CaptionTranscript.Chunk) {
        let words = chunk.words.map {
            TimedTranscript.Word(
                text: $0.timed.text.trimmed, start: $0.timed.start, end: $0.timed.end, score: $0.confidence)
        }
        self.init(
            start: chunk.transcript.start, end: chunk.transcript.end, text: chunk.singleLine, words: words,
            score: chunk.score)
    }
}
