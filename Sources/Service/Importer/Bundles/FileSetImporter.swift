internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

/// Imports a folder, an archive or a manifest of clips, and accounts for each of its files.
///
/// A corpus comes first. Of the other files, recordings and documents are cut as uploads are, and then each remaining
/// one is imported as if it had been named by itself, so that it finds its recording.
struct FileSetImporter {
    /// Errors that say that a file holds nothing to import, as opposed to a fault in what it holds.
    private static let foreignFileCodes = ["unknown_format", "missing_column", "empty", "no_recording"]
    private static let batchSize = 50

    private let importer: Importer
    private let contents: SetContents
    private let format: ImportFormat?
    private var corpus: CorpusImporter?
    private var segments: SegmentCorpus?
    private var account: ImportAccount
    private var newSources: Set<SourceID> = []

    private var set: FileSet { contents.set }

    init(_ contents: SetContents, _ format: ImportFormat?, with importer: Importer) async throws {
        var importer = importer
        importer.settings.neighbours = NeighbourFiles(contents.set, for: importer.project)
        self.importer = importer
        self.contents = contents
        self.format = format
        account = contents.account
        account.format = contents.corpus.map { .set(name: $0.layout.rawValue, title: $0.layout.title) } ?? .files
        if let found = contents.corpus {
            segments = try SegmentCorpus(found, in: contents.set, with: importer)
            if segments == nil { corpus = try await CorpusImporter(found, in: contents.set, with: importer) }
        }
        if corpus != nil, importer.settings.cutting.splitsChannels {
            account.leftOut.notes.append(
                "the channels of the corpus's clips were not split, because a clip is one task")
        }
    }

    /// Validates what can be validated without the set's recordings.
    mutating func check() async throws -> ImportCheck {
        var rows = (corpus?.taskCount ?? 0) + contents.sources.count
        if let corpus { account += corpus.account }
        if let check = try await located(in: segments?.manifest.name ?? "", { try await segments?.check() }) {
            rows += check.rows
            account += check.account
        }
        if rows == 0 {
            let rounds = try await rounds()
            if rounds.count > 1 { account.note("its texts can be checked only after the other files are imported") }
            for (_, check) in try await checked(rounds.first ?? []) {
                rows += check.rows
                account += check.account
            }
        } else if !contents.files.isEmpty {
            account.note("\(contents.files.count) of the files can be checked only after the others are imported")
        }
        guard rows > 0 || account.keepsMore else { throw nothingToImport }
        return ImportCheck(rows: rows, account: account, header: [])
    }

    mutating func add(
        details: SourceDetails, by actor: UserID?, now: @Sendable () -> Timestamp, progress: @Sendable (Double) -> Void
    ) async throws -> ImportOutcome {
        var counts = try await corpus?.add(details: details, by: actor, now: now, progress: progress) ?? ImportCounts()
        if let corpus { account += corpus.account }
        if var segments {
            let outcome = try await located(in: segments.manifest.name) {
                try await segments.add(by: actor, now: now, progress: progress)
            }
            counts += outcome.counts
            account += outcome.account
            account.companion = outcome.account.companion
        }
        counts += try await addSources(details: details, by: actor, progress: progress)
        let stored = counts.items + counts.itemsPresent
        var files: [(file: SetContents.File, check: ImportCheck)] = []
        for round in try await rounds() {
            let checked: [(file: SetContents.File, check: ImportCheck)]
            do {
                checked = try await self.checked(round)
            } catch let error as ImportError where stored > 0 || !files.isEmpty {
                let imported: Message = files.isEmpty ? "recordings and documents" : "other files"
                let message: Message =
                    "\(error.message). Its \(imported) are imported; after fixing this, import it again"
                throw ImportError(
                    error.code, error.path, row: error.row, field: error.field, message, isDiskFull: error.isDiskFull)
            }
            for (file, _) in checked {
                let outcome = try await located(in: file.member) {
                    try await importer.add(
                        file.path, format, name: file.name, details: details, by: actor, now: now, progress: progress)
                }
                counts += outcome.counts
                account += outcome.account
            }
            files += checked
        }
        guard stored > 0 || !files.isEmpty || segments != nil else { throw nothingToImport }
        for source in newSources { counts.items += account.uncountedTasks[source] ?? 0 }
        for (title, read) in Dictionary(grouping: files, by: { $0.check.account.format?.title ?? "" }).sorted(by: {
            $0.key < $1.key
        }) {
            account.note(
                "read \(read[0].file.name)\(Message(read.count > 1 ? " and \(read.count - 1) more" : "")) as \(title)")
        }
        return ImportOutcome(counts: counts, account: account)
    }

    private var nothingToImport: ImportError {
        ImportError(
            "empty", set.origin, ([Message("there is nothing to import")] + account.leftOutLines).joined(by: "; "))
    }

    private mutating func addSources(
        details: SourceDetails, by actor: UserID?, progress: (Double) -> Void
    ) async throws -> ImportCounts {
        var counts = ImportCounts()
        var refusals: [Message] = []
        let names = Dictionary(grouping: contents.sources, by: MemberPath.name)
        for start in stride(from: 0, to: contents.sources.count, by: Self.batchSize) {
            try Task.checkCancellation()
            let recordings = contents.sources[start...].prefix(Self.batchSize).map { member in
                let name = names[MemberPath.name(of: member)]?.count == 1 ? MemberPath.name(of: member) : member
                let metadata = set.split(of: member, byFileName: false).map {
                    JSONTree.object(["split": .string($0)]).json
                }
                return NewRecording(
                    path: set.path(of: member), name: name,
                    cutting: SetContents.isRecording(member)
                        ? importer.settings.cutting : importer.settings.documentCutting,
                    details: details,
                    clip: ClipDetails(metadata: metadata))
            }
            for (recording, outcome) in zip(recordings, try await importer.addRecordings(recordings, by: actor)) {
                switch outcome {
                case .refused(let name, let reason): refusals.append("\(name): \(reason)")
                case .stored(let stored):
                    counts.items += stored.newTasks
                    if stored.newTasks > 0 { newSources.insert(stored.source) }
                    counts.itemsPresent += stored.tasks.count - stored.newTasks
                    if let other = stored.copyOf { account.note("\(recording.name) has the same bytes as \(other)") }
                    for warning in stored.warnings { account.note("\(recording.name): \(warning)") }
                }
            }
            progress(Double(start + recordings.count) / Double(contents.sources.count))
        }
        account.records += contents.sources.count
        let taken = contents.sources.count - refusals.count
        if taken > 0 { account.note("cut \(taken) of the files into tasks, as uploads are") }
        account.leftOut.notes += refusals.prefix(20).map { "left out: \($0)" }
        if refusals.count > 20 { account.leftOut.notes.append("\(refusals.count - 20) more files could not be read") }
        return counts
    }

    /// The files that hold something to import. The others are accounted for.
    private mutating func checked(_ files: [SetContents.File]) async throws -> [(
        file: SetContents.File, check: ImportCheck
    )] {
        var checked: [(file: SetContents.File, check: ImportCheck)] = []
        var foreign: [Message: [String]] = [:]
        for file in importer.inOrder(files, name: \.name) {
            let member = file.member
            do {
                let check = try await located(in: member) {
                    try await importer.check(file.path, format, name: file.name)
                }
                checked.append((file, check))
            } catch let error as ImportError where Self.foreignFileCodes.contains(error.code) && !member.isEmpty {
                let reason: Message = error.field.map { "\($0): \(error.message)" } ?? error.message
                foreign[
                    foreign[reason] != nil || foreign.count < 20 ? reason : Message("nothing to import"), default: []
                ]
                .append(member)
            }
        }
        for (reason, files) in foreign.sorted(by: { $0.key < $1.key }) { account.leaveOut(files: files, reason) }
        return checked
    }

    /// The files to import, in rounds: a recording's text can be checked only once its timed words have arrived.
    private mutating func rounds() async throws -> [[SetContents.File]] {
        let settings = importer.settings
        guard format == nil, importer.project.form.plainKind == .transcription || importer.project.asksForSegments
        else {
            return [contents.files]
        }
        let repeated = contents.repeatedTranscripts(encoding: settings.tables.encoding)
        account.leaveOut(files: repeated.sorted(), "the same transcript was taken from another format")
        let byIsText = Dictionary(grouping: contents.files.filter { !repeated.contains($0.member) }) { file in
            let input = ImportInput(file.path, named: file.name, options: settings.tables, columns: settings.columns)
            return ImportFormat.untimedText.matches(input, settings.subject)
        }
        var texts = byIsText[true, default: []]
        if !texts.isEmpty, settings.transcripts.recording == nil {
            let recordings = try await importer.store.sources.recordings(in: importer.project.id)
            func isStray(_ text: SetContents.File) -> Bool {
                if case .none = recordings.find(companion: text.name) { true } else { false }
            }
            account.leaveOut(files: texts.filter(isStray).map(\.member).sorted(), "no recording has its name")
            texts.removeAll(where: isStray)
        }
        return [byIsText[false, default: []], texts].filter { !$0.isEmpty }
    }

    /// Reports an error by the member's name instead of its temporary path.
    private func located<Value>(in member: String, _ body: () async throws -> Value) async throws -> Value {
        do {
            return try await body()
        } catch let error as ImportError {
            throw set.failure(
                error.code, in: member, row: error.row.map { $0 - 1 }, field: error.field, error.message,
                isDiskFull: error.isDiskFull)
        }
    }
}

extension ImportFormat {
    static let files = set(name: "files", title: "a set of files")

    /// Only names what a set was read as, since `FileSetImporter` reads it.
    static func set(name: String, title: Message) -> ImportFormat {
        ImportFormat(name: name, title: title) { _, _ in
            false
        } open: { input, _ in
            throw ImportError("unknown_format", input.path, "it is not \(title)")
        }
    }
}
