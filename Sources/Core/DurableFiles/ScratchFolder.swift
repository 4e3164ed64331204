internal import Glibc
internal import Synchronization

/// A private folder for intermediate files, which is removed with the last reference to it.
///
/// It holds a locked file named `lock`, so that other processes can tell whether it has been abandoned.
package final class ScratchFolder: Sendable {
    package let path: String
    /// The lock's descriptor, until the folder is removed.
    private let lock: Mutex<CInt?>

    /// Creates a folder with a new name, and any missing parents.
    package convenience init(in parent: String, purpose: String) throws(FileError) {
        try self.init(at: "\(parent)/\(purpose)-\(String(UInt64.random(in: 0 ... .max), radix: 36))")
    }

    /// Creates a folder and any missing parents, or takes over what a killed process left there.
    ///
    /// - Throws: `FileError`, with the code `occupied` if the folder is in use.
    package init(at path: String) throws(FileError) {
        try FolderTree.makeParent(of: path)
        guard mkdir(path, 0o700) == 0 || errno == EEXIST else { throw .unwritable(path, "create the folder") }
        // In a shared directory such as /tmp, another user could have created the folder to read its files.
        var folder = stat()
        var parent = stat()
        guard lstat(path, &folder) == 0, folder.st_mode & S_IFMT == S_IFDIR, stat(path + "/..", &parent) == 0,
            parent.st_mode & S_ISVTX == 0 || folder.st_uid == geteuid()
        else {
            throw FileError(
                .unwritable, path, "it is no folder, or belongs to another user", remedy: "remove it, or set TMPDIR")
        }
        lock = Mutex(try Self.lock(path))
        self.path = path
    }

    deinit { remove() }

    /// Whether a folder exists and nobody uses it.
    package static func isAbandoned(_ path: String) -> Bool { (try? lock(path)).map { close($0) } != nil }

    /// Unlocks the folder and leaves it for whoever takes it over.
    package func keep() {
        if let descriptor = lock.withLock({ $0.take() }) { close(descriptor) }
    }

    /// Deletes the folder now.
    package func remove() {
        guard let descriptor = lock.withLock({ $0.take() }) else { return }
        // The lock goes last, so that nobody takes over a half-deleted folder.
        for name in FolderTree.entries(of: path) ?? [] where name != "lock" && unlink(path + "/" + name) != 0 {
            FolderTree.remove(path + "/" + name)
        }
        unlink(path + "/lock")
        close(descriptor)
        rmdir(path)
    }

    private static func lock(_ path: String) throws(FileError) -> CInt {
        let descriptor = open(path + "/lock", O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw .unwritable(path, "lock the folder") }
        // File systems without locks fail with other codes.
        guard flock(descriptor, LOCK_EX | LOCK_NB) != 0, errno == EWOULDBLOCK else { return descriptor }
        close(descriptor)
        throw FileError(.occupied, path, "another process is using it", remedy: "wait until that ends")
    }
}
