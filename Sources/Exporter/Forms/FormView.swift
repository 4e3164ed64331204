internal import Consensus
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TextAlignment

/// How an export presents a form: with a column for each question, or as the label of one.
final class FormView: Sendable {
    let form: Form
    /// The question whose value is the label of a row; nil for the whole form.
    let question: QuestionSettings?
    /// The same, if that value is only a part of the stored label.
    let extracted: QuestionSettings?
    let whole: Project
    let subject: ExportSubject
    /// Whether each pair of a ranking is a row, as if it had been asked as a comparison.
    let splitsRanking: Bool
    // These are asked for each row.
    /// The kind of `question`.
    let kind: TaskKind?
    /// Whether the vote on each question is derived from the answers, and reported under its name.
    let namesQuestions: Bool
    let fileFields: [FormField]
    let chatFields: [FormField]
    /// The fields with words that the question responds to. What it compares or edits is a response itself.
    let context: [FormField]
    /// The part of `context` that a written or preferred reply follows. All of it, if it has only replies.
    let promptFields: [FormField]
    /// Names the fields that `promptFields` lacks although no question shows that they are replies.
    let promptCaveat: Message?

    init(_ project: Project, subject: ExportSubject = ExportSubject(), format: ExportFormat? = nil) {
        let form = project.form
        let question = subject.question
        self.subject = subject
        self.form = form
        self.question = question ?? form.bareQuestion
        extracted = question
        kind = self.question?.kind
        namesQuestions = form.encoding == .object
        whole = project
        fileFields = form.fileFields
        chatFields = form.fields.filter { $0.type == .chat }
        splitsRanking = question?.kind == .ranking && format?.info.splitsRankings == true
        let asked = question ?? form.bareQuestion
        let context = Self.context(of: asked, in: form)
        let prompt = context.filter { field in asked.map { form.isInPrompt(field, of: $0) } ?? true }
        self.context = context
        if let chats = subject.chats {
            promptFields = chats.promptFields
            let unused = context.filter { !chats.fields.contains($0) }.map(\.name).joined(separator: ", ")
            promptCaveat = unused.isEmpty ? nil : Message("the chat is written without these fields: \(unused)")
            return
        }
        promptFields = prompt.isEmpty ? context : prompt
        let guessed = context.filter { !prompt.contains($0) && form.isReply($0) && !form.isJudged($0) }
        promptCaveat = guessed.isEmpty || prompt.isEmpty ? nil : Self.caveat(leavingOut: guessed)
    }

    private static func caveat(leavingOut fields: [FormField]) -> Message {
        let names = fields.map(\.name).joined(separator: ", ")
        return "the prompt leaves out the fields that seem to hold replies: \(names). To keep them, export the whole "
            + "form as JSON Lines or Parquet"
    }

    /// The project that the formats see.
    var project: Project {
        guard let question = extracted else { return whole }
        let shown = splitsRanking ? QuestionSettings(kind: .pairwise) : question
        var bare = QuestionSettings(
            kind: shown.kind, labels: shown.labels, scale: shown.scale, matching: shown.matching)
        if !shown.kind.hasTextPair { bare.options = shown.options }
        var project = whole
        project.form = Form(asking: bare)
        project.policy = QuorumPolicy(
            clampingAgree: question.agree ?? whole.policy.agree, max: whole.policy.max, matching: shown.matching)
        return project
    }

    /// The transcript of each segment, if the question asks for segments.
    var words: QuestionSettings? {
        guard let question, question.kind == .segments else { return nil }
        return form.questions.first { $0.each == question.name && $0.kind == .transcription && $0.on == question.on }
    }

    var questions: [QuestionSettings] { question.map { [$0] } ?? form.questions }
    var rule: FormQuestion { whole.formQuestion }

    private static func context(of question: QuestionSettings?, in form: Form) -> [FormField] {
        let compared = question.flatMap { $0.ordersOptions ? $0.options : nil } ?? []
        let texts = form.fields.filter { !$0.type.isFile && !compared.contains($0.name) }
        return texts.count > 1 ? texts.filter { $0.name != question?.prefill } : texts
    }

    /// The field that is all of the passage of the question's examples.
    var passageField: FormField? {
        if question?.kind == .span { return question?.on.flatMap { form[field: $0] } }
        return form.medium == .text && context.count == 1 && !context[0].hasElements ? context[0] : nil
    }

    func example(
        _ row: VersionExample, key: String, votes: [VersionVote], timings: [Timing], activity: SpeechActivity?,
        tags: TranscriptTags?
    ) -> Example {
        let task = FormTask(
            row.chunk.content, label: row.label, votes: votes, timings: timings, activity: activity, in: self)
        var chunk = row.chunk
        if namesQuestions {
            let shown = content(chunk.content, with: task.fields)
            chunk = Chunk(id: chunk.id, source: chunk.source, ordinal: chunk.ordinal, content: shown)
        }
        return Example(
            key: key, ordinal: row.ordinal, split: row.split, group: row.group, chunk: chunk, source: row.sharedSource,
            label: extracted.flatMap { task.label(of: $0) } ?? row.label, item: row.item, tags: tags, task: task)
    }

    /// The chunk with the texts that the question is about, and without the fields in its metadata.
    private func content(_ stored: ChunkContent, with fields: TaskFields) -> ChunkContent {
        let imported = ImportedFields(json: stored.metadata)
        let others = imported.names.filter { form[field: $0].map(form.isInChunk) ?? true }
        let object = JSONBuilder.object { json in for name in others { json.member(name, json: imported[name].json) } }
        let metadata = others.isEmpty ? nil : object
        let text = question == nil ? stored.text ?? "" : fields.plainText(of: passageField.map { [$0] } ?? context)
        switch stored {
        case .audio(var span):
            span.metadata = metadata
            guard question?.kind.medium == .text else { return .audio(span) }
            return .text(TextSpan(startByte: 0, endByte: Int64(text.utf8.count), text: text, metadata: metadata))
        case .text(let span):
            let sides = (question.map(fields.options) ?? []).map { $0.answer ?? "" }
            let pair = question?.kind == .pairwise && sides.count == 2 ? TextPair(a: sides[0], b: sides[1]) : nil
            return .text(
                TextSpan(startByte: span.startByte, endByte: span.endByte, text: text, pair: pair, metadata: metadata))
        }
    }
}

extension TaskFields {
    /// These fields as one text. Each of several follows its name.
    ///
    /// - Parameter options: If they are one list, its items get letters, since one may refer to others by them.
    func plainText(of fields: [FormField], lettering options: [String] = []) -> String {
        func text(of value: JSONTree) -> String {
            if let elements = value.elements { return elements.map(text).joined(separator: "\n") }
            guard let role = value["role"]?.text else { return value.answer ?? "" }
            return "\(role): \(value["content"]?.answer ?? "")\(value["tool_calls"]?.answer ?? "")"
        }
        return fields.compactMap { field -> String? in
            if field.isList, options == [field.name] {
                let lines = elements(of: field.name).enumerated().map { "\(OptionLetter.at($0)). \(text(of: $1))" }
                return (fields.count > 1 ? "\(field.name):\n" : "") + lines.joined(separator: "\n")
            }
            return values[field.name].map { (fields.count > 1 ? "\(field.name): " : "") + text(of: $0) }
        }.joined(separator: "\n\n")
    }
}
