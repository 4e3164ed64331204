internal import QuorumCore
internal import Tar

/// An export file in tar format, written one member at a time.
struct TarFile {
    /// The length of the end-of-archive marker.
    static let endLength = Int64(TarEncoder.endOfArchive.count)

    private let file: HashingWriter

    init(_ file: HashingWriter) {
        self.file = file
    }

    func append(name: String, _ bytes: [UInt8]) throws(ExportError) {
        guard let parts = TarEncoder.member(name: name, content: bytes) else {
            throw ExportError(
                .format, name, "a tar archive cannot hold a member of this name and size (\(bytes.count) bytes)",
                remedy: "shorten the name to 100 bytes and keep a member under 8 GiB")
        }
        for part in parts { try file.write(part) }
    }

    /// The number of bytes that a member with `size` bytes of content adds to the file.
    static func footprint(of size: Int64) -> Int64 { TarEncoder.memberLength(contentLength: size) }

    @discardableResult
    func finish() throws(ExportError) -> FileDigest {
        try file.write(TarEncoder.endOfArchive)
        return try file.finish()
    }
}
