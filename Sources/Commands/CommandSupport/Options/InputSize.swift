import DatasetReader
import TableIO

/// What the sizes of a command's files tell about the memory that it will need.
package struct InputSize: Sendable {
    /// Generous multiples of a file's size. One-digit numbers expand most, and compression has hardly any bound.
    private static let maxExpansion = (plain: 30, other: 1000)

    /// The bytes of the uncompressed files that are read whole.
    package private(set) var plainBytes = 0
    /// More memory than the command can need, or nil if that is unknown, as for a pipe.
    package private(set) var upperBound: Int?

    package static let unknown = InputSize()

    private init() {}

    package init(files: [String]) {
        upperBound = 0
        for path in files {
            guard let bytes = FilePattern.size(of: path) else {
                upperBound = nil
                continue
            }
            let isPlain = TableFormat(uncompressedPath: path)?.isText ?? path.lowercased().hasSuffix(".npy")
            if isPlain { plainBytes += bytes }
            upperBound? += bytes * (isPlain ? Self.maxExpansion.plain : Self.maxExpansion.other)
        }
    }

    /// A version is no larger than its SQLite database.
    package init(versionInSQLite file: String) {
        guard let bytes = FilePattern.size(of: file) else { return }
        upperBound = (bytes + (FilePattern.size(of: file + "-wal") ?? 0)) * Self.maxExpansion.plain
    }

    /// An embedding can be many times as long as its text.
    package mutating func allowForEmbeddings() { upperBound? *= 10 }
}
