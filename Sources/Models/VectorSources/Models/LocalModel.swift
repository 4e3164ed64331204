internal import DatasetReader
internal import Foundation
internal import ModelRuntime
internal import QuorumCore

/// A Hugging Face model or a folder, which sentence-transformers runs in a child process. `embed.py` is the other end.
package actor LocalModel: EmbeddingModel {
    package nonisolated let name: String
    package nonisolated let identity: String
    package nonisolated let batchSize = 128
    package nonisolated let concurrency = 1
    private let threads: Int
    private var model: PythonModel?

    package init(_ name: String, threads: Int) throws {
        let isFolder = FilePattern.isFolder(name)
        guard isFolder || name.wholeMatch(of: /\w[\w.-]*(\/[\w.-]+)?/) != nil else {
            throw DatasetError(
                "missing_file", name,
                "this is neither a folder nor a name on Hugging Face; for a server's model, add "
                    + "\(option: .embedEndpoint)"
            )
        }
        self.name = name
        self.threads = threads
        identity = isFolder ? Self.state(ofFolder: name) : "hub \(name)"
    }

    package func vectors(of texts: [String]) async throws -> [[Float]] {
        if model == nil {
            model = try await PythonModel.load(
                name, with: [PythonModel.Module("embed", PackageResources.embed_py)],
                needing: ["sentence_transformers"], threads: threads)
        }
        let vectors: [Data] = try await model!.reply(to: texts)
        return vectors.map([Float].init(bytes:))
    }

    /// The path, size and time of change of each file. Hashing gigabytes of weights would slow every run.
    private static func state(ofFolder path: String) -> String {
        let folder = URL(filePath: path).resolvingSymlinksInPath()
        let entries = FileManager.default.enumerator(
            at: folder, includingPropertiesForKeys: nil, options: .skipsHiddenFiles)
        let files = (entries?.compactMap { ($0 as? URL)?.path } ?? []).sorted().compactMap { file -> String? in
            var status = stat()
            guard stat(file, &status) == 0 else { return nil }
            return "\(file) \(status.st_size) \(status.st_ctim.tv_sec) \(status.st_ctim.tv_nsec)"
        }
        return (["folder \(folder.path)"] + files).joined(separator: "\n")
    }
}
