internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import ServiceRecords
internal import Transcripts

/// An answer to a form with segments, in the times of a whole recording. Every format of segments is read into one.
struct RecordingTimeline: Sendable {
    /// A segment, with what is said about it.
    struct Mark: Sendable {
        /// Its text answers `Form.transcription(of:)`.
        let utterance: Utterance
        let track: String
        /// The answers to the other questions about each segment.
        var values: [String: JSONTree] = [:]
    }

    /// By the name of their question.
    var marks: [String: [Mark]] = [:]
    /// Relations between the marks, and answers about the whole recording.
    var others: [String: JSONTree] = [:]
    var score: Double?
    /// The stretches about which it says nothing.
    var exclusions: [Range<Double>] = []

    var utterances: [Utterance] { marks.values.joined().map(\.utterance) }

    func namesSpeakers(in form: Form) -> Bool {
        marks.contains { name, marks in
            form[question: name]?.hasLabels == false
                && marks.contains { !$0.track.hasPrefix(TimedTranscript.unnamedSpeaker) }
        }
    }
}

extension RecordingTimeline {
    /// - Parameter answer: As if the recording were one task.
    init(_ answer: FormAnswer, to form: Form, row: Int, score: Double?) {
        self.init(others: answer.members, score: score)
        for question in form.questions {
            guard let reader = question.question as? SegmentQuestion,
                let value = others.removeValue(forKey: question.name)
            else { continue }
            var lists: [String: [JSONTree]] = [:]
            for child in form.questions where child.each == question.name {
                lists[child.name] = others.removeValue(forKey: child.name)?.elements
            }
            let words = form.transcription(of: question)?.name
            marks[question.name] = reader.segments(in: value.json).enumerated().map { index, segment in
                var values = lists.compactMapValues { $0.dropFirst(index).first }
                let text = words.flatMap { values.removeValue(forKey: $0) }?.cell ?? ""
                let time = Double(segment.start) / 1000..<Double(max(segment.start, segment.end)) / 1000
                return Mark(
                    utterance: Utterance(row: row, time: time, text: text), track: segment.track, values: values)
            }
        }
    }
}

extension Form {
    /// The question that asks for the words of each segment.
    func transcription(of segments: QuestionSettings) -> QuestionSettings? {
        questions.first { $0.each == segments.name && $0.kind == .transcription }
    }
}

extension Project {
    var asksForSegments: Bool { questions.contains { $0.kind == .segments } }
}
