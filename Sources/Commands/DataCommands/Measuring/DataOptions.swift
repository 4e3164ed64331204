import ArgumentParser
import CommandSupport
import DataMeasures
import DatasetReader
import QuorumCore
import TableIO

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

    func readingOptions() throws -> ReadingOptions {
        if let audioRoot, !FilePattern.isFolder(audioRoot) {
            throw CommandFailure(
                "usage", "--audio-root: '\(audioRoot)' is not a folder; name the folder with the recordings",
                path: audioRoot)
        }
        var options = ReadingOptions(tables: files.tables, exactLabels: exactLabels)
        options.audioRoot = audioRoot
        return options
    }

    /// Calls `body` with the only dataset, a decoder if its recordings have to be downloaded, and a version's tasks.
    func withInput(
        threads: Int, service: any ServiceAccess,
        _ body: (Dataset, (any VersionRecordings)?, _ tasks: [[TaskID]]?) async throws -> Void
    ) async throws {
        guard let source = try DataSource(self, settings: nil, readsSubsets: false) else {
            return try await service.withVersion(frozen, body)
        }
        try await body(try source.loadWithWarnings(threads: threads), nil, nil)
    }

    /// Reads the only dataset.
    func input(threads: Int, vectorColumn: String? = nil, service: any ServiceAccess) async throws -> Dataset {
        guard let source = try DataSource(self, settings: nil, readsSubsets: false, vectorColumn: vectorColumn) else {
            return try await service.dataset(of: frozen)
        }
        return try source.loadWithWarnings(threads: threads)
    }
}
