import ArgumentParser
import CommandSupport
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import QuorumCore

/// `quorum clean`: writes a copy of a dataset without duplicates and leaks, or the plan for such a copy.
struct CleanCommand: DatasetCommand {
    enum CleanedFormat: String, CaseIterable, ExpressibleByArgument {
        case standard, input
    }

    static let configuration = CommandConfiguration(
        commandName: "clean",
        abstract: "Write a copy of a dataset without duplicates and leaks, with a log of the changes.",
        discussion: """
            It reads the same data as quorum measure, and leaves your files as they are:

              quorum clean data/ --out clean --keep test
              quorum clean reviews.csv --no-split
              quorum clean data/ --keep test --plan plan.csv

            Data without splits is divided into train, validation and test, unless you pass --no-split.
            """)

    @OptionGroup
    var data: DataOptions

    @OptionGroup
    var described: SettingsOptions

    @Option(
        help: ArgumentHelp(
            "The new folder for the cleaned splits and changes.csv (default: clean, or none with --plan).",
            valueName: "dir"))
    var out: String?

    @Option(
        help: ArgumentHelp(
            "input is the format of the input files; standard is CSV for CSV and TSV and otherwise Parquet.",
            valueName: "format"))
    var cleanFormat = CleanedFormat.input

    @Option(
        help: ArgumentHelp(
            "List what cleaning does with each row as CSV; - for standard output. Without --out, no data is copied.",
            valueName: "file"))
    var plan: String?

    @Option(
        help: ArgumentHelp(
            "Write how the data was read, as the JSON of a report without checks; - for standard output.",
            valueName: "file"))
    var json: String?

    @OptionGroup(title: "Cleaning")
    var cleaning: CleaningOptions

    @OptionGroup(title: "Checks")
    var checks: CheckSettingOptions

    @OptionGroup(title: "Embeddings")
    var embedding: EmbeddingOptions

    @OptionGroup(title: "Transcripts")
    var recognition: RecogniserOptions

    @OptionGroup(title: "Memory")
    var memory: MemoryOptions

    @Flag(help: "Print no summary and no progress.")
    var quiet = false

    @Flag(help: "Write lines such as \"progress 0.25 STEP\" to standard error.")
    var progress = false

    var optionFiles: [String] { checks.files + [plan, json].compactMap(\.self) }

    /// The folder for the cleaned copy, or nil if only the plan is wanted.
    private var folder: String? { plan == nil ? out ?? "clean" : out }

    private var isSilent: Bool { quiet || plan == StandardOutput.name || json == StandardOutput.name }

    func validate() throws { try embedding.requireOneSource() }

    func checkSettings(file: SettingsFile?, recordings: (any VersionRecordings)?) throws -> MeasureSettings {
        // Cleaning chooses the checks that it needs.
        try checks.settings(checks: [], memory: memory.bytes, file: file, audio: recordings)
    }

    func run(service: any ServiceAccess) async throws {
        let printsJSON = json == StandardOutput.name
        let status = StatusLine(isShown: !quiet && !printsJSON, printsLines: progress)
        try await withSettingsFile(status: status, printsJSON: printsJSON, service: service) { file in
            try await clean(file, status, service)
            status.finish()
            if let usageSummary = memory.usageSummary, !isSilent { print(usageSummary) }
        }
    }

    private func clean(_ file: SettingsFile?, _ status: StatusLine, _ service: any ServiceAccess) async throws {
        let settings = try checkSettings(file: file, recordings: nil)
        let options = try cleaning.options(unrequested: nil)
        // The rules of subsets are only known once the subsets are.
        if file?.description.hasOverrides != true { try options.validate(for: settings) }
        try checkOutputs()
        status.show("Reading \(data.source)", fraction: 0)
        guard var source = try DataSource(data, settings: file, readsSubsets: true, vectorColumn: embedding.column)
        else {
            return try await service.withVersion(data.frozen) { input, recordings, _ in
                try await clean(input, subset: "", file: file, recordings: recordings, options, status, service)
            }
        }
        if source.collection.hasSubsets {
            source.collection.account.markAsUsed(otherInputs(file))
            return try await cleanSubsets(of: source, file: file, options, status, service)
        }
        let input = try source.load(threads: settings.threads)
        try await clean(input, subset: source.onlySubset, file: try source.settings(), options, status, service)
    }

    /// Cleans a dataset without subsets, or one subset by itself.
    private func clean(
        _ input: Dataset, subset: String, file: SettingsFile?, recordings: (any VersionRecordings)? = nil,
        _ options: CleanOptions, _ status: StatusLine, _ service: any ServiceAccess
    ) async throws {
        var input = input
        input.account.markAsUsed(otherInputs(file))
        let (modelStatus, status) = status.divided(at: modelShare)
        let settings = try await settings(
            for: input, file: file, recordings: recordings, status: modelStatus, service: service)
        var reading = Measures.run(input, settings: settings)
        reading.subset = subset
        status.clear()
        printReading(reading)

        status.show("Cleaning", fraction: 0)
        let cleaned = try CleanPlan(input, settings: settings, options: options, joiningSimilar: cleaning.joinSimilar)
        try recordings?.checkComplete()
        let notes = try folder.map { try cleaned.write(input, to: $0, inInputFormat: cleanFormat == .input) } ?? []
        status.clear()
        MeasureCommand.warn(cleaned.warnings + notes)
        if let plan { try AtomicFile.write(cleaned.csv(input), to: plan) }
        if let json { try AtomicFile.write(reading.json(), to: json) }
        if !isSilent { print(summary(of: cleaned)) }
    }

    private func cleanSubsets(
        of source: DataSource, file: SettingsFile?, _ options: CleanOptions, _ status: StatusLine,
        _ service: any ServiceAccess
    ) async throws {
        guard let folder else { return try refuseWithSubsets("--plan without --out", isGiven: true) }
        let settings = try checkSettings(file: try file?.settings(ofSubset: ""), recordings: nil)
        let (readingStatus, status) = status.divided(at: 0.5)
        let reading = try await surveySubsets(of: source, settings: settings, status: readingStatus) { input, index in
            let own = try checkSettings(file: try source.settings(ofSubset: index), recordings: nil)
            return Measures.run(input, settings: own)
        }
        printReading(reading)
        try reading.requireComplete()

        let subsets = source.collection.subsets
        let writer = try CollectionCleaning(
            source.collection, into: folder, settings: settings, options: options,
            joiningSimilar: cleaning.joinSimilar, inInputFormat: cleanFormat == .input)
        if plan != nil { writer.planCSV = [] }
        var datasets: [Dataset] = []
        if source.collection.description.isTogether {
            datasets = try subsets.indices.map { try source.load(subset: $0, threads: settings.threads) }
            try writer.findLeaks(among: datasets, settings: settings)
        }
        for index in subsets.indices {
            status.show("Cleaning \(subsets[index].subset)", fraction: Double(index) / Double(subsets.count))
            let input = datasets.isEmpty ? try source.load(subset: index, threads: settings.threads) : datasets[index]
            let own = try await self.settings(
                for: input, file: try source.settings(ofSubset: index), status: .silent, service: service)
            try writer.add(input, subset: index, settings: own)
        }
        try writer.publish()
        status.clear()
        MeasureCommand.warn(writer.warnings)
        if let plan, let csv = writer.planCSV { try AtomicFile.write(csv, to: plan) }
        if let json { try AtomicFile.write(reading.json(), to: json) }
        guard !isSilent else { return }
        print(
            "Wrote \(folder): \(subsets.count) subsets with \(writer.keptCount) rows; \(writer.droppedCount) dropped "
                + "(changes.csv in each folder)")
    }

    private func printReading(_ report: some GatedReport) {
        guard !isSilent else { return }
        let style = TerminalStyle(descriptor: STDOUT_FILENO, environment: ProcessInfo.processInfo.environment)
        print(report.readingText(style), terminator: "")
    }

    private func summary(of cleaned: CleanPlan) -> String {
        let dropped = cleaned.changes.count { $0.to == nil }
        let rows = zip(cleaned.splits, cleaned.rows).map { "\($0) \($1.count)" }.joined(separator: ", ")
        let paths = [folder, plan].compactMap { $0 }.joined(separator: " and ")
        let changes = "\(dropped) row\(dropped == 1 ? "" : "s") dropped, \(cleaned.changes.count - dropped) moved"
        let log = folder == nil ? "" : " (changes.csv)"
        return "Wrote \(paths): \(rows); \(changes)\(log)" + cleaned.notes.map { "\n\($0)." }.joined()
    }

    private func checkOutputs() throws {
        guard folder == nil || !data.frozen.isSpecified else {
            throw CommandFailure(
                "usage", "a frozen version does not change, so it cannot be cleaned; freeze another one")
        }
        for path in [plan, json] { try ReportOptions.requireOwnPath(path, among: [folder, plan, json]) }
        _ = try ReportOptions.check([("--json", json), ("--plan", plan)])
    }
}
