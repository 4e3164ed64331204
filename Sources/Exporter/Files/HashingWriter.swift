internal import DurableFiles

/// Gathers a new file's content into blocks, which are written and hashed in the background.
final class HashingWriter {
    /// Bytes are written and hashed in blocks of about this size.
    private static let blockSize = 1 << 20
    /// Arrays of at least this size are retained instead of copied.
    private static let minRetainedSize = 1 << 15

    let path: String
    private(set) var count: Int64 = 0
    private let writer: BackgroundWriter
    /// The unwritten bytes are `buffers`, followed by `tail`.
    private var buffers: [[UInt8]] = []
    private var tail: [UInt8] = []
    private var bufferedCount = 0
    private var digest: FileDigest?

    /// Creates the file and any missing folders.
    ///
    /// - Throws: `ExportError` if the file already exists or cannot be created.
    init(creating path: String) throws(ExportError) {
        try writing { () throws(FileError) in try FolderTree.makeParent(of: path) }
        writer = try BackgroundWriter(creating: path)
        self.path = path
    }

    func write(_ bytes: [UInt8]) throws(ExportError) {
        guard bytes.count >= Self.minRetainedSize else { return try copy(bytes[...]) }
        sealTail()
        buffers.append(bytes)
        try advance(by: bytes.count)
    }

    /// Writes bytes whose storage the caller will use again.
    func copy(_ bytes: ArraySlice<UInt8>) throws(ExportError) {
        if tail.isEmpty, buffers.isEmpty, count > Self.blockSize {
            tail.reserveCapacity(Self.blockSize + Self.minRetainedSize)
        }
        tail.append(contentsOf: bytes)
        try advance(by: bytes.count)
    }

    func write(_ bytes: UnsafeRawBufferPointer) throws(ExportError) {
        for start in stride(from: 0, to: bytes.count, by: Self.blockSize) {
            try write([UInt8](UnsafeRawBufferPointer(rebasing: bytes[start...].prefix(Self.blockSize))))
        }
    }

    func write(_ text: String) throws(ExportError) {
        tail.append(contentsOf: text.utf8)
        try advance(by: text.utf8.count)
    }

    /// Flushes and closes the file, unless that is done already. Nothing may be written afterwards.
    @discardableResult
    func finish() throws(ExportError) -> FileDigest {
        if let digest { return digest }
        let digest = FileDigest(bytes: count, sha256: try writer.finish(with: takeBlock()))
        self.digest = digest
        return digest
    }

    private func advance(by length: Int) throws(ExportError) {
        precondition(digest == nil, "The file is finished")
        count += Int64(length)
        bufferedCount += length
        if bufferedCount >= Self.blockSize { try writer.append(takeBlock()) }
    }

    private func sealTail() {
        guard !tail.isEmpty else { return }
        buffers.append(tail)
        tail = []
    }

    private func takeBlock() -> [[UInt8]] {
        sealTail()
        defer {
            buffers = []
            bufferedCount = 0
        }
        return buffers
    }
}
