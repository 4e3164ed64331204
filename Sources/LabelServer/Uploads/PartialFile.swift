import DurableFiles
import Foundation
import LabelServices
import NIOCore

/// A partially uploaded file. Writes run on threads that may block.
final class PartialFile: Sendable {
    private let descriptor: Int32

    /// Opens an existing file and truncates it to `length`.
    ///
    /// - Returns: nil if the file is missing or shorter than `length`.
    /// - Throws: If it cannot be opened or truncated for any other reason, which may be temporary.
    init?(_ path: String, keeping length: Int64) throws {
        descriptor = open(path, O_WRONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            guard errno == ENOENT else { throw Self.failure() }
            return nil
        }
        let currentLength = Int64(lseek(descriptor, 0, SEEK_END))
        guard currentLength >= length else { return nil }
        guard currentLength == length || ftruncate(descriptor, off_t(length)) == 0 else { throw Self.failure() }
    }

    deinit { if descriptor >= 0 { close(descriptor) } }

    /// Creates an empty file that only its owner can access.
    static func create(_ path: String) throws {
        let file = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw failure() }
        close(file)
    }

    func write(_ bytes: ByteBuffer, at position: Int64) async throws {
        try await blocking {
            try bytes.withUnsafeReadableBytes { bytes in
                var written = 0
                while written < bytes.count {
                    let count = pwrite(
                        self.descriptor, bytes.baseAddress! + written, bytes.count - written,
                        off_t(position) + off_t(written))
                    if count < 0 {
                        if errno == EINTR { continue }
                        throw Self.failure()
                    }
                    written += count
                }
            }
        }
    }

    /// Flushes the written bytes to disk.
    func synchronize() async throws {
        try await blocking { guard fdatasync(self.descriptor) == 0 else { throw Self.failure() } }
    }

    private static func failure() -> any Error {
        SystemError.isDiskFull(errno) ? DomainError.diskFull : CocoaError.error(.fileWriteUnknown)
    }
}
