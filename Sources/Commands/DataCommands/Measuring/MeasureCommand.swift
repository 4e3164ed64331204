import ArgumentParser
import CommandSupport
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import QuorumCore
import TableIO

/// `quorum measure`: reports on the quality of a dataset.
struct MeasureCommand: DatasetCommand {
    static let configuration = CommandConfiguration(
        commandName: "measure",
        abstract: "Check a dataset for duplicates, leakage, contamination and label errors.",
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

    /// For the Python package: the call that cleans the data, to which the report adds the arguments of its repair.
    @Option(name: .customLong("repair-command"), help: .private)
    var repairCall: String?

    /// For the server, which stores this summary of `--rows` with a version's report.
    @Option(help: .private)
    var findings: String?

    @Flag(help: "Write lines such as \"progress 0.25 STEP\" to standard error.")
    var progress = false

    /// With fewer rows, the whole report comes at once.
    private static let minRowsForEarlyNotice = 5000

    var optionFiles: [String] { checks.configured.files }

    func validate() throws { try embedding.requireOneSource() }

    func run(service: any ServiceAccess) async throws {
        if printChecks { return print(Measures.declarations.joined(separator: "\n")) }
        if printThresholds { return print(ThresholdFile.template, terminator: "") }
        let status = StatusLine(isShown: !output.quiet && !output.printsJSON, printsLines: progress)
        try await withSettingsFile(status: status, printsJSON: output.printsJSON, service: service) { file in
            var command = self
            // A run without checks only shows how the data is read.
            if let file, checks.checks != "none" { command.output.fill(failOn: file.failOn, compare: file.compare) }
            try await command.measure(file, status, service)
        }
    }

    /// What a run has settled before it reads any data.
    struct Run {
        let file: SettingsFile?
        let gate: Gate
        let rowFolder: FlaggedRowFolder?
        let status: StatusLine
        let service: any ServiceAccess
        /// Whether nothing but a report may be printed.
        let isSilent: Bool
    }

    private func measure(_ file: SettingsFile?, _ status: StatusLine, _ service: any ServiceAccess) async throws {
        let gate = try output.gate()
        let settings = try checks.settings(memory: memory.bytes, file: file)
        // The rules of subsets are only known once the subsets are.
        if file?.description.hasOverrides != true { try output.check(gate, against: settings) }
        let isSilent = try checkOutputs() || output.quiet
        let run = Run(
            file: file, gate: gate, rowFolder: try rows.map { try FlaggedRowFolder($0) },
            status: status, service: service, isSilent: isSilent)
        status.show("Reading \(data.source)", fraction: 0)
        guard
            var source = try DataSource(
                data, settings: file, readsSubsets: true, baseline: output.baseline.compare,
                vectorColumn: embedding.column)
        else {
            return try await service.withVersion(data.frozen) { input, recordings, tasks in
                try await measure(input, subset: "", file: file, recordings: recordings, tasks: tasks, run)
            }
        }
        source.hashesFiles = output.files.contains { $0.path != nil }
        guard !source.collection.hasSubsets else { return try await measureSubsets(of: source, run) }
        try await measure(
            try source.load(threads: settings.threads), subset: source.onlySubset, file: try source.settings(), run)
    }

    /// Measures a dataset without subsets, or one subset by itself.
    private func measure(
        _ input: Dataset, subset: String, file: SettingsFile?, recordings: (any VersionRecordings)? = nil,
        tasks: [[TaskID]]? = nil, _ run: Run
    ) async throws {
        var input = input
        input.account.markAsUsed(otherInputs(file))
        let (first, status) = run.status.divided(at: modelShare)
        let settings = try await settings(
            for: input, file: file, recordings: recordings, status: first, service: run.service)
        var report = try Measures.run(
            input, settings: settings, writingRowsTo: run.rowFolder?.namingFiles(of: input),
            onFailure: earlyNotice(on: status, about: input)
        ) { check, done, count in
            status.show("Check \(done + 1) of \(count): \(check)", fraction: Double(done) / Double(count))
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
        if !run.isSilent { output.printSummary(report, update: update, alsoWritten: rows) }
        try finish(report, run)
    }

    func checkSettings(file: SettingsFile?, recordings: (any VersionRecordings)?) throws -> MeasureSettings {
        var settings = try checks.settings(memory: memory.bytes, file: file, audio: recordings)
        settings.triesRepair = true
        settings.takesSnapshot =
            output.baseline.compare != nil || output.baseline.writeBaseline != nil
            || output.json != nil && settings.checks != []
        return settings
    }

    func repairCommand(_ options: RepairOptions, mayDivide: Bool) -> String? {
        repairCall.map(options.completing(pythonCall:))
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
    private func earlyNotice(on status: StatusLine, about input: Dataset) -> ((CheckResult) -> Void)? {
        guard status.isRedrawn, input.splits.map(\.rowCount).reduce(0, +) >= Self.minRowsForEarlyNotice else {
            return nil
        }
        return { status.print("Found so far, by \($0.id): \($0.summary)") }
    }

    /// Validates the output options.
    ///
    /// - Returns: Whether a report goes to standard output, in which case nothing else may be printed there.
    private func checkOutputs() throws -> Bool {
        guard rows != StandardOutput.name else {
            throw CommandFailure("usage", "--rows writes one file per check; name a folder")
        }
        try ReportOptions.requireOwnPath(rows, among: output.files.map(\.path) + [rows])
        return try ReportOptions.check(output.files)
    }
}
