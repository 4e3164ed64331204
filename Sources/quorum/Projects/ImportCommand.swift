import ArgumentParser
import AudioChunker
import Foundation
import Importer
import LabelServices
import LabelStore
import QuorumCore

/// `quorum import`: imports items, predictions and answers into a project.
struct ImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Import items, model predictions and existing answers into a project.",
        discussion: """
            FILE is a table (CSV or other delimited text, JSON, Parquet, Arrow or Excel, optionally compressed), or an \
            export from Label Studio (JSON), doccano (JSONL) or Prodigy (db-out).

            --as items: one row per item, with the column text (or a and b for pairs). Optional: id, group (kept \
            within one split), prediction, score, scores and model.
            --as predictions: one row per prediction, with id (or task) and label. Optional: score (0 to 1), scores \
            ({"yes": 0.9, "no": 0.1}) and model.
            --as annotations: one row per answer, with id (or task), annotator and label. Optional: at.
            --as gold: one row per known answer, with id (or task) and label. Gold tasks test annotators and are \
            excluded from the dataset.

            Exports from other tools contain both items and answers, so they need no --as. Anything in them that does \
            not fit the project is skipped and counted.

            Other columns are kept as the item's metadata.

            All rows are validated before anything is imported. Items are matched by id, or else by content, and \
            existing ones are not changed, so importing a file twice is safe. Annotators are matched to project \
            members by name; the others get placeholder accounts that cannot log in.
            """)

    @OptionGroup var columns: ImportColumnOptions

    @OptionGroup(title: "Files") var tables: FileOptions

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
            "\(ImportFormat.names.joined(separator: ", ")) (default: from the file name).", valueName: "format"),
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
                subject, columns: columns.names, model: model, users: try users(), tables: tables.tables)
            settings.keepsTable = keepTable
            guard let project else { return try printPreviews(for: nil, settings) }
            try await location.folder(isDryRun: dryRun || preview).withStore { [settings] store in
                let project = try await store.projects.includingFormerLabels(store.project(idOrName: project))
                if preview { return try printPreviews(for: project, settings) }
                try await run(Importer(into: project, of: store, settings), name, progressLine)
            }
        } catch {
            progressLine.clear()
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }

    private func printPreviews(for project: Project?, _ settings: ImportSettings) throws {
        for file in files { print(try CommandOutput.json(Importer.preview(file, format, for: project, settings))) }
    }

    private func run(_ importer: Importer, _ name: String?, _ progressLine: ProgressLine) async throws {
        for file in files {
            progressLine.reset()
            if dryRun {
                let check = try await importer.check(file, format, name: name)
                let summary = check.leftOut.isEmpty ? "\(check.rows) rows, all valid" : "\(check.rows) rows are valid"
                print(
                    json
                        ? try CommandOutput.json(Check(file: file, rows: check.rows, leftOut: check.leftOut.lines))
                        : ([summary] + check.leftOut.lines).map { "\(file): \($0)" }.joined(separator: "\n"))
                continue
            }
            let outcome = try await importer.add(
                file, format, name: name, by: actor.map(UserID.init), now: { .now }, progress: progressLine.show)
            progressLine.clear()
            print(
                json
                    ? try CommandOutput.json(Outcome(file: file, outcome))
                    : ([outcome.counts.summary] + outcome.leftOut.lines).map { "\(file): \($0)" }.joined(
                        separator: "\n"))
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

    private struct Check: Encodable {
        let file: String
        let rows: Int
        let leftOut: [String]

        enum CodingKeys: String, CodingKey {
            case file, rows
            case leftOut = "left_out"
        }
    }

    private struct Outcome: Encodable {
        let file: String
        let items, itemsPresent, predictions, predictionsPresent, annotations, annotationsPresent, gold,
            goldPresent: Int
        /// The numbers of placeholder accounts created and of tasks settled.
        let people, settled: Int
        /// One line for each reason that rows were skipped.
        let leftOut: [String]

        init(file: String, _ outcome: ImportOutcome) {
            let counts = outcome.counts
            self.file = file
            leftOut = outcome.leftOut.lines
            items = counts.items
            itemsPresent = counts.itemsPresent
            predictions = counts.predictions
            predictionsPresent = counts.predictionsPresent
            annotations = counts.annotations
            annotationsPresent = counts.annotationsPresent
            gold = counts.gold
            goldPresent = counts.goldPresent
            people = counts.people
            settled = counts.settled
        }

        enum CodingKeys: String, CodingKey {
            case file, items, predictions, annotations, gold, people, settled
            case leftOut = "left_out"
            case goldPresent = "gold_present"
            case itemsPresent = "items_present"
            case predictionsPresent = "predictions_present"
            case annotationsPresent = "annotations_present"
        }
    }
}

extension ImportSubject: ExpressibleByArgument {}

extension ImportCounts {
    fileprivate var summary: String {
        var parts: [String] = []
        for (new, present, noun) in [
            (items, itemsPresent, "items"), (predictions, predictionsPresent, "predictions"),
            (annotations, annotationsPresent, "answers"), (gold, goldPresent, "gold answers"),
        ] where new + present > 0 {
            parts.append("\(new) \(noun) added" + (present > 0 ? ", \(present) already present" : ""))
        }
        if people > 0 { parts.append("\(people) placeholder accounts created") }
        if settled > 0 { parts.append("\(settled) tasks settled") }
        return parts.isEmpty ? "nothing to add" : parts.joined(separator: "; ")
    }
}
