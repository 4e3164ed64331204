import Glibc
package import LabelServices
import QuorumCore

/// An advisory lock on a file (flock(2)). The kernel releases it however the process ends.
package struct FileLock: ~Copyable, Sendable {
    package enum Mode { case shared, exclusive }

    private let descriptor: Int32

    /// Tries to take the lock without waiting. Returns nil if a conflicting lock is held, even by this process.
    ///
    /// - Throws: `ServerError` if the file cannot be created.
    package init?(_ path: String, _ mode: Mode) throws(ServerError) {
        let file = try Self.open(path)
        guard flock(file, (mode == .shared ? LOCK_SH : LOCK_EX) | LOCK_NB) == 0 else {
            close(file)
            return nil
        }
        descriptor = file
    }

    /// Waits for a shared lock.
    ///
    /// - Throws: `ServerError` if the file cannot be created or locked.
    init(sharing path: String) throws(ServerError) {
        descriptor = try Self.waitForSharedLock(path)
    }

    private static func waitForSharedLock(_ path: String) throws(ServerError) -> Int32 {
        let file = try open(path)
        while flock(file, LOCK_SH) != 0 {
            guard errno == EINTR else {
                close(file)
                throw failure(path)
            }
        }
        return file
    }

    private static func open(_ path: String) throws(ServerError) -> Int32 {
        let file = Glibc.open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw failure(path) }
        return file
    }

    private static func failure(_ path: String) -> ServerError {
        ServerError(
            .dataFolder,
            "\(path) cannot be opened (\(String(cString: strerror(errno)))); "
                + "make it writable or choose another folder with \(option: .data).")
    }

    deinit { close(descriptor) }

    /// Converts an exclusive lock to a shared one.
    func downgrade() { _ = flock(descriptor, LOCK_SH) }

    /// Writes this process's id into the file.
    func writeProcessID() {
        let text = Array("\(getpid())\n".utf8)
        _ = ftruncate(descriptor, 0)
        _ = pwrite(descriptor, text, text.count, 0)
    }

    /// The process id that a holder wrote into the file.
    static func processID(in path: String) -> Int32? {
        let file = Glibc.open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        var bytes = [UInt8](repeating: 0, count: 16)
        let count = pread(file, &bytes, bytes.count, 0)
        guard count > 0 else { return nil }
        return Int32(String(decoding: bytes[..<count].prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self))
    }
}
