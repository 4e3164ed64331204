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
            let whole = try described.read()
            let layout = try layout(settings: whole)
            let file = try whole?.settings(ofSubset: layout.subset)
            var command = self
            if let file { command.fill(from: file, hasSplits: !layout.mayDivide || parts.count > 1) }
            var settings = try checks.settings(memory: nil, file: file)
            settings.takesSnapshot = settings.checks != []
            var job = MeasureJob(
                layout, roles: layout.adapting(command.columns.roles),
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

    private mutating func fill(from file: SettingsFile, hasSplits: Bool) {
        columns.fill(from: file, hasSplits: hasSplits)
        files.fill(from: file)
        exactLabels = exactLabels || file.reading.exactLabels
    }

    private func layout(settings: SettingsFile?) throws -> PartLayout {
        let inputCount = [data != nil, !splits.files.isEmpty, !parts.isEmpty].count { $0 }
        let references =
            columns.reference.isEmpty && referenceParts == nil ? settings?.references ?? [] : columns.reference
        guard inputCount == 1 || inputCount == 0 && settings?.description.isEmpty == false else {
            throw CommandFailure(
                "usage",
                "pass exactly one of a pattern or folder, files per split (\(option: .train), \(option: .test)), and "
                    + "--parts"
            )
        }
        guard parts.isEmpty ? referenceParts == nil : references.isEmpty else {
            throw CommandFailure("usage", "use \(option: .reference) with files, and --reference-parts with --parts")
        }
        guard parts.isEmpty else {
            return try PartLayout(counts: parts.map { ($0.split, $0.parts) }, referenceParts: referenceParts)
        }
        let (description, selection) = try splits.resolving(data: data, settings: settings, readsSubsets: false)
        return try PartLayout(description, selection: selection, references: references)
    }
}
