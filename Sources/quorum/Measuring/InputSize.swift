import DatasetReader
import Foundation
import LabelWorker

/// What the sizes of a command's files tell about the memory that it will need.
struct InputSize {
    private static let plainExtensions: Set<String> = ["csv", "tsv", "json", "jsonl", "ndjson", "npy"]
    /// Generous multiples of a file's size. One-digit numbers expand most, and compression has hardly any bound.
    private static let maxExpansion = (plain: 30, other: 1000)

    /// The bytes of the uncompressed files that are read whole.
    private(set) var plainBytes = 0
    /// More memory than the command can need, or nil if that is unknown, as for a pipe.
    private(set) var upperBound: Int?

    static let unknown = InputSize()

    private init() {}

    init(files: [String]) {
        upperBound = 0
        for path in files {
            guard let bytes = FilePattern.size(of: path) else {
                upperBound = nil
                continue
            }
            let isPlain = Self.plainExtensions.contains(path.split(separator: ".").last?.lowercased() ?? "")
            if isPlain { plainBytes += bytes }
            upperBound? += bytes * (isPlain ? Self.maxExpansion.plain : Self.maxExpansion.other)
        }
    }

    /// A version is no larger than its database.
    init(versionIn folder: DataFolder) {
        let file = DataDirectory(path: folder.path).database
        guard folder.database == nil, let bytes = FilePattern.size(of: file) else { return }
        upperBound = (bytes + (FilePattern.size(of: file + "-wal") ?? 0)) * Self.maxExpansion.plain
    }

    /// Mistakes in the options are left for reading to report.
    init(_ data: DataOptions, embedding: EmbeddingOptions? = nil) {
        let named = data.splits.files.flatMap(\.paths) + data.columns.reference
        let layout = data.file.flatMap { try? DataLayout.find($0, configuration: data.splits.configuration) }
        if let folder = try? data.frozen.location().folder {
            self.init(versionIn: folder)
        } else if layout != nil || !data.splits.files.isEmpty, let others = try? DataLayout.files(named) {
            let vectors = embedding?.column == nil ? embedding?.vectors ?? [] : []
            self.init(files: (layout?.splits.flatMap(\.files) ?? []) + others + vectors)
        } else {
            self = .unknown
        }
        // An embedding can be many times as long as its text.
        if embedding?.embed != nil { upperBound? *= 10 }
    }
}
