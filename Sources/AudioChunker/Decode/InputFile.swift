import Glibc
import QuorumCore

/// Reads a regular file sequentially.
struct InputFile: ~Copyable {
    private static let blockLength = 1 << 20

    private let path: String
    private let descriptor: Int32

    /// - Throws: `ChunkingError` unless `path` is a readable regular file.
    init(path: String) throws(ChunkingError) {
        // O_NONBLOCK keeps `open` from blocking on a pipe without a writer.
        let descriptor = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
        guard descriptor >= 0 else { throw Self.openError(path, errno) }
        var status = stat()
        let fileType = fstat(descriptor, &status) == 0 ? status.st_mode & S_IFMT : S_IFREG
        guard fileType == S_IFREG else {
            close(descriptor)
            let isFolder = fileType == S_IFDIR
            throw ChunkingError(
                .unreadable, path: path, isFolder ? "it is a folder" : "it is a pipe or device, not a file",
                remedy: isFolder ? "name the files in it" : "save it as a file first")
        }
        self.path = path
        self.descriptor = descriptor
    }

    deinit { close(descriptor) }

    /// Reads `count` bytes, or fewer at the end of the file.
    func first(_ count: Int) throws(ChunkingError) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: count)
        var filled = 0
        while filled < count {
            let bytesRead = try bytes.withUnsafeMutableBufferPointer { (target) throws(ChunkingError) in
                try read(
                    into: UnsafeMutableRawBufferPointer(rebasing: UnsafeMutableRawBufferPointer(target)[filled...]))
            }
            if bytesRead == 0 { break }
            filled += bytesRead
        }
        bytes.removeLast(count - filled)
        return bytes
    }

    /// Reads the rest of the file in blocks.
    func forEachBlock(_ body: (UnsafeRawBufferPointer) throws(ChunkingError) -> Void) throws(ChunkingError) {
        let block = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.blockLength, alignment: 16)
        defer { block.deallocate() }
        while true {
            let count = try read(into: block)
            if count == 0 { return }
            try body(UnsafeRawBufferPointer(rebasing: block[..<count]))
        }
    }

    private func read(into target: UnsafeMutableRawBufferPointer) throws(ChunkingError) -> Int {
        while true {
            let count = Glibc.read(descriptor, target.baseAddress, target.count)
            if count >= 0 { return count }
            guard errno == EINTR else { throw Self.readError(path, errno) }
        }
    }

    static func readError(_ path: String, _ code: Int32) -> ChunkingError {
        ChunkingError(
            .unreadable, path: path, "it can't be read (\(String(cString: strerror(code))))",
            remedy: "check the disk it is on")
    }

    static func openError(_ path: String, _ code: Int32) -> ChunkingError {
        switch code {
        case ENOENT:
            var status = stat()
            guard lstat(path, &status) == 0 else {
                // An argument that is not valid UTF-8 arrives with replacement characters.
                let isMangled = path.unicodeScalars.contains("\u{FFFD}")
                return ChunkingError(
                    .notFound, path: path, "there is no such file",
                    remedy: isMangled ? "its name does not seem to be UTF-8; rename the file" : "check the path")
            }
            return ChunkingError(
                .notFound, path: path, "it is a link to a file that does not exist",
                remedy: "fix the link or name the file")
        case ENOTDIR:
            return ChunkingError(
                .notFound, path: path, "a part of the path is a file, not a folder", remedy: "check the path")
        case ELOOP:
            return ChunkingError(
                .unreadable, path: path, "its symbolic links form a loop",
                remedy: "name the file itself, or fix the link")
        case ENAMETOOLONG:
            return ChunkingError(.notFound, path: path, "its name is too long", remedy: "check the path")
        case EACCES, EPERM:
            return ChunkingError(
                .unreadable, path: path, "it can't be opened", remedy: "check the file's permissions")
        default:
            return ChunkingError(
                .unreadable, path: path, "it can't be opened (\(String(cString: strerror(code))))",
                remedy: "check the file and the disk it is on")
        }
    }
}
