internal import DurableFiles
internal import Glibc
internal import QuorumCore

/// An unlinked file that disappears when it is closed.
final class TemporaryFile {
    /// The number of bytes written between checks of free space.
    private static let checkInterval = 64 << 20
    /// The fraction of the disk to leave free.
    private static let minFreeFraction = 0.05

    private let path: String
    let descriptor: Int32
    private var bytesSinceCheck = checkInterval

    /// - Parameter path: the path of the original file, for errors.
    init(for path: String) throws(TableError) {
        descriptor = NamelessFile.create()
        self.path = path
        guard descriptor >= 0 else { throw failure() }
    }

    deinit { close(descriptor) }

    func append(_ bytes: UnsafeRawBufferPointer) throws(TableError) {
        bytesSinceCheck += bytes.count
        if bytesSinceCheck >= Self.checkInterval {
            try checkFreeSpace()
            bytesSinceCheck = 0
        }
        var written = 0
        while written < bytes.count {
            let count = write(descriptor, bytes.baseAddress! + written, bytes.count - written)
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw failure() }
            written += count
        }
    }

    /// Guards against decompression bombs.
    private func checkFreeSpace() throws(TableError) {
        var status = statvfs()
        guard fstatvfs(descriptor, &status) == 0, status.f_blocks > 0 else { return }
        guard Double(status.f_bavail) >= Self.minFreeFraction * Double(status.f_blocks) else {
            throw TableError(
                .unreadable, path,
                "there is not enough space to unpack it in the temporary folder; set TMPDIR to a folder with more space",
                isDiskFull: true)
        }
    }

    private func failure() -> TableError {
        let code = errno
        return TableError(
            .unreadable, path,
            "cannot be unpacked to a temporary file: \(SystemError.describe(code)); set TMPDIR to a folder with "
                + "free space", isDiskFull: SystemError.isDiskFull(code))
    }
}
