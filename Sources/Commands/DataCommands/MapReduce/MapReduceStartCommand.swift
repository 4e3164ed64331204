import ArgumentParser
import CommandSupport
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import MapReduce
import QuorumCore

/// `quorum mapreduce start`: writes the first plan of a job.
struct MapReduceStartCommand: ParsableCommand {
    struct PartCount: ExpressibleByArgument {
        /// Empty if the data has no subsets.
        let subset: String
        let split: String
        let parts: Int

        init?(argument: String) {
            guard let sign = argument.lastIndex(of: "="), let parts = Int(argument[sign...].dropFirst()) else {
                return nil
            }
            let names = argument[..<sign].split(separator: "/", omittingEmptySubsequences: false)
            guard !names.contains("") else { return nil }
            subset = names.dropLast().joined(separator: "/")
            split = String(names.last!)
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
            "Instead of files: a split and its number of parts, which the tasks get with --input. May be repeated. "
                + "Write subset/split=n if the data has subsets.",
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
            try checkInputs(settings: file)
            let (collection, chosen) =
                try parts.isEmpty ? listedSubsets(settings: file) : suppliedSubsets(settings: file)
            let content =
                collection.hasSubsets
                ? try job(for: collection, chosen: chosen, settings: file).start(buckets: buckets)
                : try job(for: collection.subsets[0], settings: file, cleaning: clean ? cleanOptions : nil)
                    .start(buckets: buckets)
            try AtomicFile.write(content, to: plan)
        }
    }

    private func checkInputs(settings: SettingsFile?) throws {
        let inputCount = [data != nil, !splits.files.isEmpty, !parts.isEmpty].count { $0 }
        guard inputCount == 1 || inputCount == 0 && settings?.description.isEmpty == false else {
            throw CommandFailure(
                "usage",
                "pass exactly one of a pattern or folder, files per split (\(option: .train), \(option: .test)), and "
                    + "--parts"
            )
        }
    }

    /// The files, and the names or globs that chose among their subsets.
    private func listedSubsets(settings: SettingsFile?) throws -> (DatasetCollection, chosen: [String]) {
        var (description, selection) = try splits.resolving(data: data, settings: settings, readsSubsets: true)
        if let baseline = settings?.compare, !clean, description.folder != nil, selection.subsets.isEmpty {
            selection.earlierSplits = (try? EarlierFile(contentsOf: baseline))?.splitNames
        }
        var filled = self
        if let settings { filled.fill(from: settings, hasSplits: true) }
        let collection = try DatasetFiles.collection(
            description, selection: selection, roles: filled.columns.roles,
            options: ReadingOptions(tables: filled.files.tables))
        return (collection, selection.subsets)
    }

    /// The subsets that `--parts` names, or the one that `--subset` says the parts are.
    private func suppliedSubsets(settings: SettingsFile?) throws -> (DatasetCollection, chosen: [String]) {
        let description = settings?.description.replacingData(with: DatasetDescription()) ?? DatasetDescription()
        if let joined = description.joinedPaths.first {
            throw CommandFailure(
                "not_supported",
                "the settings join \(joined) to files, but these rows come from no file; join the tables first, and "
                    + "remove 'join' from the settings")
        }
        let names = parts.map(\.subset).distinct
        guard names == [""] || !names.contains("") else {
            throw CommandFailure("usage", "--parts: name a subset for every split, or for none")
        }
        guard splits.subsets.count <= (names == [""] ? 1 : 0) else {
            throw CommandFailure(
                "usage", "\(option: .subset) only names the one subset that all rows belong to; supply just those rows")
        }
        // Blocks for other subsets are no mistake then.
        let checked = splits.subsets.isEmpty ? description : DatasetDescription()
        return (try DatasetCollection(names: names.filter { !$0.isEmpty }, description: checked), [])
    }

    private func job(for collection: DatasetCollection, chosen: [String], settings: SettingsFile?) throws
        -> CollectionJob
    {
        guard !clean else {
            let names = collection.subsets.map(\.subset)
            throw CommandFailure(
                "several_subsets",
                "a job cleans one subset at a time; choose one with \(option: .subset), such as '\(names[0])'")
        }
        guard !collection.description.isTogether else {
            throw CommandFailure(
                "not_supported",
                "'together: true' needs all subsets on one machine; measure them there, or remove it and run a second "
                    + "job with the rows of all subsets as one training and one test split")
        }
        let jobs = try collection.subsets.map { try job(for: $0, settings: settings, cleaning: nil) }
        let file = try settings?.settings(ofSubset: "")
        var collection = collection
        collection.account.markAsUsed(otherInputs(file) + columns.reference + (file?.references ?? []))
        return CollectionJob(
            collection, jobs: jobs, selection: chosen, settings: try checks.settings(memory: nil, file: file))
    }

    private func job(for dataset: DataLayout, settings whole: SettingsFile?, cleaning: CleanOptions?) throws
        -> MeasureJob
    {
        let subset = parts.isEmpty ? dataset.subset : splits.subsets.first ?? dataset.subset
        let file = try whole?.settings(ofSubset: subset)
        let references = columns.reference.isEmpty && referenceParts == nil ? file?.references ?? [] : columns.reference
        guard parts.isEmpty ? referenceParts == nil : references.isEmpty else {
            throw CommandFailure("usage", "use \(option: .reference) with files, and --reference-parts with --parts")
        }
        let counts = parts.filter { $0.subset == dataset.subset }.map { ($0.split, $0.parts) }
        let layout =
            parts.isEmpty
            ? try PartLayout(dataset, references: references, otherInputs: otherInputs(file))
            : try PartLayout(counts: counts, referenceParts: referenceParts, subset: subset)
        var command = self
        if let file { command.fill(from: file, hasSplits: !layout.mayDivide || counts.count > 1) }
        var settings = try checks.settings(memory: nil, file: file)
        settings.takesSnapshot = settings.checks != []
        var job = MeasureJob(
            layout, roles: layout.adapting(command.columns.roles),
            options: ReadingOptions(tables: command.files.tables, exactLabels: command.exactLabels), settings: settings,
            cleaning: cleaning)
        if cleaning == nil {
            job.failOn = file?.failOn
            job.compare = file?.compare.map { URL(filePath: $0).absoluteURL.path }
        }
        return job
    }

    /// The word lists and thresholds, which may lie among the data.
    private func otherInputs(_ file: SettingsFile?) -> [String] {
        checks.configured.files + [file?.terms, file?.lexicon].compactMap(\.self)
    }

    private mutating func fill(from file: SettingsFile, hasSplits: Bool) {
        columns.fill(from: file, hasSplits: hasSplits)
        files.fill(from: file)
        exactLabels = exactLabels || file.reading.exactLabels
    }
}
