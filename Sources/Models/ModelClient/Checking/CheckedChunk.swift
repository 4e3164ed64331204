import Consensus
import QuorumCore
import ServiceRecords
import TextAlignment

/// A chunk and a transcribing model's outcome for it, after `SpeechCheck`.
struct CheckedChunk {
    private(set) var item: ModelItem
    private(set) var outcome: ModelOutcome
    /// In seconds of the chunk. Nil if there is nothing to compare, as after a failure.
    private let transcript: Transcript?
    /// The question whose answer is the transcript alone, so that repeats can be cut from it. Nil for segments.
    private let question: QuestionSettings?

    /// Checks the outcomes of one request. Sets the items' places, and gives a transcript with a place the score 0.
    static func all(of items: [ModelItem], outcomes: [ModelOutcome], form: Form) -> [CheckedChunk] {
        // With word times, adjacent chunks are checked together, because a loop or a missed sentence can span a cut.
        var windows: [[CheckedChunk]] = []
        for chunk in zip(items, outcomes).map({ CheckedChunk($0, outcome: $1, form: form) }) {
            if let last = windows.last?.last, chunk.item.follows(last.item), last.joinsWindow, chunk.joinsWindow {
                windows[windows.count - 1].append(chunk)
            } else {
                windows.append([chunk])
            }
        }
        return windows.flatMap { $0[0].item.lacksSpeech ? [$0[0].checkedWithoutSpeech()] : checked($0, form: form) }
    }

    private init(_ item: ModelItem, outcome: ModelOutcome, form: Form) {
        self.item = item
        self.outcome = outcome
        question = SegmentDraft.all(of: form).isEmpty ? form.mainTranscription : nil
        switch outcome {
        case .empty: transcript = Transcript(words: [])
        case .silent, .failed: transcript = nil
        case .answer(let answer):
            if let question {
                let text = form.bareQuestion != nil ? answer.label : FormAnswer(answer.label)[question, 0]
                transcript = Transcript(text ?? "", of: answer)
            } else {
                transcript = Self.transcript(ofSegments: answer.timing)
            }
        }
    }

    private var joinsWindow: Bool { transcript?.isTimed == true && !item.lacksSpeech }

    /// Returns nil if the segments have no text, as from a model that only tells speakers apart.
    private static func transcript(ofSegments timing: [TimedText]) -> Transcript? {
        let transcript = Transcript(
            words: timing.map {
                Transcript.Word(
                    scalars: Array($0.text.unicodeScalars), followsSpace: true, time: $0.middle,
                    extent: $0.start...$0.end)
            })
        return transcript.hasSpeech ? transcript : nil
    }

    /// Leaves out words that a model has invented for music or noise. Any others are listed, and keep their score.
    private func checkedWithoutSpeech() -> CheckedChunk {
        guard let transcript, transcript.hasSpeech, let activity = item.activity else { return self }
        var chunk = self
        if SpeechCheck(activity).fillsSounds(transcript) {
            chunk.item.places = [PlaceToCheck(kind: .tooManyWords, start: 0, end: activity.bounds.upperBound)]
        } else {
            chunk.outcome = .silent
        }
        return chunk
    }

    private static func checked(_ window: [CheckedChunk], form: Form) -> [CheckedChunk] {
        guard window.allSatisfy({ $0.transcript != nil }), let activity = window.map(\.item).activity else {
            return window
        }
        let durations = window.map { $0.item.audio?.duration ?? 0 }
        let starts = durations.reduce(into: [0.0]) { $0.append($0[$0.count - 1] + $1) }
        let given = Transcript(words: zip(window, starts).flatMap { $0.transcript?.moved(by: $1).words ?? [] })
        let (kept, places) = SpeechCheck(activity).checked(given)
        let parts = kept.spokenLength < given.spokenLength ? kept.divided(amongChunksOf: durations) : nil
        return window.indices.map { index in
            var chunk = window[index]
            let own = places.compactMap { $0.moved(by: -starts[index]).part(within: 0...durations[index]) }
            chunk.record(own, transcript: parts?[index], form: form)
            return chunk
        }
    }

    /// - Parameter transcript: The words that are left of the chunk, if repeats were cut from its window.
    private mutating func record(_ places: [PlaceToCheck], transcript: Transcript?, form: Form) {
        item.places = (item.places + places).joined()
        guard case .answer(var answer) = outcome else { return }
        item.places = (item.places + answer.cutLoops).joined()
        if let question, let transcript {
            guard case .answer(var shortened) = transcript.outcome else {
                outcome = transcript.outcome
                return
            }
            var values = form.bareQuestion != nil ? FormAnswer() : FormAnswer(answer.label)
            values[question] = [shortened.label]
            shortened.label = form.answer(of: values)
            answer = shortened
        }
        // A model is very sure of the words that it repeats, and its score says nothing of those that it left out.
        if !item.places.isEmpty { answer.score = 0 }
        outcome = .answer(answer)
    }
}
