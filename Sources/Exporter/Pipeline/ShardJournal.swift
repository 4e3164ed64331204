internal import AudioFeatures
internal import CoreAlgorithms
internal import Crypto
internal import DurableFiles
internal import FoundationEssentials
internal import Glibc
internal import QuorumCore
internal import ServiceRecords

/// Records each finished shard in the staging folder, so that a run after a crash can reuse it.
///
/// Entries are not synced to disk. A shard is only reused if its files still have the recorded checksums.
struct ShardJournal: Sendable {
    /// Everything that the bytes of a shard depend on.
    private struct Identity: Encodable {
        let generator = Manifest.generatorName
        let resampler = Waveform.resampler
        let project: String
        let version: Manifest.VersionInfo
        let format: ExportFormat
        let options: ExportOptions
        let shardRows: [Int]
        let timingRevision: Int64?
    }

    /// The staging folder.
    let root: String
    /// Relative to `root`. It is named after the `Identity`, so the entries of a different export are never found.
    private let folder: String
    private let shardCount: Int

    init(root: String, format: ExportFormat, context: ExportContext) throws(ExportError) {
        let identity = Identity(
            project: context.project.name, version: Manifest.VersionInfo(context.version), format: format,
            options: context.options, shardRows: context.shards.map(\.rows), timingRevision: context.timingRevision)
        self.root = root
        folder = ".journal-" + SHA256.hash(data: try sortedJSON(identity, subject: "the journal")).hexadecimal
        shardCount = context.shards.count
    }

    func checksumListPath(ofShard index: Int) -> String { "\(folder)/\(index).sha256" }

    func record(_ shard: FinishedShard, at index: Int) throws(ExportError) {
        try OutputFolder(root: root).write(sortedJSON(shard, subject: "the journal"), to: entryPath(ofShard: index))
    }

    /// Moves the intact shards of interrupted runs into the staging folder.
    ///
    /// - Returns: One element per planned shard; nil if it has to be written.
    func recover(from leftovers: [String], threads: Int) throws(ExportError) -> [FinishedShard?] {
        guard !leftovers.isEmpty else { return Array(repeating: nil, count: shardCount) }
        var shards: [FinishedShard?] = []
        for first in stride(from: 0, to: shardCount, by: threads) {
            try ExportError.checkCancellation()
            shards += parallelMap(min(threads, shardCount - first), threads: threads) { offset -> FinishedShard? in
                for leftover in leftovers {
                    if let shard = try? recoverShard(first + offset, from: leftover) { return shard }
                }
                return nil
            }
        }
        return shards
    }

    func remove() { FolderTree.remove(root + "/" + folder) }

    private func entryPath(ofShard index: Int) -> String { "\(folder)/\(index).json" }

    private func recoverShard(_ index: Int, from leftover: String) throws -> FinishedShard? {
        // In a shared folder such as /tmp, anybody could have created the leftover.
        var status = stat()
        guard lstat(leftover, &status) == 0, status.st_uid == geteuid() else { return nil }
        let entry = entryPath(ofShard: index)
        let shard = try decodeJSON(FinishedShard.self, from: readFile(leftover + "/" + entry))
        var files = ([shard.main] + shard.companions).map { ListedFile($0) }
        if let list = shard.checksumList {
            files.append(ListedFile(list))
            files += ChecksumList.files(in: try readFile(leftover + "/" + list.path))
        }
        guard files.allSatisfy({ $0.problem(in: leftover) == nil }) else { return nil }
        return moveAll(files.map(\.path) + [entry], from: leftover) ? shard : nil
    }

    /// Moves all files or keeps none. A concurrent run may be taking the same ones.
    private func moveAll(_ paths: [String], from leftover: String) -> Bool {
        for (movedCount, path) in paths.enumerated() {
            try? FolderTree.makeParent(of: root + "/" + path)
            guard rename(leftover + "/" + path, root + "/" + path) == 0 else {
                for moved in paths[..<movedCount] { unlink(root + "/" + moved) }
                return false
            }
        }
        return true
    }
}
