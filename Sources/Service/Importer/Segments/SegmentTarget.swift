internal import QuorumCore
internal import Transcripts

/// The question that a file's utterances or events answer, and the track that each goes on.
struct SegmentTarget {
    let question: QuestionSettings
    let transcription: QuestionSettings?
    private let spelling: AnswerSpelling
    /// The label of all utterances, if the question asks where there is speech and the file does not name its labels.
    private var speech: String?

    /// Chooses the first question that has one of the file's names as a label, or else the one about speakers.
    ///
    /// - Parameter names: The speakers, labels and texts of the file.
    init?(in form: Form, names: Set<String>) {
        let candidates = form.questions.filter { $0.kind == .segments }.map { AnswerSpelling($0) }
        let named = candidates.first { each in each.question.hasLabels && names.contains { each.label($0) != nil } }
        guard let chosen = named ?? candidates.first(where: { !$0.question.hasLabels }) ?? candidates.first else {
            return nil
        }
        spelling = chosen
        question = chosen.question
        transcription = form.transcription(of: chosen.question)
        if named == nil { speech = chosen.label("speech") }
    }

    /// A name that is no label is passed on, for the question to refuse.
    ///
    /// - Parameter label: Given if the file tells labels from speakers.
    func mark(_ said: Utterance, label: String? = nil, _ account: inout ImportAccount) -> RecordingTimeline.Mark {
        var said = said
        let track = question.hasLabels ? self.label(of: said, stated: label, &account) : said.speaker ?? label
        // Tiers and captions have no other place for a name than the text.
        let bare =
            said.text.hasPrefix("[") && said.text.hasSuffix("]") ? String(said.text.dropFirst().dropLast()) : said.text
        if bare == track || question.hasLabels && spelling.label(bare) == track { said.text = "" }
        if transcription == nil, !said.text.isEmpty {
            account.leaveOut(field: "text", "the form asks for no transcription of each segment")
            said.text = ""
        }
        if track == nil, said.channel == nil {
            account.note(
                "the segments that name no speaker were all given to one, \"\(TimedTranscript.unnamedSpeaker)\"")
        }
        return RecordingTimeline.Mark(
            utterance: said, track: track ?? said.channel.map { "channel \($0 + 1)" } ?? TimedTranscript.unnamedSpeaker)
    }

    private func label(of said: Utterance, stated: String?, _ account: inout ImportAccount) -> String {
        if let stated { return spelling.label(stated) ?? stated }
        if let label = said.speaker.flatMap({ spelling.label($0.replacing("%20", with: " ")) })
            ?? spelling.label(said.text)
        {
            return label
        }
        guard let speech, said.text.isEmpty || transcription != nil else {
            return transcription == nil && !said.text.isEmpty ? said.text : said.speaker ?? said.text
        }
        account.note("it names none of the labels, so all its segments got the label \"\(speech)\"")
        return speech
    }
}
