internal import CArchive
internal import QuorumCore

extension Compression {
    /// Decompresses a stream in this format, which must not be zip.
    func decompressing(_ source: any ByteSource, of path: String) throws(TableError) -> any ByteSource {
        self == .gzip ? try GzipSource(source, of: path) : try Decompressor(source, of: path)
    }
}

/// Decompresses a Zstandard, bzip2 or xz stream.
private final class Decompressor: ByteSource {
    private let archive: ArchiveReader
    private let input: ArchiveInput
    private let path: String
    private let isEmpty: Bool

    init(_ source: any ByteSource, of path: String) throws(TableError) {
        self.path = path
        input = ArchiveInput(source)
        archive = try ArchiveReader(path: path, input: input)
        archive_read_support_filter_zstd(archive.handle)
        archive_read_support_filter_bzip2(archive.handle)
        archive_read_support_filter_xz(archive.handle)
        archive_read_support_format_raw(archive.handle)
        archive_read_support_format_empty(archive.handle)
        try archive.open()
        isEmpty = try archive.next() == nil
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) throws(TableError) -> Int {
        let count = isEmpty ? 0 : try archive.read(into: buffer)
        guard count == 0, !buffer.isEmpty else { return count }
        // libarchive takes the damaged header of a further stream for the end of the file.
        guard try !input.hasData(after: archive_filter_bytes(archive.handle, -1)) else {
            throw .damagedArchive(path, "the compressed data is followed by bytes that cannot be read")
        }
        return 0
    }
}
