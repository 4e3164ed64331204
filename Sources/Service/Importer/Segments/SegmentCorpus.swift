internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// A corpus whose rows are segments of a form's answers, not tasks. Its recordings are cut as uploads are.
struct SegmentCorpus: Sendable {
    /// What is said about one recording.
    struct Entry: Sendable {
        let row: Int
        /// nil if the corpus only names it.
        var file: NewRecording?
        let name: String
        /// Known once the file is stored.
        var source: SourceID?
        var answers: [(role: RecordingAnswer.Role, marks: [RecordingTimeline.Mark])] = []
    }

    private(set) var entries: [Entry] = []
    let question: String
    private var account: ImportAccount
    private let importer: Importer
    let manifest: (path: String, name: String)

    /// Returns nil if the rows are tasks.
    init?(_ corpus: Corpus, in set: FileSet, with importer: Importer) throws {
        let form = importer.project.form
        guard corpus.listsSegments(of: form) else { return nil }
        let names = Set(corpus.clips.flatMap { [$0.event, $0.speaker] }.compactMap { $0 })
        guard let target = SegmentTarget(in: form, names: names) else { return nil }
        (self.importer, account, question) = (importer, ImportAccount(reading: corpus.account), target.question.name)
        manifest = (set.path(of: corpus.clips[0].manifest), corpus.clips[0].manifest)
        let fields = ItemFields(path: set.origin, project: importer.project, settings: importer.settings)
        let isDraft = [.items, .predictions].contains(importer.settings.subject)
        if !isDraft, let loss = account.leftOut.only(.record).lines.first {
            throw ImportError("invalid", set.origin, "\(loss); correct that, or import the file as suggestions")
        }
        var indices: [Clip.Content: Int] = [:]
        for clip in corpus.clips {
            let index = indices[clip.content] ?? entries.count
            indices[clip.content] = index
            do throws(ImportError) {
                if index == entries.count { entries.append(try Self.entry(for: clip, fields)) }
                let role = try fields.role(
                    model: TranscriptSettings.defaultAnnotator, annotator: clip.annotator, row: clip.row)
                let position = entries[index].answers.firstIndex { $0.role == role } ?? entries[index].answers.count
                if position == entries[index].answers.count { entries[index].answers.append((role, [])) }
                if let mark = try mark(of: clip, target, fields) { entries[index].answers[position].marks.append(mark) }
            } catch {
                throw set.failure(error.code, in: clip.manifest, row: clip.row, field: error.field, error.message)
            }
        }
        if importer.settings.subject == .gold, Set(corpus.clips.map(\.annotator)).count > 1 {
            throw ImportError(
                "invalid", set.origin, "it has segments of several annotators; import them as annotations")
        }
        account.note("its rows were taken as segments of \"\(question)\", not as tasks")
    }

    private static func entry(for clip: Clip, _ fields: ItemFields) throws(ImportError) -> Entry {
        switch clip.content {
        case .named(let name), .text(let name): return Entry(row: clip.row, name: name.trimmed)
        case .file(let path, let name):
            if let objection = fields.project.form.objectionToCutting {
                throw fields.error(clip.row, "audio", objection)
            }
            var details = fields.settings.details
            if let group = clip.group { details.group = try fields.validatedName(group, clip.row, "group") }
            if let code = clip.language { details.language = try fields.validatedName(code, clip.row, "language") }
            let file = NewRecording(
                path: path, name: name, cutting: fields.settings.cutting, details: details,
                clip: ClipDetails(metadata: clip.split.map { JSONTree.object(["split": .string($0)]).json }))
            return Entry(row: clip.row, file: file, name: name)
        }
    }

    /// Returns nil for a row that only lists its recording.
    private mutating func mark(of clip: Clip, _ target: SegmentTarget, _ fields: ItemFields) throws(ImportError)
        -> RecordingTimeline.Mark?
    {
        let part = clip.part ?? clip.statedPart
        guard clip.describesSegment || clip.hasUnreadableTimes || clip.statedPart != nil else { return nil }
        guard let part, let end = part.end, part.start >= 0, end >= part.start else {
            throw fields.error(clip.row, "start", "a segment needs a start and a later end, such as 65.5 or 1:05.5")
        }
        guard clip.describesSegment else {
            throw fields.error(clip.row, "label", "the segment has no label, speaker or text; give it one")
        }
        var values = clip.label.flatMap { JSONTree($0)?.members } ?? [:]
        let text = target.transcription.flatMap { values.removeValue(forKey: $0.name) }?.cell ?? clip.transcript ?? ""
        let said = Utterance(
            row: clip.row, time: part.start..<end, text: text.trimmed, speaker: clip.speaker, channel: part.channel)
        var mark = target.mark(said, label: clip.event, &account)
        mark.values = values.filter { fields.project.form[question: $0.key]?.each == question }
        let others = clip.otherFields.flatMap { JSONTree($0)?.members } ?? [:]
        for name in (Array(values.keys) + others.keys).sorted()
        where mark.values[name] == nil && name != question && !Self.usedColumns.contains(name.lowercased()) {
            account.note("the column \"\(name.prefix(100))\" is not kept, as it answers no question about each segment")
        }
        return mark
    }

    private static let usedColumns = Set(
        [ClipFields.Role.start, .end, .label, .transcript].flatMap(\.names) + ["offset", "duration"])

    func check() async throws -> ImportCheck {
        var account = account
        let files = entries.count { $0.file != nil }
        guard files == 0 else {
            account.note("its segments can be fitted to the tasks only after its recordings are imported")
            return ImportCheck(rows: files, account: account, header: [])
        }
        let check = try await importer.check(manifest.path, format, name: manifest.name)
        account += check.account
        return ImportCheck(rows: check.rows, account: account, header: [])
    }

    mutating func add(by actor: UserID?, now: @Sendable () -> Timestamp, progress: @Sendable (Double) -> Void)
        async throws -> ImportOutcome
    {
        var (counts, newSources): (ImportCounts, [SourceID]) = (ImportCounts(), [])
        let names = Dictionary(grouping: entries.map(\.name), by: MemberPath.name)
        let brought = entries.indices.filter { entries[$0].file != nil }
        for index in brought {
            let short = MemberPath.name(of: entries[index].name)
            if names[short]?.count == 1 { entries[index].file?.name = short }
        }
        for (index, outcome) in zip(brought, try await importer.addRecordings(entries.compactMap(\.file), by: actor)) {
            switch outcome {
            case .refused(let name, let reason):
                account.leftOut.add(.record, row: entries[index].row, "\(name): \(reason)")
            case .stored(let stored):
                entries[index].source = stored.source
                counts.items += stored.newTasks
                counts.itemsPresent += stored.tasks.count - stored.newTasks
                if stored.newTasks > 0 { newSources.append(stored.source) }
                if let other = stored.copyOf { account.note("\(entries[index].name) has the same bytes as \(other)") }
                for warning in stored.warnings { account.note("\(entries[index].name): \(warning)") }
            }
        }
        let outcome = try await importer.add(
            manifest.path, format, name: manifest.name, by: actor, now: now, progress: progress)
        counts += outcome.counts
        for source in newSources { counts.items += outcome.account.uncountedTasks[source] ?? 0 }
        account += outcome.account
        account.companion = outcome.account.companion
        return ImportOutcome(counts: counts, account: account)
    }

    private var format: ImportFormat {
        ImportFormat(name: "segments", title: "segments") { _, _ in
            false
        } open: { _, context in
            SegmentCorpusReader(self, try await importer.store.sources.recordings(in: context.project.id), context)
        }
    }
}

/// Finds the recordings of a corpus, once those that it brings are stored.
private final class SegmentCorpusReader: SynchronousItemReader {
    private(set) var account = ImportAccount()
    private let question: String
    private var answers:
        [(row: Int, recording: UploadedFile, role: RecordingAnswer.Role, marks: [RecordingTimeline.Mark])] = []

    init(_ corpus: SegmentCorpus, _ recordings: RecordingIndex, _ context: ImportContext) {
        question = corpus.question
        let stored = Dictionary(uniqueKeysWithValues: recordings.files.map { ($0.source, $0) })
        // If a corpus brings its recordings, an upload with the name of a missing one is from another corpus.
        let bringsRecordings = corpus.entries.contains { $0.file != nil }
        account.keepsMore = bringsRecordings
        // Rows may spell the name of one recording in several ways.
        var positions: [SourceID: [RecordingAnswer.Role: Int]] = [:]
        for entry in corpus.entries where entry.file == nil || entry.source != nil {
            let file = bringsRecordings ? entry.source.flatMap { stored[$0] } : recordings.find(entry.name).file
            if file?.kind == nil, context.settings.transcripts.mayWait {
                let speakers = entry.answers.flatMap { $0.1.compactMap(\.utterance.speaker) }
                account.companion.wait(for: entry.name, orNamesake: false, speakers: speakers)
                account.note("waits for the recording \"\(entry.name.prefix(100))\"")
                account.keepsMore = true
            } else if let file {
                account.companion.recordings.append(file.source)
                for (role, marks) in entry.answers {
                    let position = positions[file.source]?[role] ?? answers.count
                    positions[file.source, default: [:]][role] = position
                    if position == answers.count { answers.append((entry.row, file, role, [])) }
                    answers[position].marks += marks
                }
            } else {
                let rows = entry.answers.flatMap(\.marks).map(\.utterance.row)
                for row in rows.isEmpty ? [entry.row] : rows {
                    account.leftOut.add(.record, row: row, CorpusPlan.missingReason)
                }
            }
        }
    }

    func nextItems() -> [ImportedItem]? { answers.isEmpty ? nil : [] }

    func takeRecordingAnswers() -> [RecordingAnswer] {
        defer { answers = [] }
        return answers.map {
            let timeline = RecordingTimeline(marks: [question: $0.marks])
            return RecordingAnswer(row: $0.row, recording: $0.recording, role: $0.role, content: .timeline(timeline))
        }
    }

    func preview() -> ImportPreview {
        ImportPreview(tool: "segments", columns: ["audio"], rows: answers.prefix(5).map { [$0.recording.name] })
    }
}

extension Corpus {
    /// Whether its rows say who speaks or what is heard at some time, and hold no whole answers.
    fileprivate func listsSegments(of form: Form) -> Bool {
        guard layout != .events else { return true }
        let names = form.questions.filter { $0.kind == .segments }.map(\.name)
        guard !names.isEmpty, form.objectionToCutting == nil, ![.quorum, .embedded].contains(layout) else {
            return false
        }
        let hasAnswers = clips.contains { clip in
            let answer = clip.label.flatMap { JSONTree($0) }
            return names.contains { answer?[$0]?.decoded.elements != nil }
        }
        return !hasAnswers
            && clips.contains {
                $0.describesSegment && (($0.part ?? $0.statedPart)?.end != nil || $0.hasUnreadableTimes)
            }
    }
}

extension Clip {
    fileprivate var describesSegment: Bool { [speaker, event, transcript, label].contains { $0 != nil } }
}
