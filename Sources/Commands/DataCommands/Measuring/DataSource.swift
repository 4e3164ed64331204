import DataMeasures
import DatasetReader
import QuorumCore
import TableIO

/// The files that a command's options and its settings file name together.
struct DataSource {
    var collection: DatasetCollection
    let selection: DatasetCollection.Selection
    /// Whether to compute the SHA-256 of each file.
    var hashesFiles = true
    private let options: DataOptions
    private let settings: SettingsFile?
    private let vectorColumn: String?
    /// Whether files define the splits, so that no column can.
    private let hasSplits: Bool

    /// Validates the options and finds the files. Returns nil if the dataset is a frozen version.
    ///
    /// - Parameters:
    ///   - readsSubsets: Whether the command can read several subsets in one run.
    ///   - baseline: The earlier report or baseline, whose reading of a folder is kept.
    init?(
        _ options: DataOptions, settings: SettingsFile?, readsSubsets: Bool, baseline: String? = nil,
        vectorColumn: String? = nil
    ) throws {
        if let file = options.file, file.hasSuffix(".yaml") || file.hasSuffix(".yml") {
            throw CommandFailure("usage", "\(file): this looks like settings, not data; pass it with --settings")
        }
        let inputCount = [options.file != nil, !options.splits.files.isEmpty, options.frozen.isSpecified].count { $0 }
        guard inputCount == 1 || inputCount == 0 && settings?.description.isEmpty == false else {
            throw CommandFailure(
                "usage",
                inputCount == 0
                    ? "there is no data; pass a file, files per split (\(option: .train), \(option: .validation), "
                        + "\(option: .test)), or a version (--data, --project, --version)"
                    : "a file, files per split and a project version are mutually exclusive; pass only one")
        }
        var (description, selection) = try options.splits.resolving(
            data: options.file, settings: settings, readsSubsets: readsSubsets)
        guard options.splits.configuration == nil || !description.namesSplits && !options.frozen.isSpecified else {
            throw CommandFailure(
                "usage", "--config: only a folder with a README.md has configurations; name the folder")
        }
        guard !options.frozen.isSpecified else {
            try Self.checkVersion(options, vectorColumn: vectorColumn)
            return nil
        }
        if let baseline, description.folder != nil, selection.subsets.isEmpty {
            selection.earlierSplits = (try? EarlierFile(contentsOf: baseline))?.splitNames
        }
        (self.options, self.settings, self.vectorColumn, self.selection) = (options, settings, vectorColumn, selection)
        hasSplits = description.namesSplits
        var filled = options
        if let settings { filled.fill(from: settings, hasSplits: hasSplits) }
        collection = try DatasetFiles.collection(
            description, selection: selection, roles: filled.columns.roles, options: try filled.readingOptions())
    }

    private static func checkVersion(_ options: DataOptions, vectorColumn: String?) throws {
        guard options.columns.roles == ColumnRoles(), options.columns.reference.isEmpty else {
            throw CommandFailure(
                "usage",
                "the columns of a version are known; omit --split, --input, --target, --ignore, --label, --text, --id, "
                    + "--group, --time, --protected and --reference")
        }
        guard vectorColumn == nil else {
            throw CommandFailure("usage", "--vectors: a version has no column of vectors; give a .npy file or --embed")
        }
        guard options.splits.subsets.isEmpty else {
            throw CommandFailure("usage", "--subset: a version has no subsets; omit it")
        }
    }

    /// The settings of one subset, or of the only dataset.
    func settings(ofSubset index: Int? = nil) throws -> SettingsFile? {
        try settings?.settings(ofSubset: index.map { collection.subsets[$0].subset } ?? onlySubset)
    }

    /// The name of the subset that was chosen by its name; empty if there is none.
    var onlySubset: String { collection.hasSubsets ? "" : collection.subsets[0].subset }

    /// Reads the only dataset, for a command without a report in which to ask about the reading.
    func loadWithWarnings(threads: Int) throws -> Dataset {
        let dataset = try load(threads: threads)
        MeasureCommand.warn(dataset.account.questions.map(\.text))
        return dataset
    }

    /// Reads one subset, or else the only dataset.
    func load(subset index: Int? = nil, threads: Int) throws -> Dataset {
        let settings = try settings(ofSubset: index)
        var filled = options
        if let settings { filled.fill(from: settings, hasSplits: hasSplits) }
        var reading = try filled.readingOptions()
        reading.tables.vectorColumn = vectorColumn
        reading.declaredColumns = settings?.reading.declaredColumns ?? [:]
        reading.hashesFiles = hashesFiles
        do {
            return try DatasetFiles.load(
                collection, subset: index, roles: filled.columns.roles, references: filled.columns.reference,
                options: reading, threads: threads)
        } catch {
            throw settings?.locating(error) ?? error
        }
    }
}
