internal import CArchive
internal import Glibc
internal import QuorumCore

/// Owns a libarchive handle for reading one archive or compressed file.
struct ArchiveReader: ~Copyable {
    /// What libarchive says about a sound file that it cannot read. It has no codes for these.
    private static let unsupportedFeatures = [
        (
            words: "passphrase",
            message: Message("it is protected by a password; unpack it first, or pack it again without one")
        ),
        (
            words: "unsupported zip compression",
            message: Message(
                "it uses a compression method that cannot be read, such as Deflate64; "
                    + "unpack it first, or pack it again with Deflate")
        ),
        (
            words: "too much memory for decoding",
            message: Message("it was compressed with a long window; unpack it first with zstd -d --long=31")
        ),
    ]

    let handle: OpaquePointer
    private let path: String
    private let input: ArchiveInput?

    /// - Parameters:
    ///   - path: the path to report in errors.
    ///   - input: what to read instead of the file at that path.
    init(path: String, input: ArchiveInput? = nil) throws(TableError) {
        if let problem = quorum_libarchive_load() {
            throw TableError(
                .unreadable, path,
                "compressed files and workbooks need libarchive, which is not installed (\(String(cString: problem)))")
        }
        guard let handle = archive_read_new() else { fatalError("out of memory") }
        self.handle = handle
        self.path = path
        self.input = input
    }

    deinit { archive_read_free(handle) }

    /// Starts reading, once the formats are chosen.
    func open() throws(TableError) {
        let status =
            if let input {
                // Unretained is safe: this reader owns both the context and the handle.
                archive_read_open(
                    handle, Unmanaged.passUnretained(input).toOpaque(), nil,
                    { _, context, bytes in
                        guard let context else { return -1 }
                        return Unmanaged<ArchiveInput>.fromOpaque(context).takeUnretainedValue().next(&bytes!.pointee)
                    }, nil)
            } else {
                archive_read_open_filename(handle, path, 1 << 16)
            }
        guard status == ARCHIVE_OK else { throw failure() }
    }

    /// Advances to the next entry, or returns nil at the end.
    func next() throws(TableError) -> OpaquePointer? {
        var entry: OpaquePointer?
        let status = archive_read_next_header(handle, &entry)
        if status == ARCHIVE_EOF { return nil }
        // Ignore warnings, which report entry names that the current locale cannot represent.
        guard status >= ARCHIVE_WARN, let entry else { throw failure() }
        return entry
    }

    /// Reads from the current entry. Returns 0 at its end.
    func read(into buffer: UnsafeMutableRawBufferPointer) throws(TableError) -> Int {
        while true {
            let count = archive_read_data(handle, buffer.baseAddress, buffer.count)
            if count >= 0 { return count }
            if count != Int(ARCHIVE_RETRY) { throw failure() }
        }
    }

    func failure() -> TableError {
        if let error = input?.error { return error }
        if archive_errno(handle) == ENOMEM { return .outOfMemory(path) }
        let reason = archive_error_string(handle).map { String(cString: $0) } ?? "unknown failure"
        let unsupported = Self.unsupportedFeatures.first { reason.lowercased().contains($0.words) }
        return unsupported.map { TableError(.malformed, path, $0.message) }
            ?? .damagedArchive(path, Message(verbatim: reason))
    }
}

/// A stream for libarchive's read callback.
final class ArchiveInput {
    private let source: any ByteSource
    private let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 18, alignment: 16)
    private var offset: Int64 = 0
    /// The offset after the last byte so far that is not zero.
    private var endOfData: Int64 = 0
    private(set) var error: TableError?

    init(_ source: any ByteSource) {
        self.source = source
    }

    deinit { buffer.deallocate() }

    /// - Returns: the number of bytes read, 0 at the end, or -1 on failure.
    fileprivate func next(_ bytes: inout UnsafeRawPointer?) -> Int {
        do {
            bytes = UnsafeRawPointer(buffer.baseAddress)
            return try read()
        } catch {
            self.error = error
            return -1
        }
    }

    /// Whether the stream has anything but zero bytes after an offset. This reads the rest of it.
    func hasData(after position: Int64) throws(TableError) -> Bool {
        while endOfData <= position, try read() > 0 {}
        return endOfData > position
    }

    /// Reads the next block, and returns its length.
    func read() throws(TableError) -> Int {
        let count = try source.read(into: buffer)
        if let last = buffer[..<count].lastIndex(where: { $0 != 0 }) { endOfData = offset + Int64(last) + 1 }
        offset += Int64(count)
        return count
    }
}

extension TableError {
    static func damagedArchive(_ path: String, _ reason: Message) -> TableError {
        TableError(.malformed, path, "cannot be unpacked: \(reason); get a fresh copy")
    }
}
