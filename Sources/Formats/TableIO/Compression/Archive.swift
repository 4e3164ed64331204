internal import CArchive
internal import DurableFiles
internal import Glibc
internal import QuorumCore

/// A zip or tar archive that holds a set of files. A tar archive may be compressed.
package enum Archive {
    /// How much may still be unpacked. Archives within an archive draw on the allowance of the outer one.
    package struct Allowance: Sendable {
        /// An archive may expand to this many times its size.
        package static let maxRatio: Int64 = 100
        /// Any archive may expand to this size, since silence and repetitive tables compress very well.
        package static let minBytes: Int64 = 256 << 20
        package static let maxFiles = 2_000_000
        /// The least that a file or folder takes on a disk.
        private static let blockSize: Int64 = 4096

        private var packed: Int64 = 0
        private var bytes: Int64 = 0
        private var files = 0

        package init() {}

        /// Allows for the content of a file that was not itself unpacked.
        package mutating func add(packedBytes: Int64) { packed += packedBytes }

        /// - Throws: if a file of this size exceeds the allowance.
        package mutating func take(_ size: Int64, of path: String) throws(TableError) {
            let limit = max(Self.minBytes, packed * Self.maxRatio)
            files += 1
            guard files <= Self.maxFiles else {
                throw TableError(.malformed, path, "it holds more than \(Self.maxFiles) files; split it")
            }
            guard size >= 0, max(size, Self.blockSize) <= limit - bytes else {
                throw TableError(
                    .malformed, path,
                    "it expands to more than \(limit >> 20) MiB, over \(Self.maxRatio) times its size; unpack it and "
                        + "import the folder, or pack it without compression")
            }
            bytes += max(size, Self.blockSize)
        }

        /// - Throws: if writing `size` bytes into a folder would leave less than 5% of its disk free.
        package static func checkFreeSpace(for size: Int64, in folder: String, of path: String) throws(TableError) {
            var disk = statvfs()
            guard statvfs(folder, &disk) == 0, disk.f_blocks > 0 else { return }
            let spare = (Double(disk.f_bavail) - 0.05 * Double(disk.f_blocks)) * Double(disk.f_frsize)
            guard Double(size) <= spare else {
                throw TableError(
                    .unreadable, path, "there is not enough disk space to unpack it; free some", isDiskFull: true)
            }
        }
    }

    private static let maxNameBytes = 1024
    package static let fileExtensions =
        Compression.zip.extensions + ["tar", "tgz", "tbz2", "txz"] + Compression.streamExtensions.map { "tar." + $0 }

    /// The extension, such as `tar.gz`, if a file is named like an archive.
    package static func fileExtension(of name: String) -> String? {
        let name = name.lowercased()
        return fileExtensions.first { name.hasSuffix("." + $0) }
    }

    /// Whether a member is hidden or operating system clutter, such as `__MACOSX/`, `.DS_Store` or `Thumbs.db`.
    package static func isClutter(_ member: String) -> Bool {
        let parts = member.split(separator: "/")
        return parts.contains { $0.hasPrefix(".") || $0 == "__MACOSX" } || parts.last == "Thumbs.db"
            || parts.last == "desktop.ini"
    }

    /// The components of a member's name, or nil if it is absolute or leads out of the archive.
    package static func components(of name: String) -> [String]? {
        // Bytes, since a combining mark after a slash would hide it in a `Character`.
        let parts = name.utf8.split { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "\\") }
            .map { String(decoding: $0, as: UTF8.self) }
        let hasDrive = parts.count > 1 && parts[0].utf8.count == 2 && parts[0].hasSuffix(":")
        let isAbsolute = name.utf8.first == UInt8(ascii: "/") || name.utf8.first == UInt8(ascii: "\\") || hasDrive
        return isAbsolute || parts.contains("..") || name.utf8.contains(0) ? nil : parts.filter { $0 != "." }
    }

    /// Writes an archive's files, but no clutter, into an empty folder.
    ///
    /// - Returns: Their relative paths.
    /// - Throws: if it exceeds the allowance, holds a link or a device, or names a path outside of itself.
    package static func unpack(
        _ path: String, into folder: String, _ allowance: inout Allowance
    ) throws(TableError) -> [String] {
        // The headers are checked before anything is written, unless that would take a second decompression.
        let input = try Unpacking.decompressed(path).map(ArchiveInput.init)
        if input == nil {
            var trial = allowance
            try forEachFile(of: path, nil, &trial) { _, _, _ in }
        }
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: InputFile.chunkLength, alignment: 16)
        defer { buffer.deallocate() }
        var members: [String] = []
        try forEachFile(of: path, input, &allowance) { (parts, size, archive) throws(TableError) in
            let member = parts.joined(separator: "/")
            try Allowance.checkFreeSpace(for: size, in: folder, of: path)
            let file = try create(parts, in: folder, of: path)
            defer { close(file) }
            var remaining = size
            while case let count = try archive.read(into: buffer), count > 0 {
                remaining -= Int64(count)
                guard remaining >= 0 else {
                    throw TableError(.malformed, path, "\"\(member)\" is longer than it says; get a fresh copy")
                }
                var written = 0
                while written < count {
                    let more = write(file, buffer.baseAddress! + written, count - written)
                    guard more > 0 || errno == EINTR else { throw unwritable(member, of: path) }
                    written += max(more, 0)
                }
            }
            members.append(member)
        }
        // The checksum of a compressed stream comes after the end of the archive in it.
        while let count = try input?.read(), count > 0 { try allowance.take(Int64(count), of: path) }
        return members
    }

    private static func forEachFile(
        of path: String, _ input: ArchiveInput?, _ allowance: inout Allowance,
        _ body: ([String], Int64, borrowing ArchiveReader) throws(TableError) -> Void
    ) throws(TableError) {
        let archive = try ArchiveReader(path: path, input: input)
        archive_read_support_format_zip_seekable(archive.handle)
        archive_read_support_format_tar(archive.handle)
        let locale = UTF8Locale()
        defer { locale.end() }
        try archive.open()
        var decoder = EntryNames(zip: input == nil ? path : nil)
        var folders: Set<ArraySlice<String>> = []
        while let entry = try archive.next() {
            let name = decoder.name(of: entry)
            let size = Int64(archive_entry_size(entry))
            guard name.utf8.count <= maxNameBytes else {
                throw TableError(.malformed, path, "a name in it is longer than \(maxNameBytes) bytes; shorten it")
            }
            guard let parts = components(of: name) else {
                throw TableError(
                    .malformed, path, "it names \"\(name)\", a path outside of itself; pack it with relative paths")
            }
            try allowance.take(size, of: path)
            let type = archive_entry_filetype(entry) & S_IFMT
            if type == S_IFDIR || isClutter(parts.joined(separator: "/")) { continue }
            guard type == S_IFREG, archive_entry_hardlink(entry) == nil else {
                throw TableError(
                    .malformed, path,
                    "\"\(name)\" in it is a link or a device; pack the files themselves (tar -h --hard-dereference)")
            }
            guard !parts.isEmpty else {
                throw TableError(.malformed, path, "a file in it has no readable name; pack it with UTF-8 names")
            }
            for depth in 1..<parts.count where folders.insert(parts[..<depth]).inserted {
                try allowance.take(0, of: path)
            }
            try body(parts, size, archive)
        }
    }

    private static func create(_ parts: [String], in folder: String, of path: String) throws(TableError) -> Int32 {
        var target = folder
        for part in parts.dropLast() {
            target += "/" + part
            mkdir(target, 0o700)
        }
        let member = parts.joined(separator: "/")
        let file = open(folder + "/" + member, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0o600)
        guard file < 0 else { return file }
        guard errno == EEXIST || errno == ENOTDIR else { throw unwritable(member, of: path) }
        throw TableError(.malformed, path, "it holds \"\(member)\" twice; pack it again")
    }

    private static func unwritable(_ member: String, of path: String) -> TableError {
        let code = errno
        return TableError(
            .unreadable, path, "\"\(member)\" cannot be unpacked: \(SystemError.describe(code))",
            isDiskFull: SystemError.isDiskFull(code))
    }
}
