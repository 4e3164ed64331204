import ArgumentParser
import AudioChunker
import AudioImport
import CommandSupport
import Foundation
import Importer
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords
import TableIO

/// `quorum import`: imports items, predictions and answers into a project.
struct ImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Import items, model predictions and existing answers into a project.",
        discussion: """
            FILE is a table (\(TableFormat.listedTitles) or other delimited text, optionally compressed), an \
            export from Label Studio, Prodigy, doccano, Argilla, Mechanical Turk or Toloka, spaCy's cats, tagged tokens \
            (CoNLL or lists), or a .txt file with one text a line.

            FILE may also be a folder, a zip or tar archive, or s3://BUCKET/PREFIX. Each clip of a corpus (NeMo, \
            AudioFolder, Common Voice, LJSpeech, Kaldi, Lhotse, LibriSpeech or an export) becomes a task, with its \
            transcript or label as a suggestion, or as --as says. Other files in it are imported one by one.

            --as items: one row per item, with the column text (or a and b for pairs). Optional: id, group (kept \
            within one split), prediction, score, scores and model.
            --as predictions: one row per prediction, with id (or task) and label. Optional: score (0 to 1), scores \
            ({"yes": 0.9, "no": 0.1}) and model.
            --as annotations: one row per answer, with id (or task), annotator and label. Optional: at.
            --as gold: one row per known answer, with id (or task) and label. Gold tasks test annotators and are \
            excluded from the dataset.

            Exports from other tools contain both items and answers, so they need no --as. If they have several \
            questions, --label chooses one. Anything in them that does not fit the project is left out and counted. \
            --format csv or jsonl reads such a file as a plain table.

            Timed transcripts (the JSON of Whisper and its relatives, Amazon Transcribe, Deepgram, AssemblyAI and \
            Vosk, tables with start, end and text, SRT, WebVTT, ASS, TextGrid, EAF, CHAT, TRS, CTM, \
            STM and RTTM) go to the recording that they are named after, as suggestions unless --as says otherwise. \
            They also answer a form's segments, as Lhotse's supervisions and AudioSet's strong labels do.

            Other columns are kept as the item's metadata.

            All rows are validated before anything is imported. Items are matched by id, or else by content, and \
            existing ones are not changed, so importing a file twice is safe. Annotators are matched to project \
            members by name; the others get placeholder accounts that cannot log in.
            """)

    @OptionGroup var columns: ImportColumnOptions

    @OptionGroup(title: "Recordings") var audio: ImportRecordingOptions

    @OptionGroup(title: "Files") var tables: FileOptions
    @OptionGroup(title: "For everything in the file that states none") var details: SourceDetailOptions

    @OptionGroup(title: "Timed transcripts") var transcripts: TranscriptOptions

    @Argument(help: ArgumentHelp("The files.", valueName: "file"))
    var files: [String]

    @OptionGroup var location: DataFolderOptions

    @Option(help: "Name or id of the project. Only --preview works without one.")
    var project: String?

    @Option(
        name: .customLong("as"),
        help: "What the rows contain: \(ImportSubject.allCases.map(\.rawValue).joined(separator: ", ")).")
    var subject = ImportSubject.items

    @Option(
        help: ArgumentHelp(
            "\(ImportFormat.names.joined(separator: ", ")) (default: from the name and content).", valueName: "format"),
        transform: ImportCommand.format)
    var format: ImportFormat?

    @Option(help: ArgumentHelp("The model that made the predictions, if there is no model column.", valueName: "name"))
    var model: String?

    @Option(
        help: ArgumentHelp(
            "Map an annotator name in the file to an account; may be repeated.", valueName: "name=account"))
    var user: [String] = []

    @Option(help: ArgumentHelp("The file name to show in the project.", valueName: "name"))
    var name: String?

    // The server passes these hidden options when it imports an uploaded table.
    @Option(help: .hidden)
    var actor: Int64?

    @Option(help: .hidden)
    var limitMemory: UInt64?

    @Option(help: .hidden)
    var limitCPU: UInt64?

    @Flag(help: "Keep every row and column of a table of items, so that it can be downloaded with its labels.")
    var keepTable = false

    @Flag(help: "Validate all rows without importing them.")
    var dryRun = false

    @Flag(help: "Print the columns, their roles and the first rows as JSON, without importing.")
    var preview = false

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    func validate() throws {
        guard project != nil || preview else {
            throw ValidationError("Missing expected argument '--project <project>'")
        }
    }

    func run() async throws {
        let progressLine = ProgressLine(json ? .none : .inPlace)
        do {
            try ResourceLimits(memory: limitMemory, processorSeconds: limitCPU).apply()
            let name = name ?? CurrentProcess.filename
            var settings = ImportSettings(
                subject, columns: try columns.names(), model: model, users: try users(), tables: tables.tables)
            settings.details = try details.validated()
            settings.keepsTable = keepTable
            settings.transcripts = transcripts.settings
            // An archive is imported only once, and a dry run does not add the recordings that its transcripts are for.
            settings.transcripts.mayWait =
                transcripts.forUpload && !CompanionOptions.isArchive(name ?? "")
                || dryRun && files.contains { FileLocation(path: $0).isRecording }
            settings.scratchFolder = ImportedFiles.scratchFolder(of: location.data)
            // The server names every file that it passes on, and a copy from S3 is no more trusted than an upload.
            settings.readsLocalFiles = CurrentProcess.filename == nil && !files.contains(where: ImportedFiles.isRemote)
            (settings.cutting, settings.documentCutting) = (audio.cutting, audio.documentCutting)
            guard let project else { return try await printPreviews(for: nil, of: nil, name, settings) }
            try await location.folder(isDryRun: dryRun || preview).withStore { [settings] store in
                let project = try await store.projects.includingFormerLabels(store.project(idOrName: project))
                try columns.check(against: project)
                if preview { return try await printPreviews(for: project, of: store, name, settings) }
                let recordings = RecordingImporter(
                    store: store, dataFolder: location.folder.absolutePath,
                    environment: ProcessInfo.processInfo.environment)
                do {
                    try await run(
                        Importer(into: project, of: store, settings, recordings: recordings), name, progressLine)
                } catch let error as ImportError where CurrentProcess.filename == nil {
                    throw ImportColumnOptions.advising(error, in: project)
                }
            }
        } catch {
            progressLine.clear()
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }

    private func printPreviews(
        for project: Project?, of store: LabelStore?, _ name: String?, _ settings: ImportSettings
    ) async throws {
        for file in files {
            let preview = try await ImportedFiles.withPath(of: file, dataFolder: location.data) {
                try await Importer.preview(filesAt: $0, format, name: name, for: project, of: store, settings)
            }
            print(try CommandOutput.json(preview))
        }
    }

    private func run(_ importer: Importer, _ name: String?, _ progressLine: ProgressLine) async throws {
        for file in importer.inOrder(files, name: \.self) {
            progressLine.reset()
            var report = try await ImportedFiles.withPath(of: file, dataFolder: location.data) { path in
                if dryRun {
                    return ImportReport(file: file, try await importer.check(filesAt: path, format, name: name))
                }
                let outcome = try await importer.add(
                    filesAt: path, format, name: name, details: try details.validated(),
                    by: actor.map(UserID.init), now: { .now },
                    progress: progressLine.show)
                return ImportReport(file: file, outcome)
            }
            report.isForUpload = transcripts.forUpload
            progressLine.clear()
            print(json ? try CommandOutput.json(report) : report.text)
        }
    }

    private static func format(_ name: String) throws -> ImportFormat {
        guard let format = ImportFormat(name: name) else {
            throw ValidationError("--format: \"\(name)\" is not one of \(ImportFormat.names.joined(separator: ", "))")
        }
        return format
    }

    private func users() throws -> [String: String] {
        var users: [String: String] = [:]
        for pair in user {
            let sides = pair.split(separator: "=", maxSplits: 1).map(String.init)
            guard sides.count == 2 else {
                throw CommandFailure("usage", "--user \"\(pair)\": write NAME=ACCOUNT, such as ann@example.com=ann")
            }
            users[sides[0]] = sides[1]
        }
        return users
    }
}

extension ImportSubject: ExpressibleByArgument {}
