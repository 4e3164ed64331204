internal import Consensus
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import Transcripts

/// Converts what an export says about its records to the project's answers, predictions and gold, and accounts for it.
struct RecordConverter {
    /// How far a segment may extend beyond a task's boundaries, in seconds.
    static let tolerance = 0.3

    let mapping: FormMapping

    private let export: ToolExport
    private let fields: ItemFields
    /// For responses that do not name their author.
    private let annotator: String
    private let model: String
    private var leftOut = Omissions()
    /// What the question's answers became.
    private var uses: Set<Message> = []
    private var contentUse: Message?

    init(_ export: ToolExport, _ mapping: FormMapping, _ fields: ItemFields, annotator: String, model: String) {
        self.export = export
        self.mapping = mapping
        self.fields = fields
        self.annotator = annotator
        self.model = fields.settings.model ?? model
    }

    private var form: Form { fields.project.form }

    var account: ImportAccount {
        var account = ImportAccount()
        account.leftOut = leftOut
        let names = export.fields
        if !isAboutRecordings, !form.fields.allSatisfy({ $0.type == .audio || form.role(of: $0.name) != nil }) {
            for field in form.fields { account.take(field.name, as: "a field") }
        } else if let contentUse, let name = contentUse == "texts" ? names.text : names.recordings.first {
            account.take(name, as: contentUse)
        }
        for other in export.questions {
            if isAsked(other), let first = uses.min() {
                account.take(other.name, as: uses.sorted().dropFirst().reduce(first) { "\($0) and \($1)" })
            } else {
                account.leaveOut(field: other.name, reason(forLeavingOut: other))
            }
        }
        let others = names.all.filter { name in
            !form.fieldsInMetadata.contains { $0.name == name } && !account.fields.contains { $0.name == name }
        }
        if isAboutRecordings, !others.isEmpty {
            account.note("the tasks of uploaded recordings do not keep the fields \(others.joined(separator: ", "))")
        }
        return account
    }

    private var isAboutRecordings: Bool { contentUse != nil && contentUse != "texts" }

    private func isAsked(_ other: ExportedQuestion) -> Bool {
        mapping.controls.values.contains(other.name)
    }

    private func reason(forLeavingOut other: ExportedQuestion) -> Message {
        if ["relation", "relations"].contains(other.name), form.plainQuestion == nil, !isAsked(other) {
            return "the form asks for no relations"
        }
        if other.answers == 0, form.plainQuestion != nil || !isAsked(other), let problem = other.problem {
            return problem
        }
        if isAsked(other) { return "none of its answers could be taken" }
        guard let kind = form.plainQuestion?.kind else {
            return "the form has no question of this name; choose one with \(option: .column) QUESTION=\(other.name)"
        }
        if other.isUncertain, !isAboutRecordings {
            return "it is kept as metadata; if it holds answers, take them with \(option: .label)"
        }
        guard other.fits(kind) else { return "its answers do not fit a \(kind.rawValue) project" }
        return "a project has one question; choose this one with \(option: .label)"
    }

    mutating func leaveOut(_ record: ExportedRecord, _ reason: Message) {
        leftOut.add(.record, row: record.row, reason)
    }

    mutating func addAnswers(of record: ExportedRecord, to item: inout ImportedItem) {
        contentUse = "texts"
        for (role, reading) in readings(of: record, about: item.content) {
            guard let answer = canonical(reading, of: item.content, role) else { continue }
            switch role {
            case .answer(let annotator, let at):
                item.annotations.append(ImportedAnnotation(annotator: annotator, answer: answer, at: at))
            case .gold: item.gold = answer
            case .draft(let model):
                let score = reading.probability
                let uncertainty = score.map(fields.uncertainty)
                item.predictions.append(
                    NewPrediction(model: model, label: answer, score: score, uncertainty: uncertainty))
            }
        }
    }

    /// - Parameter shown: The further fields of a form.
    mutating func answers(of record: ExportedRecord, about recording: UploadedFile, with shown: ImportedContent?)
        -> [RecordingAnswer]
    {
        contentUse = "names of recordings"
        let identity = shown.map { form.identity(text: nil, metadata: $0.metadata) }
        return readings(of: record, about: shown).compactMap { role, reading in
            content(of: reading, about: shown, role).map {
                RecordingAnswer(
                    row: reading.response.row, recording: recording, role: role, content: $0, fields: identity)
            }
        }
    }

    private mutating func content(
        of reading: ResponseReading, about shown: ImportedContent?, _ role: RecordingAnswer.Role
    ) -> RecordingAnswer.Content? {
        if fields.project.asksForSegments {
            uses.insert(role.use)
            let answer = FormAnswer(reading.answer?.vote ?? "")
            return .timeline(RecordingTimeline(answer, to: form, row: reading.response.row, score: reading.probability))
        }
        let timed = reading.segments.compactMap { segment in
            segment.end.map { TimedTranscript.Segment(start: segment.start, end: $0, text: segment.text) }
        }
        guard !timed.isEmpty, timed.count == reading.segments.count else {
            return canonical(reading, of: shown, role).map { .whole($0, score: reading.probability) }
        }
        guard timed.allSatisfy({ $0.start >= 0 && $0.start <= $0.end && !$0.text.containsNUL }) else {
            leftOut.add(role.part, row: reading.response.row, "a region has impossible times or a NUL character")
            return nil
        }
        uses.insert(role.use)
        return .segments(timed)
    }

    /// The responses that answer the question, with what each is to become.
    private mutating func readings(of record: ExportedRecord, about content: ImportedContent?) -> [(
        RecordingAnswer.Role, ResponseReading
    )] {
        guard !fields.settings.columns.ignored.contains(.label) else { return [] }
        let shown = AnswerContext(of: content, purpose: .label).fields(of: form)
        let readings = mapping.readings(of: record, about: shown, items: items(of: record))
        return readings.compactMap { reading in
            let response = reading.response
            let part: Omissions.Part = if case .model = response.author { .prediction } else { .answer }
            for reason in reading.droppedRelations { leftOut.add(.relation, row: response.row, reason) }
            do throws(ImportError) {
                guard let reason = reading.omission else { return (try role(of: response), reading) }
                leftOut.add(part, row: response.row, reason)
            } catch {
                leftOut.add(part, row: response.row, "its author's name cannot be used: \(error.message)")
            }
            return nil
        }
    }

    private func items(of record: ExportedRecord) -> [String: [LabelStudioItem]] {
        var items: [String: [LabelStudioItem]] = [:]
        for field in form.fields where field.isList && export.tool == .labelStudio {
            items[field.name] = LabelStudioItem.all(
                in: record.value(named: fields.settings.columns.column(of: field, in: form)))
        }
        return items
    }

    private func role(of response: ExportedResponse) throws(ImportError) -> RecordingAnswer.Role {
        switch (response.author, fields.settings.subject) {
        case (.gold, _), (.person, .gold): .gold
        case (.model(let name, _), _): .draft(model: try fields.modelName(name ?? model, response.row))
        case (.person, .predictions): .draft(model: try fields.modelName(model, response.row))
        case (.person(let name), _):
            .answer(annotator: try fields.annotator(name ?? annotator, response.row), at: response.timestamp)
        }
    }

    /// Returns nil if the project does not accept the answer.
    ///
    /// - Parameter content: nil for a recording.
    private mutating func canonical(
        _ reading: ResponseReading, of content: ImportedContent?, _ role: RecordingAnswer.Role
    ) -> String? {
        let row = reading.response.row
        do {
            let given = try fields.answer(reading.answer?.vote, row, "answer")
            let canonical = try fields.project.question.canonical(
                given, in: AnswerContext(of: content, purpose: role.purpose))
            uses.insert(role.use)
            return canonical
        } catch {
            let message = (error as? AnswerError)?.reason ?? (error as? ImportError)?.message ?? "\(error)"
            leftOut.add(role.part, row: row, message.withoutPeriod)
            return nil
        }
    }
}

extension ResponseReading {
    /// Scores can use any scale, but only probabilities are comparable.
    fileprivate var probability: Double? {
        guard case .model(_, let score?) = response.author, (0...1).contains(score) else { return nil }
        return score
    }
}

extension RecordingAnswer.Role {
    fileprivate var part: Omissions.Part {
        if case .draft = self { .prediction } else { .answer }
    }

    var purpose: AnswerContext.Purpose {
        switch self {
        case .draft: .prediction
        case .answer: .label
        case .gold: .gold
        }
    }

    fileprivate var use: Message {
        switch self {
        case .draft: "predictions"
        case .answer: "answers"
        case .gold: "gold answers"
        }
    }
}
