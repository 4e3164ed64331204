internal import CArchive
internal import Glibc
internal import QuorumCore

/// Lists and opens zip archives with libarchive.
enum ZipArchive {
    /// No table or workbook has this many members.
    private static let maxMembers = 100_000

    /// The paths of the files in an archive, excluding folders. `path` is only used in errors.
    static func members(of file: SeekableFile, path: String) throws(TableError) -> [String] {
        let archive = try open(file, path: path)
        var names: [String] = []
        var decoder = EntryNames(zip: file.path)
        let locale = UTF8Locale()
        defer { locale.end() }
        while let entry = try archive.next() {
            guard archive_entry_filetype(entry) & S_IFMT != S_IFDIR else { continue }
            names.append(decoder.name(of: entry))
            guard names.count <= maxMembers else {
                throw TableError(
                    .malformed, path, "the zip archive holds more than \(maxMembers) files; unpack it and name one")
            }
        }
        return names
    }

    /// Unpacks some members in one pass. Returns nil as soon as they have more than `maxBytes` in all.
    static func contents(
        of members: Set<String>, in file: SeekableFile, path: String, maxBytes: Int
    ) throws(TableError) -> [String: [UInt8]]? {
        let archive = try open(file, path: path)
        var decoder = EntryNames(zip: file.path)
        let locale = UTF8Locale()
        defer { locale.end() }
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 16)
        defer { buffer.deallocate() }
        var contents: [String: [UInt8]] = [:]
        var remaining = maxBytes
        while let entry = try archive.next() {
            guard case let name = decoder.name(of: entry), members.contains(name) else { continue }
            var bytes: [UInt8] = []
            while case let count = try archive.read(into: buffer), count > 0 {
                remaining -= count
                guard remaining >= 0 else { return nil }
                bytes += buffer[..<count]
            }
            contents[name] = bytes
        }
        return contents
    }

    fileprivate static func open(_ file: SeekableFile, path: String) throws(TableError) -> ArchiveReader {
        let archive = try ArchiveReader(path: path)
        archive_read_support_format_zip_seekable(archive.handle)
        guard archive_read_open_filename(archive.handle, file.path, 1 << 16) == ARCHIVE_OK else {
            throw archive.failure()
        }
        return archive
    }

}

/// A file in a zip archive, unpacked as it is read.
final class ZipMember: ByteSource {
    /// Keeps a temporary copy alive while it is being read.
    private let file: SeekableFile
    private let archive: ArchiveReader

    /// Opens the member `name`, as listed by `ZipArchive.members`. `path` is only used in errors.
    init(_ name: String, in file: SeekableFile, path: String) throws(TableError) {
        self.file = file
        archive = try ZipArchive.open(file, path: path)
        let locale = UTF8Locale()
        defer { locale.end() }
        var decoder = EntryNames(zip: file.path)
        while let entry = try archive.next() {
            if decoder.name(of: entry) == name { return }
        }
        throw TableError(.malformed, path, "there is no \(name) in it; get a fresh copy")
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) throws(TableError) -> Int { try archive.read(into: buffer) }
}

/// Switches this thread to a UTF-8 locale, which libarchive needs to return non-ASCII names.
struct UTF8Locale {
    private let locale = newlocale(Int32(1 << LC_CTYPE), "C.UTF-8", nil)
    private let previous: locale_t?

    init() {
        previous = locale.flatMap { uselocale($0) }
    }

    func end() {
        guard let locale else { return }
        uselocale(previous)
        freelocale(locale)
    }
}
