import ArgumentParser
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import MapReduce
import QuorumCore

/// `quorum mapreduce start`: writes the first plan of a job.
struct MapReduceStartCommand: ParsableCommand {
    struct PartCount: ExpressibleByArgument {
        let split: String
        let parts: Int

        init?(argument: String) {
            let fields = argument.split(separator: "=", maxSplits: 1)
            guard fields.count == 2, let parts = Int(fields[1]) else { return nil }
            split = String(fields[0])
            self.parts = parts
        }
    }

    static let configuration = CommandConfiguration(
        commandName: "start", abstract: "Write the plan of a job's first round. Each data file is one part.")

    @Argument(help: ArgumentHelp("A glob pattern or folder with the whole dataset.", valueName: "data"))
    var data: String?

    @Option(help: ArgumentHelp("The file to write the plan to.", valueName: "file"))
    var plan: String

    @Option(
        help: ArgumentHelp(
            "Instead of files: a split and its number of parts, which the tasks get with --input. May be repeated.",
            valueName: "split=n"))
    var parts: [PartCount] = []

    @Option(help: ArgumentHelp("With --parts: the number of parts of the reference data.", valueName: "n"))
    var referenceParts: Int?

    @Option(help: ArgumentHelp("The number of reduce tasks (default: by the size of the data).", valueName: "n"))
    var buckets: Int?

    @OptionGroup(title: "Splits")
    var splits: SplitOptions

    @OptionGroup(title: "Columns")
    var columns: ColumnOptions

    @OptionGroup(title: "Files")
    var files: FileOptions

    @OptionGroup
    var described: SettingsOptions

    @OptionGroup(title: "Checks")
    var checks: CheckOptions

    @Flag(help: "Distinguish labels that differ only in case, surrounding whitespace, or as 1 and 1.0.")
    var exactLabels = false

    @Flag(help: "Instead of measuring, list the rows that cleaning drops or moves, in records of channel 'changes'.")
    var clean = false

    @OptionGroup(title: "Cleaning")
    var cleaning: CleaningOptions

    @Flag(help: "Print errors as JSON too.")
    var json = false

    func run() throws {
        try MapReduceCommand.reportingFailure(json: json) {
            try MapReduceCommand.checkOutput(plan, option: "--plan")
            let cleanOptions = try cleaning.options(unrequested: clean ? nil : "--clean; add it")
            guard !cleaning.joinSimilar, cleaning.drop.isEmpty else {
                throw CommandFailure(
                    "not_supported",
                    "\(cleaning.joinSimilar ? "--join-similar" : "--drop") needs all rows on one machine; clean them there, "
                        + "or leave it out")
            }
            let file = try described.read()
            var command = self
            if let file { command.fill(from: file) }
            var settings = try checks.settings(memory: nil, file: file)
            settings.takesSnapshot = settings.checks != []
            var job = MeasureJob(
                try command.layout(), roles: command.columns.roles,
                options: ReadingOptions(tables: command.files.tables, exactLabels: command.exactLabels),
                settings: settings,
                cleaning: clean ? cleanOptions : nil)
            if !clean {
                job.failOn = file?.failOn
                job.compare = file?.compare.map { URL(filePath: $0).absoluteURL.path }
            }
            try AtomicFile.write(try job.start(buckets: buckets).encoded(), to: plan)
        }
    }

    private mutating func fill(from file: SettingsFile) {
        if data == nil, splits.files.isEmpty, parts.isEmpty {
            data = file.data
            splits.fill(from: file)
        }
        if data.map(FilePattern.isFolder) == true { splits.configuration = splits.configuration ?? file.configuration }
        let reference = columns.reference
        columns.fill(from: file, hasSplits: !splits.files.isEmpty || parts.count > 1)
        if referenceParts != nil { columns.reference = reference }
        files.fill(from: file)
        exactLabels = exactLabels || file.reading.exactLabels
    }

    private func layout() throws -> PartLayout {
        guard [data != nil, !splits.files.isEmpty, !parts.isEmpty].count(where: { $0 }) == 1 else {
            throw CommandFailure(
                "usage",
                "pass exactly one of a pattern or folder, files per split (\(option: .train), \(option: .test)), and "
                    + "--parts"
            )
        }
        guard parts.isEmpty ? referenceParts == nil : columns.reference.isEmpty else {
            throw CommandFailure("usage", "use \(option: .reference) with files, and --reference-parts with --parts")
        }
        if let data { return try PartLayout(data, configuration: splits.configuration, references: columns.reference) }
        guard parts.isEmpty else {
            return try PartLayout(counts: parts.map { ($0.split, $0.parts) }, referenceParts: referenceParts)
        }
        try splits.checkNames()
        return try PartLayout(splits.files, references: columns.reference)
    }
}
