import ArgumentParser
import CSystemCalls
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import LabelWorker
import QuorumCore
import TableIO
import VersionMeasures

/// `quorum measure`: reports on the quality of a dataset.
struct MeasureCommand: AsyncParsableCommand {
    enum CleanedFormat: String, CaseIterable, ExpressibleByArgument {
        case standard, input
    }

    static let configuration = CommandConfiguration(
        commandName: "measure",
        abstract: "Check a dataset for duplicates, leakage, contamination and label errors, or clean it.",
        discussion: """
            The data can be a file (\(TableFormat.listedTitles)), a folder with splits (a Hugging \
            Face repository, save_to_disk output, or recordings with a metadata file), separate files per split, or a \
            frozen version of a project:

              quorum measure data.csv --label y
              quorum measure speech/ --html report.html
              quorum measure --settings quorum.yaml
              quorum measure 'tasks/{subset}/{split}.jsonl'
              quorum measure --train 'train-*.parquet' --test test.parquet
              quorum measure --data quorum-data --project Digits --version v1

            A folder with several datasets, such as tasks or languages, is measured subset by subset. If a folder can \
            be read in several ways, the report first asks about that, and quorum init keeps your answers.

            A single file is split by its 'split' column, if it has one, or by --split. Column roles that you do not \
            specify are inferred from names and values and listed in the report. Inter-annotator agreement is computed \
            if the data has the columns task, worker and label.

            Exits with 0 if nothing failed, 1 if a finding matches --fail-on or a check listed there could not run, \
            and 2 if the data cannot be measured or a check stops with an error.
            """)

    @OptionGroup
    var data: DataOptions

    @OptionGroup
    var described: SettingsOptions

    @OptionGroup(title: "Checks")
    var checks: CheckOptions

    @OptionGroup(title: "Embeddings")
    var embedding: EmbeddingOptions

    @OptionGroup(title: "Transcripts")
    var recognition: RecogniserOptions

    @OptionGroup(title: "Memory")
    var memory: MemoryOptions

    @OptionGroup
    var output: ReportOptions

    @Option(
        help: ArgumentHelp("List all rows that each check flags, as CSV files in a new folder.", valueName: "dir"))
    var rows: String?

    @Flag(help: "Print all thresholds with their defaults and meanings, in the format of --thresholds.")
    var printThresholds = false

    /// For `make generate`.
    @Flag(help: .hidden)
    var printChecks = false

    @Option(
        help: ArgumentHelp(
            "Write the splits without duplicates and leaks to a new folder, with a log of the changes.",
            valueName: "dir"))
    var writeClean: String?

    @Option(
        help: ArgumentHelp(
            "List what cleaning does with each row as CSV, without copying data; - for standard output.",
            valueName: "file"))
    var cleanPlan: String?

    @Option(
        help: ArgumentHelp(
            "The format of --write-clean: standard is CSV for CSV and TSV and otherwise Parquet; input is that of the "
                + "input files.", valueName: "format"))
    var cleanFormat = CleanedFormat.standard

    @OptionGroup(title: "Cleaning")
    var cleaning: CleaningOptions

    /// For the Python package: the call that cleans the data, to which the report adds the arguments of its repair.
    @Option(name: .customLong("repair-command"), help: .private)
    var repairCall: String?

    /// For the server, which stores this summary of `--rows` with a version's report.
    @Option(help: .private)
    var findings: String?

    @Flag(help: "Write lines such as \"progress 0.25 STEP\" to standard error.")
    var progress = false

    /// Within a check, reusing freed arrays saves page faults. Between checks they are returned to the system.
    private static let retainedFreeBytes: Int32 = 16 << 20
    private static let minReturnedBlockBytes: Int32 = 5 << 20
    /// With fewer rows, the whole report comes at once.
    private static let minRowsForEarlyNotice = 5000

    var shouldClean: Bool { writeClean != nil || cleanPlan != nil }

    /// Set by `quorum clean`.
    var isOnlyCleaning = false

    func validate() throws { try embedding.requireOneSource() }

    func run() async throws {
        if printChecks { return print(Measures.declarations.joined(separator: "\n")) }
        if printThresholds { return print(ThresholdFile.template, terminator: "") }
        let status = StatusLine(isShown: !output.quiet && !output.printsJSON, printsLines: progress)
        var file: SettingsFile?
        do {
            let size = InputSize(data, embedding: embedding)
            try memory.apply(to: size, json: output.printsJSON)
            file = try described.read()
            var command = self
            if let file {
                if size.plainBytes == 0 { try memory.requireRoom(for: InputSize(data, settings: file)) }
                // A run without checks is only for cleaning.
                if checks.checks != "none" { command.output.fill(failOn: file.failOn, compare: file.compare) }
            }
            try await command.measure(file, status)
        } catch {
            status.clear()
            guard let failure = CommandFailure(file?.locating(error) ?? error) else { throw error }
            try failure.report(json: output.printsJSON)
        }
    }

    private static func tuneAllocator() {
        guard is_heap_unbounded() else { return keep_free_memory(1 << 20) }
        keep_free_memory(retainedFreeBytes)
        return_blocks_from(minReturnedBlockBytes)
    }

    /// What a run has settled before it reads any data.
    struct Run {
        let file: SettingsFile?
        let gate: Gate
        let cleanOptions: CleanOptions
        let rowFolder: FlaggedRowFolder?
        let status: StatusLine
        /// Whether nothing but a report may be printed.
        let isSilent: Bool
    }

    private func measure(_ file: SettingsFile?, _ status: StatusLine) async throws {
        let gate = try output.gate()
        let settings = try checks.settings(memory: memory.bytes, file: file)
        let cleanOptions = try cleaning.options(
            unrequested: shouldClean ? nil : "quorum clean, --write-clean or --clean-plan; use one")
        // The rules of subsets are only known once the subsets are.
        if file?.description.hasOverrides != true {
            try output.check(gate, against: settings)
            try cleanOptions.validate(for: settings)
        }
        let isSilent = try checkOutputs() || output.quiet
        let run = Run(
            file: file, gate: gate, cleanOptions: cleanOptions, rowFolder: try rows.map { try FlaggedRowFolder($0) },
            status: status, isSilent: isSilent)
        Self.tuneAllocator()
        status.show("Reading \(data.source)", fraction: 0)
        guard
            var source = try DataSource(
                data, settings: file, readsSubsets: true, baseline: output.baseline.compare,
                vectorColumn: embedding.column)
        else {
            return try await data.frozen.withInput { input, recordings, tasks in
                try await measure(input, subset: "", file: file, recordings: recordings, tasks: tasks, run)
            }
        }
        source.hashesFiles = shouldClean || output.files.contains { $0.path != nil }
        guard !source.collection.hasSubsets else { return try await measureSubsets(of: source, run) }
        try await measure(
            try source.load(threads: settings.threads), subset: source.onlySubset, file: try source.settings(), run)
    }

    /// Measures and cleans a dataset without subsets, or one subset by itself.
    private func measure(
        _ input: Dataset, subset: String, file: SettingsFile?, recordings: StoredRecordings? = nil,
        tasks: [[TaskID]]? = nil, _ run: Run
    ) async throws {
        var input = input
        input.account.markAsUsed(otherInputs(file))
        // A model takes far longer than the checks.
        let (first, status) = run.status.divided(at: embedding.embed == nil && recognition.recogniser == nil ? 0 : 0.9)
        let settings = try await settings(for: input, file: file, recordings: recordings, status: first)
        var report = try Measures.run(
            input, settings: settings, writingRowsTo: run.rowFolder?.namingFiles(of: input),
            onFailure: earlyNotice(on: status, about: input)
        ) { check, done, count in
            let steps = count + (shouldClean ? 1 : 0)
            status.show("Check \(done + 1) of \(count): \(check)", fraction: Double(done) / Double(steps))
        }
        report.subset = subset
        status.clear()
        try recordings?.checkComplete()
        report.repairCommand = repairCommand(report.repairOptions, mayDivide: true)
        let update = try output.write(&report, gate: run.gate)
        try run.rowFolder?.publish()
        if let findings, let rows {
            try Findings(of: report, rowsIn: rows, about: input, tasks: tasks).write(to: findings)
        }
        if !run.isSilent { output.printSummary(report, update: update, alsoWritten: rows, hasNoChecks: isOnlyCleaning) }
        if shouldClean {
            status.show("Cleaning", fraction: Double(report.checks.count) / Double(report.checks.count + 1))
            let summary = try clean(input, settings, run.cleanOptions)
            status.clear()
            if !run.isSilent { print(summary) }
        }
        try finish(report, run)
    }

    /// The files that the run reads for another purpose than to measure them.
    func otherInputs(_ file: SettingsFile?) -> [String] {
        embedding.vectors + data.columns.reference + (file?.references ?? [])
            + [checks.terms, checks.lexicon, checks.thresholds, file?.terms, file?.lexicon, cleanPlan].compactMap(
                \.self)
    }

    /// The settings of the checks, with the embeddings and transcripts of a dataset if the options ask for them.
    func settings(for input: Dataset, file: SettingsFile?, recordings: StoredRecordings? = nil, status: StatusLine)
        async throws -> MeasureSettings
    {
        var settings = try checks.settings(memory: memory.bytes, file: file, audio: recordings)
        settings.accept(try await data.frozen.acceptedProblems())
        settings.embeddings = try await embedding.embeddings(of: input, threads: settings.threads, status: status)
        settings.heard = try await recognition.texts(of: input, status: status)
        settings.triesRepair = !shouldClean
        settings.takesSnapshot =
            output.baseline.compare != nil || output.baseline.writeBaseline != nil
            || output.json != nil && settings.checks != []
        return settings
    }

    /// Returns nil if the run cleans the data itself.
    func repairCommand(_ options: RepairOptions, mayDivide: Bool) -> String? {
        guard !shouldClean else { return nil }
        return repairCall.map(options.completing(pythonCall:))
            ?? data.repairCommand(
                options, settings: described.settings, vectorColumn: embedding.column, mayDivide: mayDivide)
    }

    func finish(_ report: some GatedReport, _ run: Run) throws {
        run.status.finish()
        if let usageSummary = memory.usageSummary, !run.isSilent { print(usageSummary) }
        try output.enforceGate(report, run.gate)
    }

    static func warn(_ notes: [String]) {
        for note in notes { FileHandle.standardError.write(Data(("warning: " + TerminalText.plain(note) + "\n").utf8)) }
    }

    /// Shows a failure on a terminal while the other checks still run.
    private func earlyNotice(on status: StatusLine, about input: MeasureInput) -> ((CheckResult) -> Void)? {
        guard status.isRedrawn, input.splits.map(\.rowCount).reduce(0, +) >= Self.minRowsForEarlyNotice else {
            return nil
        }
        return { status.print("Found so far, by \($0.id): \($0.summary)") }
    }

    /// - Returns: A summary of what was written.
    private func clean(_ input: MeasureInput, _ settings: MeasureSettings, _ options: CleanOptions) throws -> String {
        let plan = try CleanPlan(input, settings: settings, options: options, joiningSimilar: cleaning.joinSimilar)
        let notes = try writeClean.map { try plan.write(input, to: $0, inInputFormat: cleanFormat == .input) } ?? []
        Self.warn(plan.warnings + notes)
        if let cleanPlan { try AtomicFile.write(plan.csv(input), to: cleanPlan) }
        let dropped = plan.changes.count { $0.to == nil }
        let rows = zip(plan.splits, plan.rows).map { "\($0) \($1.count)" }.joined(separator: ", ")
        let paths = [writeClean, cleanPlan].compactMap { $0 }.joined(separator: " and ")
        let changes = "\(dropped) row\(dropped == 1 ? "" : "s") dropped, \(plan.changes.count - dropped) moved"
        return "Wrote \(paths): \(rows); \(changes)"
            + (writeClean == nil ? "" : " (changes.csv)") + plan.notes.map { "\n\($0)." }.joined()
    }

    /// Validates the output options.
    ///
    /// - Returns: Whether a report goes to standard output, in which case nothing else may be printed there.
    private func checkOutputs() throws -> Bool {
        guard writeClean == nil || !data.frozen.isSpecified else {
            throw CommandFailure(
                "usage", "a frozen version does not change, so it cannot be cleaned; freeze another one")
        }
        guard rows != StandardOutput.name else {
            throw CommandFailure("usage", "--rows writes one file per check; name a folder")
        }
        let files = output.files + [("--clean-plan", cleanPlan)]
        let paths = files.map(\.path) + [rows, writeClean]
        for case let path? in [rows, cleanPlan]
        where path != StandardOutput.name && paths.count(where: { $0 == path }) > 1 {
            throw CommandFailure("usage", "two outputs would be written to \(path); give each its own path")
        }
        return try ReportOptions.check(files)
    }
}
