internal import Crypto
internal import Dispatch
internal import DurableFiles
internal import QuorumCore
internal import Synchronization

/// Writes blocks to a file on one thread and hashes them on another, so that their producer can go on encoding.
///
/// A block is a list of buffers, which are never copied.
final class BackgroundWriter: Sendable {
    private static let maxQueuedBlocks = 4
    /// The disk starts on the file at this interval, which leaves little for the final sync.
    private static let writebackInterval = 16 << 20

    private let file: OutputFile
    private let writeQueue = DispatchQueue(label: "quorum.export.write")
    private let hashQueue = DispatchQueue(label: "quorum.export.hash")
    private let freeSlots = DispatchSemaphore(value: maxQueuedBlocks)
    private let writtenCount = Atomic(0)
    private let hash = Mutex(SHA256())
    /// The first error, after which nothing more is written.
    private let failure = Mutex<ExportError?>(nil)

    /// - Throws: `ExportError` if the file already exists or cannot be created.
    init(creating path: String) throws(ExportError) {
        file = try writing { () throws(FileError) in try OutputFile(creating: path) }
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
        try writing { () throws(FileError) in try file.close() }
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
        guard failure.withLock({ $0 == nil }) else { return }
        do {
            try file.write(gathering: block)
        } catch {
            return failure.withLock { $0 = ExportError(error) }
        }
        let (before, after) = writtenCount.add(block.reduce(0) { $0 + $1.count }, ordering: .relaxed)
        let range = before - before % Self.writebackInterval..<after - after % Self.writebackInterval
        if !range.isEmpty { file.startWriteback(of: range) }
    }
}
