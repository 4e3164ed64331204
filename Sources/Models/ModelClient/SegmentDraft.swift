import Consensus
import QuorumCore
import ServiceRecords
import Transcripts

/// Turns what a model has heard into an answer to a form: segments, and their words if the form asks for those.
struct SegmentDraft: Hashable {
    /// In milliseconds. Recognisers give some words no length, or place them after the end.
    private static let minLength = 10

    let question: QuestionSettings
    /// The transcription of each segment.
    let words: QuestionSettings?
    private let form: Form

    static func all(of form: Form) -> [SegmentDraft] {
        form.questions.filter { $0.kind == .segments }.map { segments in
            let words = form.questions.first {
                $0.kind == .transcription && $0.each == segments.name && $0.on == segments.on
            }
            return SegmentDraft(question: segments, words: words, form: form)
        }
    }

    /// Whether it needs only speech and speakers. A recogniser cannot choose among labels.
    var suitsRecogniser: Bool { question.labels.isEmpty || question.labels.count == 1 && words != nil }

    /// The answer has no score, because a recogniser's confidence says nothing about times and speakers.
    func outcome(of response: TranscriptionResponse, for chunk: AudioSpan) -> ModelOutcome {
        var heard = response.utterances
        guard !heard.isEmpty else {
            let detail = "it has no times, which segments need; choose Whisper or a model that tells speakers apart"
            return response.transcript.hasSpeech ? .failed(ModelProblem(.invalidResponse, detail: detail)) : .empty
        }
        for index in heard.indices where question.hasLabels { heard[index].speaker = question.labels[0] }
        do {
            var draft = ModelAnswer(label: try answer(of: heard, for: chunk))
            draft.timing = response.transcript.timing
            if draft.timing.isEmpty {
                draft.timing = heard.map { TimedText($0.text, start: $0.start, end: $0.end, kind: .cue) }
            }
            return .answer(draft)
        } catch {
            return .failed(error.problem)
        }
    }

    /// - Parameter heard: If the question has labels, they take the place of the speakers.
    func answer(of heard: [TimedTranscript.Segment], for chunk: AudioSpan) throws(ModelError) -> String {
        let duration = ChunkContent.audio(chunk).milliseconds ?? 0
        func milliseconds(_ seconds: Double) -> Int { Int(min(max(seconds * 1000, 0), Double(duration)).rounded()) }
        let soleTrack = question.labels.count == 1 ? question.labels[0] : SegmentQuestion.speaker(0)
        let parts = Dictionary(grouping: heard) { part -> TimedSegment in
            let start = max(0, min(milliseconds(part.start), duration - Self.minLength))
            let end = max(milliseconds(part.end), start + Self.minLength)
            return TimedSegment(start: start, end: end, track: part.speaker ?? soleTrack)
        }.sorted { $0.key < $1.key }
        let texts = parts.map {
            $0.value.flatMap { $0.text.split(whereSeparator: \.isWhitespace) }.joined(separator: " ")
        }
        var answer = FormAnswer()
        answer.members[question.name] = (question.question as? SegmentQuestion)?.value(of: parts.map(\.key))
        for (asked, values) in [(words, texts), (form.mainTranscription, [texts.joined(separator: " ")])] {
            guard let asked else { continue }
            answer[asked] = values.enumerated().map {
                answer.asks(asked, about: $0, of: form, isPartial: true) ? $1 : nil
            }
        }
        do {
            let context = AnswerContext(metadata: chunk.metadata, duration: duration, purpose: .prediction)
            return try FormQuestion(form, agree: 1).canonical(answer.json, in: context)
        } catch {
            throw ModelError(.invalidResponse, detail: error.message)
        }
    }
}
