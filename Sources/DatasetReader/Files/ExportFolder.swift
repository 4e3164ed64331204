internal import Foundation

/// A folder that `quorum export` wrote. Its manifest lists the files of each split.
enum ExportFolder {
    private struct Manifest: Decodable {
        struct Shard: Decodable {
            let path: String
            let split: String
        }

        let schema: String
        let format: String
        let shards: [Shard]
    }

    /// The formats whose shards hold every example once, with its recording or the path to that.
    private static let readableFormats: Set = [
        "arrow", "chat", "common-voice", "conll", "csv", "jsonl", "ljspeech", "nemo", "parquet", "preference",
        "sklearn",
        "webdataset",
    ]

    /// Returns nil if the folder is no export.
    static func layout(of folder: String) throws(DatasetError) -> DataLayout? {
        guard let data = FileManager.default.contents(atPath: folder + "/manifest.json"),
            let manifest = try? JSONDecoder().decode(Manifest.self, from: data),
            manifest.schema.hasPrefix("quorum.export/")
        else { return nil }
        let shards = manifest.shards.filter { DataLayout.isSafeRelativePath($0.path) }
        guard readableFormats.contains(manifest.format), shards.count == manifest.shards.count else {
            throw DatasetError(
                "not_supported", folder,
                "an export in the format \(manifest.format) cannot be measured; measure its version with --data, "
                    + "--project and --version, or export it as parquet")
        }
        let splits = Dictionary(grouping: shards, by: \.split).sorted { SplitName.precedes($0.key, $1.key) }
        return DataLayout(
            splits: splits.map { name, shards in
                let files = shards.map { folder + "/" + $0.path }
                return DataLayout.Split(name: name, files: files, origin: files.count == 1 ? files[0] : folder)
            })
    }
}
