internal import QuorumCore
internal import Synchronization

/// A token that stops a running `Chunker` from another thread. Partial output is removed.
public final class Cancellation: Sendable {
    private let flag = Atomic(false)

    public init() {}

    public func cancel() { flag.store(true, ordering: .relaxed) }

    public var isCancelled: Bool { flag.load(ordering: .relaxed) }

    func check(_ path: String) throws(ChunkingError) {
        if isCancelled { throw Self.error(path) }
    }

    static func error(_ path: String) -> ChunkingError {
        ChunkingError(.cancelled, path: path, "cutting was stopped", remedy: "nothing was written; run it again")
    }
}
