internal import Foundation
package import QuorumCore

/// A folder that `quorum export` wrote. Its manifest says which files hold the examples, and in which split.
///
/// Every other file describes the examples or repeats them, such as `lineage.jsonl`, `tags.txt` or an index.
package struct ExportFolder: Sendable {
    /// A file of examples. No example is in two of them.
    package struct Shard: Sendable, Decodable {
        /// Relative to the folder, and never outside of it.
        package let path: String
        package let split: Split
        package let rows: Int
    }

    private struct Manifest: Decodable {
        struct Project: Decodable {
            let kind: TaskKind
            let classes: [String]?
            let form: String?
        }

        let project: Project
        let format: String
        let shards: [Shard]
    }

    private struct Signature: Decodable {
        let schema: String
    }

    package static let manifestName = "manifest.json"

    /// The formats whose shards hold every example once, with its recording or the path to that.
    private static let measurableFormats: Set = [
        "arrow", "chat", "common-voice", "conll", "csv", "jsonl", "ljspeech", "nemo", "parquet", "preference",
        "sklearn", "squad", "webdataset",
    ]

    package let folder: String
    /// The name of the format, as in `quorum export --format`.
    package let format: String
    package let kind: TaskKind
    /// nil unless it holds a whole form.
    package let form: Form?
    /// The labels or rating points in index order; empty for transcripts.
    package let classes: [String]
    /// In the order of the version's splits.
    package let shards: [Shard]

    /// Returns nil if the folder is no export.
    ///
    /// - Throws: if it is an export whose manifest is damaged.
    package init?(_ folder: String) throws(DatasetError) {
        let path = folder + "/" + Self.manifestName
        guard let data = FileManager.default.contents(atPath: path),
            (try? JSONDecoder().decode(Signature.self, from: data))?.schema.hasPrefix("quorum.export/") == true
        else { return nil }
        guard let manifest = try? JSONDecoder().decode(Manifest.self, from: data),
            manifest.shards.allSatisfy({ DataLayout.isSafeRelativePath($0.path) }),
            Set(manifest.shards.map(\.path)).count == manifest.shards.count
        else {
            throw DatasetError(
                "unreadable", path, "the export's manifest is damaged or from a newer Quorum; export the version again")
        }
        self.folder = folder
        format = manifest.format
        kind = manifest.project.kind
        form = manifest.project.form.flatMap(Form.init(json:)).flatMap { $0.fields.isEmpty ? nil : $0 }
        classes = manifest.project.classes ?? []
        shards = Split.allCases.flatMap { split in manifest.shards.filter { $0.split == split } }
    }

    /// The files of each split in an export's folder, or in one of its subfolders. Nil for any other folder.
    ///
    /// - Throws: if its format cannot be measured.
    static func layout(of folder: String) throws(DatasetError) -> DataLayout? {
        if let export = try ExportFolder(folder) { return try export.layout(below: "", at: folder) }
        let parts = URL(filePath: folder).absoluteURL.standardizedFileURL.pathComponents.dropFirst()
        // No format nests its shards deeper.
        for depth in 1...2 where depth <= parts.count {
            guard let export = try? ExportFolder("/" + parts.dropLast(depth).joined(separator: "/")) else { continue }
            let prefix = parts.suffix(depth).joined(separator: "/") + "/"
            guard export.shards.contains(where: { $0.path.hasPrefix(prefix) }) else { return nil }
            return try export.layout(below: prefix, at: folder)
        }
        return nil
    }

    /// - Parameter location: The path of the subfolder `prefix`, as the user gave it.
    private func layout(below prefix: String, at location: String) throws(DatasetError) -> DataLayout {
        guard Self.measurableFormats.contains(format) else {
            throw DatasetError(
                "not_supported", location,
                "an export in the format \(format) cannot be measured; measure its version with \(option: .data), "
                    + "\(option: .project) and \(option: .version), or export it as parquet")
        }
        return DataLayout(
            splits: Split.allCases.compactMap { split in
                let files = shards.filter { $0.split == split && $0.path.hasPrefix(prefix) }
                    .map { location + "/" + $0.path.dropFirst(prefix.count) }
                guard let first = files.first else { return nil }
                return DataLayout.Split(name: split.rawValue, files: files, origin: files.count == 1 ? first : location)
            })
    }
}
