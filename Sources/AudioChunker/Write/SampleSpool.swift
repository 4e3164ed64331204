import DurableFiles
import Glibc
import QuorumCore

/// Decoded samples in an unlinked temporary file, with sequential writes and thread-safe random reads.
///
/// Spooling keeps memory use constant without decoding the recording twice.
final class SampleSpool: Sendable {
    private let descriptor: Int32
    private let path: String

    /// - Parameter path: Where to create the file. It is unlinked immediately.
    init(path: String) throws(ChunkingError) {
        self.path = path
        descriptor = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw Self.failure(path, "a temporary file can't be created") }
        unlink(path)
    }

    deinit { close(descriptor) }

    func append(_ samples: UnsafeRawBufferPointer) throws(ChunkingError) {
        var bytes = samples
        while !bytes.isEmpty {
            let written = write(descriptor, bytes.baseAddress, bytes.count)
            if written < 0, errno == EINTR { continue }
            guard written > 0 else { throw Self.failure(path, "decoded sound can't be stored") }
            bytes = UnsafeRawBufferPointer(rebasing: bytes[written...])
        }
    }

    /// Fills `target` with the frames from `start` on.
    func read(at start: Int64, _ layout: SampleLayout, into target: UnsafeMutableRawBufferPointer) throws(ChunkingError)
    {
        guard read(at: off_t(start) * off_t(layout.bytesPerFrame), into: target) else {
            throw Self.failure(path, "stored sound can't be read back")
        }
    }

    /// Reads a range of frames as 16-bit mono.
    func mono(_ range: Range<Int64>, _ layout: SampleLayout) throws(ChunkingError) -> [Int16] {
        let bytes = UnsafeMutableRawBufferPointer.allocate(
            byteCount: range.count * layout.bytesPerFrame, alignment: 16)
        defer { bytes.deallocate() }
        try read(at: range.lowerBound, layout, into: bytes)
        return layout.mono(UnsafeRawBufferPointer(bytes))
    }

    private func read(at start: off_t, into target: UnsafeMutableRawBufferPointer) -> Bool {
        var done = 0
        while done < target.count {
            let count = pread(descriptor, target.baseAddress! + done, target.count - done, start + off_t(done))
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return false }
            done += count
        }
        return true
    }

    private static func failure(_ path: String, _ problem: Message) -> ChunkingError {
        let code = errno
        return ChunkingError(
            .unwritable, path: path, "\(problem) (\(SystemError.describe(code)))",
            remedy: "check the folder's permissions and that the disk has free space",
            isDiskFull: SystemError.isDiskFull(code))
    }
}
