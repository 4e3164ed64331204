internal import QuorumCore

/// The shards of a running export. Each is opened for its first example and finished after its last.
final class ShardSet {
    private final class OpenShard {
        let folder: OutputFolder
        let writer: any ShardWriter
        var remainingRows: Int
        var recordingHashes: [UInt64] = []

        init(_ shard: PlannedShard, format: any DatasetFormat, folder: OutputFolder) throws(ExportError) {
            writer = try format.makeWriter(for: shard, in: folder)
            self.folder = folder
            remainingRows = shard.rows
        }
    }

    let planned: [PlannedShard]
    /// The path of each shard's main file.
    let paths: [String]
    private(set) var finished: [FinishedShard?]
    private var open: [OpenShard?]
    private let format: any DatasetFormat
    private let journal: ShardJournal

    /// - Parameter recovered: For each planned shard, the result of an earlier run, if any.
    init(_ planned: [PlannedShard], format: any DatasetFormat, journal: ShardJournal, recovered: [FinishedShard?]) {
        self.planned = planned
        self.format = format
        self.journal = journal
        paths = planned.map { format.path(of: $0) }
        finished = recovered
        open = Array(repeating: nil, count: planned.count)
    }

    var finishedRows: Int { zip(planned, finished).reduce(0) { $0 + ($1.1 == nil ? 0 : $1.0.rows) } }

    func write(_ item: PendingRecord) throws(ExportError) {
        let index = Int(item.slot.shard)
        let shard = try openShard(index)
        try shard.writer.write(item.record)
        if let hash = item.recordingHash { shard.recordingHashes.append(hash) }
        shard.remainingRows -= 1
        if shard.remainingRows == 0 { try finish(shard, at: index) }
    }

    /// Writes the format's index and the checksum list.
    ///
    /// - Returns: The shards and the format's other files, for the manifest.
    func writeIndex() throws(ExportError) -> (shards: [Manifest.Shard], files: [Manifest.File]) {
        let results = finished.compactMap { $0 }
        guard results.count == planned.count else {
            throw ExportError(.store, "database", "examples disappeared during the export", remedy: "export again")
        }
        let shards = zip(planned, results.map(\.main)).map { shard, file in
            Manifest.Shard(
                path: file.path, split: shard.split, rows: shard.rows, bytes: file.bytes, sha256: file.sha256)
        }
        let folder = OutputFolder(root: journal.root)
        try format.writeIndex(of: shards, in: folder)
        let parts = results.compactMap(\.checksumList)
        if !parts.isEmpty {
            let list = try folder.create(ChecksumList.fileName)
            for part in parts { try folder.copy(part.path, to: list) }
        }
        return (shards, results.flatMap(\.companions) + (try folder.finish()))
    }

    private func openShard(_ index: Int) throws(ExportError) -> OpenShard {
        if let shard = open[index] { return shard }
        let folder = OutputFolder(root: journal.root, checksumListPath: journal.checksumListPath(ofShard: index))
        let shard = try OpenShard(planned[index], format: format, folder: folder)
        open[index] = shard
        return shard
    }

    private func finish(_ shard: OpenShard, at index: Int) throws(ExportError) {
        open[index] = nil
        try shard.writer.finish()
        let files = try shard.folder.finish()
        guard let main = files.first(where: { $0.path == paths[index] }) else {
            preconditionFailure("The format did not create \(paths[index])")
        }
        let list = files.first { $0.path == journal.checksumListPath(ofShard: index) }
        var result = FinishedShard(
            main: main, companions: files.filter { $0 != main && $0 != list }, checksumList: list,
            recordingHashes: shard.recordingHashes)
        try journal.record(result, at: index)
        result.recordingHashes = []
        finished[index] = result
    }
}
