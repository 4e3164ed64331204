internal import Foundation
internal import QuorumCore

/// Writes files atomically and durably.
package enum AtomicFile {
    /// Writes to a temporary file in the same folder, syncs it, and renames it.
    ///
    /// Symbolic links are followed, and an existing file keeps its permissions. Devices and pipes are written directly.
    ///
    /// - Parameter path: The destination, or `-` for standard output.
    package static func write(_ content: some Collection<UInt8>, to path: String) throws {
        try write(to: path) { append in try append(Array(content)) }
    }

    /// Writes the content that `produce` passes to its argument, piece by piece.
    package static func write(to path: String, _ produce: (_ append: ([UInt8]) throws -> Void) throws -> Void) throws {
        guard path != StandardOutput.name else { return try produce { try StandardOutput.write($0) } }
        let target = URL(filePath: path).resolvingSymlinksInPath().path
        var status = stat()
        let exists = stat(target, &status) == 0
        if exists, status.st_mode & S_IFMT != S_IFREG, status.st_mode & S_IFMT != S_IFDIR {
            return try writeAndSync(target, flags: O_WRONLY, mode: 0, shownAs: path, produce)
        }
        let folder = URL(filePath: target).deletingLastPathComponent().path
        let name = URL(filePath: target).lastPathComponent
        let partial = "\(folder)/.\(name).partial-\(getpid())-\(UInt32.random(in: 0 ... .max))"
        do {
            let mode = exists ? status.st_mode & 0o777 : 0o666
            try writeAndSync(partial, flags: O_WRONLY | O_CREAT | O_EXCL, mode: mode, shownAs: path, produce)
            guard rename(partial, target) == 0 else { throw failure(path) }
            try syncFolder(folder, shownAs: path)
        } catch {
            unlink(partial)
            throw error
        }
    }

    private static func writeAndSync(
        _ path: String, flags: Int32, mode: mode_t, shownAs shown: String,
        _ produce: (_ append: ([UInt8]) throws -> Void) throws -> Void
    ) throws {
        let descriptor = open(path, flags | O_CLOEXEC, mode)
        guard descriptor >= 0 else { throw failure(shown) }
        defer { close(descriptor) }
        let file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: false)
        try produce { bytes in
            do { try file.write(contentsOf: bytes) } catch { throw failure(shown) }
        }
        // Pipes and terminals do not support fsync, and do not need it.
        guard fsync(descriptor) == 0 || errno == EINVAL || errno == EROFS else { throw failure(shown) }
    }

    /// Makes a new or renamed file's name durable.
    private static func syncFolder(_ folder: String, shownAs shown: String) throws {
        let descriptor = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { throw failure(shown) }
        defer { close(descriptor) }
        guard fsync(descriptor) == 0 || errno == EINVAL else { throw failure(shown) }
    }

    private static func failure(_ path: String) -> CommandFailure {
        let code = errno
        var failure = CommandFailure(
            "unwritable",
            "\(path): cannot be written: \(SystemError.describe(code)); check that its folder exists, can be "
                + "written to, and has space", path: path)
        if SystemError.isDiskFull(code) { failure.blame = .diskFull }
        return failure
    }
}
