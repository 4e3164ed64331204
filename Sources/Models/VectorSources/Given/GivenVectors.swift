package import DatasetReader
internal import Foundation
internal import QuorumCore
package import SemanticSimilarity

/// What the values of `--vectors` name.
package enum GivenVectors {
    case column(String)
    /// A file without a split covers all that have none of their own.
    case files([(split: String?, path: String)])

    /// Nil if there are no values.
    package init?(_ values: [String]) {
        guard let first = values.first else { return nil }
        // NumPy's and PyTorch's other files count too, so that their error says how to convert them.
        let isFile = first.lowercased().contains(/\.(npy|npz|pkl|pickle|pt)$|^\.{0,2}\/|=/)
        self = values.count == 1 && !isFile ? .column(first) : .files(values.map(Self.file))
    }

    private static func file(_ value: String) -> (split: String?, path: String) {
        guard !FileManager.default.fileExists(atPath: value), let match = value.wholeMatch(of: /([^=\/]+)=(.+)/) else {
            return (nil, value)
        }
        return (String(match.1), NSString(string: String(match.2)).expandingTildeInPath)
    }

    /// What reports call them.
    package var source: String {
        switch self {
        case .column(let name): "column '\(name)'"
        case .files(let files): files.map { URL(filePath: $0.path).lastPathComponent }.joined(separator: ", ")
        }
    }

    package func read(for tables: [Dataset.Split], threads: Int) throws -> DenseVectors {
        guard case .files(let files) = self else { return try DenseVectors(columnOf: tables, threads: threads) }
        let names = tables.map(\.name)
        let owners = names.map { name in files.firstIndex { $0.split == name } ?? files.firstIndex { $0.split == nil } }
        let problem =
            files.indices.first { !owners.contains($0) }.map { "no split is left for \(files[$0].path)" }
            ?? owners.firstIndex(of: nil).map { "\(names[$0]) has none" }
        if let problem {
            throw CommandFailure(
                "usage",
                "--vectors: \(problem); give one file for all rows, or "
                    + names.map { "\($0)=FILE.npy" }.joined(separator: " and "))
        }
        let covered = files.indices.map { file in (files[file].path, tables.indices.filter { owners[$0] == file }) }
        return try DenseVectors(files: covered, for: tables)
    }
}
