internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO
internal import Transcripts

extension ImportFormat {
    static let transcripts = TranscriptFormat.allCases.map { format in
        ImportFormat(
            name: format.rawValue, title: format.title,
            resemblesTable: [.whisper, .whisperTable, .audacity].contains(format)
        ) { input, subject in
            let detected = TranscriptFormat(extension: input.fileExtension, start: input.start) {
                format == .whisperTable && input.isTimedTable(holding: subject)
            }
            return detected == format
        } open: { input, context in
            try TranscriptReader(input, format, context)
        }
    }
}

/// Reads a file of timed transcripts, and finds their recordings.
final class TranscriptReader: ItemReader {
    private let input: ImportInput
    private let format: TranscriptFormat
    private let context: ImportContext
    private let file: TranscriptFile
    /// nil unless the project asks for segments.
    private let target: SegmentTarget?
    private var answers: [RecordingAnswer]?
    private(set) var account = ImportAccount()

    private var settings: TranscriptSettings { context.settings.transcripts }
    private var segments: [TimedTranscript.Segment] { file.transcripts.flatMap(\.segments) }

    init(_ input: ImportInput, _ format: TranscriptFormat, _ context: ImportContext) throws(ImportError) {
        (self.input, self.format, self.context) = (input, format, context)
        let labels = context.project.questions.filter { $0.kind == .segments }.flatMap(\.labels)
        do {
            file = try TranscriptFile(
                input.path, format: format, tiers: context.settings.transcripts.tiers,
                options: context.settings.tables, textColumn: context.settings.columns.specified(.text),
                use: context.project.asksForSegments ? .segments(labels: Set(labels.map { $0.lowercased() })) : .words)
        } catch {
            throw ImportError(
                "malformed", input.path, error.line.map { "line \($0): \(error.message)" } ?? error.message)
        }
        // Somebody may well say a word that is also a label, so texts count only if they all are.
        let all = context.project.asksForSegments ? file.transcripts.flatMap(\.segments) : []
        let texts = Set(all.map { $0.text.lowercased() }).subtracting([""])
        let areLabels = texts.isSubset(of: labels.map { $0.lowercased() })
        target = SegmentTarget(
            in: context.project.form, names: Set(all.compactMap(\.speaker)).union(areLabels ? texts : []))
    }

    func preview() -> ImportPreview {
        let rows = segments.prefix(5).map { ["\($0.start)", "\($0.end)", $0.speaker ?? "", $0.text] }
        var preview = ImportPreview(
            tool: format.rawValue, columns: ["start", "end", "speaker", "text"], rows: rows, roles: [.text: "text"])
        (preview.media, preview.kinds) = (MediaKind.audio.rawValue, [TaskKind.transcription.rawValue])
        preview.records = segments.count
        return preview
    }

    nonisolated(nonsending) func next() async throws -> [ImportedItem]? {
        guard answers == nil, let store = context.store else { return nil }
        let role = try role()
        try checkFit(role)
        for note in file.notes { account.note(note) }
        account.leftOut.notes += file.losses
        let recordings = try await store.sources.recordings(in: context.project.id)
        var found: [RecordingAnswer] = []
        for transcript in file.transcripts {
            let row = account.records
            account.records += transcript.segments.count
            guard let recording = try recording(of: transcript, in: recordings, row: row) else { continue }
            let language = transcript.language ?? FileLocation(path: input.name).language
            try await checkLanguage(language, of: recording, in: store)
            found.append(
                RecordingAnswer(
                    row: row, recording: recording, role: role, content: content(of: transcript, row: row),
                    language: settings.takesTranslations ? nil : language, cut: format == .rttm ? .speakers : nil,
                    hasRowPerSegment: true))
        }
        describe(role, of: found)
        answers = found
        return []
    }

    func takeRecordingAnswers() -> [RecordingAnswer] {
        defer { answers = answers.map { _ in [] } }
        return answers ?? []
    }

    /// The default name tells apart the drafts of one recording: `whisper`, `srt-en`, `whisper-large-v3`.
    private func role() throws(ImportError) -> RecordingAnswer.Role {
        let fields = ItemFields(path: input.path, project: context.project, settings: context.settings)
        let suffixes = FileLocation(path: input.name).variant.filter { $0 != file.tool }
        return try fields.role(model: ([file.tool] + suffixes).joined(separator: "-"))
    }

    private func content(of transcript: TimedTranscript, row: Int) -> RecordingAnswer.Content {
        guard let target else { return .segments(transcript.segments) }
        let utterances = transcript.segments.enumerated().compactMap { Utterance($1, row: row + $0) }
        let textsAreNames = format == .audacity && target.transcription == nil
        let marks = utterances.map {
            target.mark($0, label: textsAreNames && !$0.text.isEmpty ? $0.text : nil, &account)
        }
        if marks.contains(where: { !$0.utterance.text.isEmpty }), let words = target.transcription {
            account.take("text", as: "\"\(words.name)\"")
        }
        return .timeline(RecordingTimeline(marks: [target.question.name: marks], exclusions: transcript.exclusions))
    }

    private func checkFit(_ role: RecordingAnswer.Role) throws(ImportError) {
        let kind = context.project.form.plainKind
        if target != nil, settings.cut != nil {
            throw refusal(
                "its segments answer this project's form, and do not cut the recording; leave \(option: .cut) out")
        }
        if target == nil, let objection = context.project.form.objectionToCutting {
            throw ImportError("invalid", input.path, objection)
        }
        guard context.project.medium != .text else {
            throw refusal("it holds \(format.title), and this project has no recordings; import it into one that has")
        }
        guard kind.answerShape == .text || target != nil || settings.cut != nil || format == .rttm else {
            throw refusal(
                "this project asks for no transcripts; to cut the recording by it, give \(option: .cut, "segments")")
        }
        guard settings.recording == nil || file.transcripts.count == 1 else {
            throw refusal(
                "it is about \(file.transcripts.count) recordings, and names them; leave \(option: .recording) out")
        }
        guard !file.isTranslation || settings.takesTranslations else {
            throw refusal(
                "it is a translation into English, not a transcript; to take it anyway, give \(option: .translation)")
        }
        guard !segments.isEmpty else {
            throw ImportError("empty", input.path, "it has no speech; nothing was imported")
        }
        if case .draft = role { return }
        if let loss = file.losses.first { throw refusal("\(loss); correct that, or import the file as suggestions") }
    }

    nonisolated(nonsending) private func checkLanguage(
        _ stated: String?, of recording: UploadedFile, in store: LabelStore
    ) async throws {
        guard !settings.takesTranslations, let own = stated.flatMap(LanguageCode.primary),
            let spoken = try await store.sources.source(recording.source).details.language,
            LanguageCode.primary(spoken) ?? own != own
        else { return }
        throw refusal(
            "it is in the language \(own), but \"\(recording.name)\" is in \(spoken); to take it anyway, give "
                + "\(option: .translation)")
    }

    /// By the name that the user gave, that the file states, or that the file has, in this order.
    private func recording(
        of transcript: TimedTranscript, in recordings: RecordingIndex, row: Int
    ) throws(ImportError) -> UploadedFile? {
        let isOnly = file.transcripts.count == 1
        let stated = settings.recording ?? transcript.recording
        var match = stated.map { recordings.find($0) } ?? RecordingIndex.Match.none
        let usesOwnName = isOnly && settings.recording == nil
        if case .none = match, usesOwnName { match = recordings.find(companion: input.name) }
        if let recording = match.file, recording.kind != nil || !settings.mayWait {
            account.companion.recordings.append(recording.source)
            return recording
        }
        if case .several = match {
        } else if settings.mayWait {
            account.companion.wait(
                for: stated, orNamesake: usesOwnName, speakers: transcript.segments.compactMap(\.speaker))
            account.note(
                "waits for the recording \"\((stated ?? FileLocation(path: input.name).recordingName).prefix(100))\"")
            account.keepsMore = true
            return nil
        }
        let problem = match.problem ?? ""
        guard !isOnly else {
            let name = stated ?? FileLocation(path: input.name).recordingName
            throw ImportError(
                "no_recording", input.path, "\"\(name)\": \(problem), or name the recording with \(option: .recording)")
        }
        for index in transcript.segments.indices {
            account.leftOut.add(.record, row: row + index, "\"\((stated ?? "").prefix(100))\": \(problem)")
        }
        return nil
    }

    private func describe(_ role: RecordingAnswer.Role, of answers: [RecordingAnswer]) {
        guard let first = answers.first else { return }
        let recordings: Message = answers.count == 1 ? "\"\(first.recording.name)\"" : "\(answers.count) recordings"
        if target == nil {
            if segments.contains(where: { $0.speaker != nil }) { account.take("speaker", as: "speakers") }
            guard format != .rttm else { return account.take("start", as: "cuts of \(recordings)") }
            guard context.project.form.plainKind.answerShape == .text else {
                return account.leaveOut(field: "text", "this project asks for no transcripts")
            }
        }
        let field = target?.question.name ?? "text"
        switch role {
        case .draft(let model): account.take(field, as: "suggestions of the model \"\(model)\" for \(recordings)")
        case .answer(let annotator, _): account.take(field, as: "answers of \"\(annotator)\" for \(recordings)")
        case .gold: account.take(field, as: "gold answers for \(recordings)")
        }
        if context.settings.subject == .items {
            account.note(
                "people will check these suggestions; \(option: .as, "annotations") takes a transcript as answers")
        }
    }

    private func refusal(_ message: Message) -> ImportError { ImportError("invalid", input.path, message) }
}
