internal import Glibc

/// An advisory lock on a folder (flock(2)), which needs no right to write in it.
package struct FolderLock: ~Copyable, Sendable {
    private let descriptor: Int32

    /// Waits for the lock. If the folder cannot be opened or locked, it holds nothing.
    package init(waitingFor path: String, isExclusive: Bool) {
        descriptor = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        while descriptor >= 0, flock(descriptor, isExclusive ? LOCK_EX : LOCK_SH) != 0, errno == EINTR {}
    }

    deinit { if descriptor >= 0 { close(descriptor) } }
}
