internal import Consensus
internal import DatasetReader
internal import Documents
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO
internal import TextAlignment

extension ImportFormat {
    static let untimedText = ImportFormat(name: "untimed-text", title: "the text of a recording", kind: .transcription)
    {
        input, _ in
        DocumentFormat(fileName: input.name) != nil && input.plainTableFormat == nil
    } open: { input, context in
        try UntimedTextReader(input, context)
    }
}

/// Gives each task of a recording its part of a text that is named after the recording, as a draft.
///
/// The drafts that the tasks already have, from a recogniser or a transcript file, say where the words belong.
final class UntimedTextReader: ItemReader {
    private static let maxListedPassages = 30
    /// Faster than anybody speaks, in any script.
    private static let maxBytesPerSecond = 60.0

    private(set) var account = ImportAccount()
    private let input: ImportInput
    private let context: ImportContext
    private let text: String
    private var isRead = false

    init(_ input: ImportInput, _ context: ImportContext) throws {
        let fits = context.project.form.plainKind == .transcription || context.isPreview && context.store == nil
        guard fits, [.items, .predictions].contains(context.settings.subject) else {
            throw ImportError(
                "invalid", input.path,
                "a text without times can only give suggestions in a transcription project, because the reader "
                    + "may have said something else; import it as predictions")
        }
        let document = try Document(path: input.path, name: input.name, encoding: context.settings.tables.encoding)
        self.input = input
        self.context = context
        text = document.text
        for warning in document.warnings { account.note(warning) }
        account.records = 1
    }

    func preview() -> ImportPreview {
        let paragraphs = text.prefix(10_000).split(whereSeparator: \.isNewline).map { [String($0)] }
        return ImportPreview(tool: ImportFormat.untimedText.name, columns: ["text"], rows: paragraphs)
    }

    nonisolated(nonsending) func next() async throws -> [ImportedItem]? {
        guard !isRead, let store = context.store else { return nil }
        isRead = true
        let recordings = try await store.sources.recordings(in: context.project.id)
        let match =
            context.settings.transcripts.recording.map { recordings.find($0) } ?? recordings.find(companion: input.name)
        if case .several = match, let problem = match.problem { throw ImportError("invalid", input.path, problem) }
        guard let recording = match.file, case let tasks = try await store.sources.heardTasks(of: recording.source),
            !tasks.isEmpty
        else { return try wait(for: .recording, "the project has no recording of that name; upload it first") }
        account.companion.recordings = [recording.source]
        account.companion.heardTasks = tasks.count { $0.heard != nil }
        if account.companion.heardTasks > 0 { return try aligned(with: tasks) }
        guard tasks.count == 1, Double(text.utf8.count) <= (tasks[0].end - tasks[0].start) * Self.maxBytesPerSecond
        else {
            return try wait(
                for: .timedWords, "its recording has no suggestions yet; connect a model or add a transcript")
        }
        account.note("The recording is one task, which gets the whole text.")
        return items([(tasks[0].task, text.split(whereSeparator: \.isWhitespace).joined(separator: " "), nil, [])])
    }

    private func wait(for need: CompanionNeed, _ problem: Message) throws(ImportError) -> [ImportedItem] {
        guard context.settings.transcripts.mayWait else { throw ImportError("invalid", input.path, problem) }
        account.companion.need = need
        account.companion.lacksNamesake = need == .recording
        account.keepsMore = true
        return []
    }

    private func aligned(with tasks: [HeardTask]) throws(ImportError) -> [ImportedItem] {
        // Tasks overlap if speakers do. Putting one after the other keeps each word with the task that it is from.
        var ranges: [Range<Double>] = []
        for task in tasks {
            let start = max(task.start, ranges.last?.upperBound ?? 0)
            ranges.append(start..<max(task.end, start + 0.1))
        }
        let heard = zip(tasks, ranges).map {
            TimedText($0.heard ?? "", start: $1.lowerBound, end: $1.upperBound, kind: .cue)
        }
        let unheard = tasks.count - account.companion.heardTasks
        let aligned: AlignedText
        do {
            aligned = try AlignedText(text, heard: heard)
        } catch {
            // What has been heard so far may be an introduction that the text does not have.
            guard unheard <= tasks.count / 2 else {
                return try wait(
                    for: .timedWords, "most of its recording has no suggestions yet, and the rest does not match")
            }
            throw ImportError("mismatch", input.path, error.explanation)
        }
        account.companion.isAligned = true
        if unheard > 0 {
            account.companion.need = .timedWords
            account.note(
                "Tasks without a suggestion to align with: \(unheard) of \(tasks.count). "
                    + "Their text may count as skipped."
            )
        }
        report(aligned)
        return items(zip(tasks, aligned.drafts(for: ranges).drafts).map { ($0.task, $1.text, $1.score, $1.words) })
    }

    private func report(_ aligned: AlignedText) {
        account.note(aligned.summary)
        let passages = aligned.passages
        let longest = passages.indices.sorted { passages[$0].wordCount > passages[$1].wordCount }
        for index in longest.prefix(Self.maxListedPassages).sorted() { account.note(passages[index].description) }
        if passages.count > Self.maxListedPassages {
            account.note("Shorter passages that are not listed: \(passages.count - Self.maxListedPassages).")
        }
    }

    private func items(_ drafts: [(task: TaskID, text: String, score: Double?, words: [WordConfidence])])
        -> [ImportedItem]
    {
        account.take("text", as: "suggestions")
        account.keepsMore = true
        return drafts.compactMap { task, text, score, words in
            guard text.unicodeScalars.count <= AnswerSchema.maxTranscriptLength else {
                account.leftOut.add(.prediction, row: 0, "a task's part is too long for a transcript; cut it shorter")
                return nil
            }
            let uncertainty = score.map {
                PredictionUncertainty(score: $0, among: context.project.question.valueType.choiceCount)
            }
            let draft = NewPrediction(
                model: Prediction.alignedText, label: text, score: score, uncertainty: uncertainty, words: words)
            return text.isEmpty ? nil : ImportedItem(row: 0, reference: .task(task), content: nil, predictions: [draft])
        }
    }
}
