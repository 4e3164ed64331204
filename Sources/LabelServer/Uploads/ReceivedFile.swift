import Crypto
import LabelServices
import NIOCore
import QuorumCore
import _NIOFileSystem

/// A file that was received completely.
struct ReceivedFile: Sendable {
    /// Even a temporary file is flushed in steps. Otherwise the kernel writes all of it in one burst, behind which the
    /// database's commits have to wait.
    private static let maxUnflushedBytes = 8 << 20

    let path: String
    let sha256: String
    let bytes: Int64

    /// Writes a stream to a new file and hashes it on the way. On failure, the file is removed.
    ///
    /// - Parameter durably: Whether all of the file must be on disk afterwards.
    /// - Throws: `DomainError` if the stream exceeds `limit`, is empty, or is shorter than declared.
    init(_ stream: ByteStream, at path: String, limit: UploadLimit, durably: Bool) async throws {
        self.path = path
        let declaredLength = stream.declaredLength
        if let declaredLength { try limit.check(declaredLength) }
        do {
            (sha256, bytes) = try await FileSystem.shared.withFileHandle(
                forWritingAt: FilePath(path),
                options: .newFile(replaceExisting: false, permissions: [.ownerReadWrite])
            ) { file in
                var (hasher, bytes, flushedBytes) = (SHA256(), Int64(0), Int64(0))
                var writer = file.bufferedWriter(capacity: .mebibytes(1))
                for try await buffer in stream.buffers {
                    bytes += Int64(buffer.readableBytes)
                    try limit.check(bytes)
                    hasher.update(data: buffer.readableBytesView)
                    try await writer.write(contentsOf: buffer)
                    guard bytes - flushedBytes >= Self.maxUnflushedBytes else { continue }
                    try await file.synchronize()
                    flushedBytes = bytes
                }
                try await writer.flush()
                if let declaredLength, declaredLength != bytes {
                    throw DomainError(
                        .malformed,
                        "The upload was interrupted after \(bytes) of \(declaredLength) bytes; send the file again.")
                }
                guard bytes > 0 else { throw UploadLimit.empty("body") }
                if durably { try await file.synchronize() }
                return (hasher.finalize().hexadecimal, bytes)
            }
        } catch {
            _ = try? await FileSystem.shared.removeItem(at: FilePath(path))
            throw error
        }
    }
}
