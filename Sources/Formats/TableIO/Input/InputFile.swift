internal import Glibc
internal import QuorumCore

/// A file, a pipe or standard input (`-`), read sequentially and decompressed if necessary.
struct InputFile: ~Copyable {
    static let chunkLength = 1 << 20

    /// The name used to detect the format: the path without its compression suffix, or the member's name in a zip
    /// archive.
    let name: String
    let notes: [TableNote]
    /// Random access to the same bytes; nil for pipes and compressed files.
    let file: SeekableFile?
    private let path: String
    private let source: PeekableSource

    init(_ path: String, member: String? = nil) throws(TableError) {
        let file = DescriptorSource(path, descriptor: try Self.descriptor(of: path))
        let isWholeFile = file.isWholeFile
        let unpacked = try Unpacking.unpack(
            PeekableSource(file), of: path, file: isWholeFile ? SeekableFile(Self.realPath(path)) : nil, member: member)
        if try unpacked.source.peek(1).isEmpty { throw Self.empty(path) }
        (self.path, name, notes) = (path, unpacked.name, unpacked.notes)
        (source, self.file) = (unpacked.source, unpacked.file)
    }

    /// Returns up to `count` bytes without consuming them, fewer only at the end. They are valid until the next call.
    func peek(_ count: Int) throws(TableError) -> UnsafeBufferPointer<UInt8> { try source.peek(count) }

    /// Reads into `buffer` and returns the byte count, or 0 at the end.
    func read(into buffer: UnsafeMutableRawBufferPointer) throws(TableError) -> Int { try source.read(into: buffer) }

    /// Returns the content as a seekable file, copying it if necessary.
    consuming func seekable() throws(TableError) -> SeekableFile {
        if let file { return file }
        return try SeekableFile(copying: source, of: path)
    }
}

extension InputFile {
    /// Opens a file for reading.
    static func descriptor(of path: String) throws(TableError) -> Int32 {
        // Inherited sockets and pipes cannot be reopened by path.
        if isStandardInput(path) {
            let descriptor = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0)
            guard descriptor >= 0 else { throw unreadable(path) }
            return descriptor
        }
        try check(path)
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw unreadable(path) }
        return descriptor
    }

    /// Throws if the path is missing, a folder, or an empty file.
    static func check(_ path: String) throws(TableError) {
        var status = stat()
        guard stat(path, &status) == 0 else {
            if errno == ENOENT || errno == ENOTDIR {
                throw TableError(.missingFile, path, "there is no such file; check the path")
            }
            throw unreadable(path)
        }
        if status.st_mode & S_IFMT == S_IFDIR {
            throw TableError(.unreadable, path, "this is a folder; name a file in it")
        }
        if status.st_mode & S_IFMT == S_IFREG, status.st_size == 0 { throw empty(path) }
    }

    static func unreadable(_ path: String) -> TableError {
        TableError(.unreadable, path, "cannot be read: \(String(cString: strerror(errno))); check its permissions")
    }

    private static func empty(_ path: String) -> TableError {
        TableError(.empty, path, "the file is empty; check the program that wrote it")
    }

    private static func isStandardInput(_ path: String) -> Bool { path == "-" || path == "/dev/stdin" }

    private static func realPath(_ path: String) -> String { isStandardInput(path) ? "/dev/stdin" : path }
}
