internal import CSystemCalls
internal import Crypto
internal import Dispatch
internal import Glibc
internal import QuorumCore
internal import Synchronization

/// Writes blocks to a file on one thread and hashes them on another, so that their producer can go on encoding.
///
/// A block is a list of buffers, which are never copied.
final class BackgroundWriter: Sendable {
    private struct Output {
        /// Nil once the file is closed.
        var descriptor: CInt?
        var count: Int64 = 0
        var writebackCount: Int64 = 0
    }

    private static let maxQueuedBlocks = 4
    /// The disk starts on the file at this interval, which leaves little for the final sync.
    private static let writebackInterval: Int64 = 16 << 20

    private let path: String
    private let writeQueue = DispatchQueue(label: "quorum.export.write")
    private let hashQueue = DispatchQueue(label: "quorum.export.hash")
    private let freeSlots = DispatchSemaphore(value: maxQueuedBlocks)
    private let output: Mutex<Output>
    private let hash = Mutex(SHA256())
    /// The first error, after which nothing more is written.
    private let failure = Mutex<ExportError?>(nil)

    /// - Throws: `ExportError` if the file already exists or cannot be created.
    init(creating path: String) throws(ExportError) {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o644)
        guard descriptor >= 0 else { throw .unwritable(path, "create the file") }
        self.path = path
        output = Mutex(Output(descriptor: descriptor))
    }

    deinit {
        if let descriptor = output.withLock({ $0.descriptor }) { close(descriptor) }
    }

    /// Queues a block, and waits while the queue is full.
    ///
    /// - Throws: `ExportError` if an earlier block could not be written.
    func append(_ block: [[UInt8]]) throws(ExportError) {
        try checkFailure()
        freeSlots.wait()
        writeQueue.async { [self] in
            write(block)
            hashQueue.async { [self] in
                addToHash(block)
                freeSlots.signal()
            }
        }
    }

    /// Closes the file after a last block. The caller's thread handles that one, so small files need no other.
    ///
    /// - Returns: The file's SHA-256 in hexadecimal.
    func finish(with block: [[UInt8]]) throws(ExportError) -> String {
        writeQueue.sync { write(block) }
        hashQueue.sync { addToHash(block) }
        try checkFailure()
        if let descriptor = output.withLock({ $0.descriptor.take() }), close(descriptor) != 0 {
            throw .unwritable(path, "write")
        }
        return hash.withLock { $0.finalize().hexadecimal }
    }

    private func checkFailure() throws(ExportError) {
        if let error = failure.withLock({ $0 }) { throw error }
    }

    private func addToHash(_ block: [[UInt8]]) {
        hash.withLock { hash in
            for buffer in block { buffer.withUnsafeBytes { hash.update(bufferPointer: $0) } }
        }
    }

    private func write(_ block: [[UInt8]]) {
        output.withLock { output in
            guard let descriptor = output.descriptor, failure.withLock({ $0 == nil }) else { return }
            guard let length = Self.write(block, to: descriptor) else {
                let error = ExportError.unwritable(path, "write")
                return failure.withLock { $0 = error }
            }
            output.count += Int64(length)
            let writebackEnd = output.count - output.count % Self.writebackInterval
            guard writebackEnd > output.writebackCount else { return }
            start_writeback(descriptor, Int(output.writebackCount), Int(writebackEnd - output.writebackCount))
            output.writebackCount = writebackEnd
        }
    }

    /// Writes a whole block and returns its length. Returns nil and sets `errno` on failure.
    private static func write(_ block: [[UInt8]], to descriptor: CInt) -> Int? {
        let length = block.reduce(0) { $0 + $1.count }
        var written = 0
        var vectors: [iovec] = []
        while written < length {
            vectors.removeAll(keepingCapacity: true)
            let result = gatherWrite(block[...], skipping: written, after: &vectors, to: descriptor)
            guard result >= 0 || errno == EINTR else { return nil }
            written += max(result, 0)
        }
        return length
    }

    /// Makes one `writev` call, which costs the kernel less than a `write` for each buffer.
    ///
    /// It is recursive because an array's address is valid only inside `withUnsafeBytes`. A block has about 64 buffers
    /// at most.
    private static func gatherWrite(
        _ rest: ArraySlice<[UInt8]>, skipping offset: Int, after vectors: inout [iovec], to descriptor: CInt
    ) -> Int {
        guard let buffer = rest.first else { return writev(descriptor, vectors, CInt(vectors.count)) }
        return buffer.dropFirst(offset).withUnsafeBytes { bytes in
            vectors.append(iovec(iov_base: UnsafeMutableRawPointer(mutating: bytes.baseAddress), iov_len: bytes.count))
            return gatherWrite(
                rest.dropFirst(), skipping: max(offset - buffer.count, 0), after: &vectors, to: descriptor)
        }
    }
}
