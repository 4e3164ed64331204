/// Creates the files of one shard, or the index and metadata files, and records their checksums.
///
/// All paths are relative to the export.
final class OutputFolder {
    private let root: String
    private let checksumListPath: String?
    private var checksumList: HashingWriter?
    private var files: [(path: String, file: HashingWriter)] = []

    /// - Parameter checksumListPath: The file that lists per-example files; nil to treat them like all others.
    init(root: String, checksumListPath: String? = nil) {
        self.root = root
        self.checksumListPath = checksumListPath
    }

    /// Creates a file that the manifest will list.
    func create(_ path: String) throws(ExportError) -> HashingWriter {
        let file = try HashingWriter(creating: root + "/" + path)
        files.append((path, file))
        return file
    }

    /// Writes a whole file that the manifest will list.
    @discardableResult
    func write(_ bytes: [UInt8], to path: String) throws(ExportError) -> FileDigest {
        let file = try create(path)
        try file.write(bytes)
        return try file.finish()
    }

    /// Writes a file that belongs to one example. It goes into the `ChecksumList`, which keeps the manifest small.
    @discardableResult
    func writeExampleFile(_ bytes: [UInt8], to path: String) throws(ExportError) -> FileDigest {
        guard let checksumListPath else { return try write(bytes, to: path) }
        let file = try HashingWriter(creating: root + "/" + path)
        try file.write(bytes)
        let digest = try file.finish()
        if checksumList == nil { checksumList = try create(checksumListPath) }
        try checksumList?.write(ChecksumList.line(path: path, sha256: digest.sha256))
        return digest
    }

    /// Reads a finished file of the export.
    func read(_ path: String) throws(ExportError) -> [UInt8] { try readFile(root + "/" + path) }

    /// Appends a finished file of the export to `file`.
    func copy(_ path: String, to file: HashingWriter) throws(ExportError) {
        try readBlocks(of: root + "/" + path) { (block) throws(ExportError) in try file.write(block) }
    }

    /// Finishes all files.
    ///
    /// - Returns: The files in the order they were created, without those in the checksum list.
    func finish() throws(ExportError) -> [Manifest.File] {
        try files.map { (entry) throws(ExportError) in
            let digest = try entry.file.finish()
            return Manifest.File(path: entry.path, bytes: digest.bytes, sha256: digest.sha256)
        }
    }
}
