internal import FileHashing
internal import Foundation
internal import QuorumCore
internal import Synchronization

/// Computes a file's SHA-256 on a separate thread while the caller parses the file.
///
/// `parallelMap` would not work here: a multithreaded reader nested inside it gets no threads.
final class BackgroundFileHash: Sendable {
    private let isCancelled = Atomic<Bool>(false)
    private let result = Mutex<Result<String, DatasetError>?>(nil)
    private let isDone = DispatchSemaphore(value: 0)

    init(_ path: String) {
        Thread.detachNewThread { [self] in
            let digest = Result { () throws(DatasetError) in
                try Self.sha256(path) { isCancelled.load(ordering: .relaxed) }
            }
            result.withLock { $0 = digest }
            isDone.signal()
        }
    }

    /// Blocks until the digest is ready.
    func value() throws(DatasetError) -> String {
        isDone.wait()
        return try result.withLock { $0! }.get()
    }

    func cancel() { isCancelled.store(true, ordering: .relaxed) }

    /// Hashes the file on the calling thread.
    static func sha256(_ path: String, isCancelled: () -> Bool = { false }) throws(DatasetError) -> String {
        do {
            return try FileSHA256(path: path, isCancelled: isCancelled).hexadecimal
        } catch .cannotOpen {
            throw DatasetError("unreadable", path, "cannot be read; check its permissions")
        } catch {
            throw DatasetError("unreadable", path, "cannot be read to its end: \(error)")
        }
    }
}
