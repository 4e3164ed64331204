internal import DatasetReader
internal import Foundation
internal import QuorumCore
internal import TableIO

/// A table of exported texts, and the split that it holds.
struct ExportedFile {
    /// The formats whose tables have all default columns.
    private static let formats = ["jsonl", "parquet", "csv", "arrow", "sklearn", "conll"]

    let path: String
    let split: Split?

    /// A file by itself, which may have been moved out of its export.
    init(_ input: ImportInput) {
        path = input.path
        // Shards are named `train.csv` or `train-00000-of-00001.parquet`, and a browser saves `train (1).csv`.
        split = Split(rawValue: String(input.baseName.prefix { !".- ".contains($0) }))
    }

    private init(path: String, split: Split) {
        self.path = path
        self.split = split
    }

    /// The files that hold each example of an export once.
    static func all(in export: ExportFolder) throws(ImportError) -> [ExportedFile] {
        guard formats.contains(export.format) else {
            throw ImportError(
                "not_supported", export.folder,
                "it is an export in the format \(export.format), which cannot be imported; export the version as "
                    + "jsonl, parquet or csv")
        }
        return try export.shards.map { (shard) throws(ImportError) in
            // A CoNLL file has lost the text's spacing and the overlapping spans, which the JSON Lines beside it keep.
            let path = export.format == "conll" ? shard.path.dropLast("conll".count) + "jsonl" : shard.path
            guard FileManager.default.fileExists(atPath: export.folder + "/" + path) else {
                throw ImportError("missing_file", export.folder, "the export lacks \(path); copy all of its files")
            }
            return ExportedFile(path: export.folder + "/" + path, split: shard.split)
        }
    }

    /// Whether it is the copy for spreadsheets, which has a byte order mark and escapes what looks like a formula.
    var escapesFormulas: Bool {
        TableFormat(uncompressedPath: path) == .csv
            && (try? FileHandle(forReadingAtPath: path)?.read(upToCount: 3)) == Data("\u{FEFF}".utf8)
    }
}
