import ArgumentParser
import DataMeasures
import DatasetReader
import Importer
import QuorumCore
import TableIO
import VersionMeasures

/// Options that select a dataset and the roles of its columns.
struct DataOptions: ParsableArguments {
    @Argument(help: ArgumentHelp("A file, glob pattern or folder with the whole dataset.", valueName: "data"))
    var file: String?

    @OptionGroup(title: "Splits")
    var splits: SplitOptions

    @OptionGroup(title: "Frozen version")
    var frozen: FrozenVersionOptions

    @OptionGroup(title: "Columns")
    var columns: ColumnOptions

    @OptionGroup(title: "Files")
    var files: FileOptions

    @Flag(help: "Distinguish labels that differ only in case, surrounding whitespace, or as 1 and 1.0.")
    var exactLabels = false

    @Option(
        help: ArgumentHelp(
            "The folder that relative paths of recordings start from (default: the data file's).", valueName: "dir"))
    var audioRoot: String?

    func input(threads: Int, vectorColumn: String? = nil) async throws -> MeasureInput {
        if let input = try loadFiles(threads: threads, vectorColumn: vectorColumn) { return input }
        return try await frozen.input()
    }

    /// Calls `body` with the dataset, a decoder if its recordings have to be downloaded, and a version's tasks.
    func withInput(
        threads: Int, vectorColumn: String? = nil, declared: [String: DeclaredColumn] = [:], hashesFiles: Bool = true,
        _ body: (MeasureInput, StoredRecordings?, _ tasks: [[TaskID]]?) async throws -> Void
    )
        async throws
    {
        if let input = try loadFiles(
            threads: threads, vectorColumn: vectorColumn, declared: declared, hashesFiles: hashesFiles)
        {
            return try await body(input, nil, nil)
        }
        try await frozen.withInput(body)
    }

    /// Validates the options and reads the files. Returns nil if the dataset is a frozen version.
    private func loadFiles(
        threads: Int, vectorColumn: String?, declared: [String: DeclaredColumn] = [:], hashesFiles: Bool = true
    ) throws
        -> MeasureInput?
    {
        let roles = columns.roles
        let references = columns.reference
        var options = try readingOptions()
        options.tables.vectorColumn = vectorColumn
        options.declaredColumns = declared
        options.hashesFiles = hashesFiles
        if let file, file.hasSuffix(".yaml") || file.hasSuffix(".yml") {
            throw CommandFailure("usage", "\(file): this looks like settings, not data; pass it with --settings")
        }
        let inputCount = [file != nil, !splits.files.isEmpty, frozen.isSpecified].count { $0 }
        guard inputCount == 1 else {
            throw CommandFailure(
                "usage",
                inputCount == 0
                    ? "there is no data; pass a file, files per split (\(option: .train), \(option: .validation), "
                        + "\(option: .test)), or a version (--data, --project, --version)"
                    : "a file, files per split and a project version are mutually exclusive; pass only one")
        }
        if let file {
            return try DataFiles.load(
                file, roles: roles, references: references, configuration: splits.configuration, options: options,
                corpora: CorpusListing.read, threads: threads)
        }
        guard splits.configuration == nil else {
            throw CommandFailure(
                "usage", "--config: only a folder with a README.md has configurations; name the folder")
        }
        if !splits.files.isEmpty {
            try splits.checkNames()
            return try DataFiles.load(
                splits.files, roles: roles, references: references, options: options, corpora: CorpusListing.read,
                threads: threads)
        }
        guard roles == ColumnRoles(), references.isEmpty else {
            throw CommandFailure(
                "usage",
                "the columns of a version are known; omit --split, --input, --target, --ignore, --label, --text, --id, "
                    + "--group, --time, --protected and --reference")
        }
        guard vectorColumn == nil else {
            throw CommandFailure("usage", "--vectors: a version has no column of vectors; give a .npy file or --embed")
        }
        return nil
    }

    private func readingOptions() throws -> ReadingOptions {
        if let audioRoot, !FilePattern.isFolder(audioRoot) {
            throw CommandFailure(
                "usage", "--audio-root: '\(audioRoot)' is not a folder; name the folder with the recordings",
                path: audioRoot)
        }
        var options = ReadingOptions(tables: files.tables, exactLabels: exactLabels)
        options.audioRoot = audioRoot
        return options
    }
}
