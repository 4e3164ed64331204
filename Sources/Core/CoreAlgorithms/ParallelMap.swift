internal import Dispatch
internal import Synchronization

/// Maps `0..<count` on up to `threads` threads and returns the results in order.
///
/// Threads claim indices one at a time, so a slow call does not hold up the remaining ones.
package func parallelMap<Result: Sendable>(_ count: Int, threads: Int, _ body: @Sendable (Int) -> Result) -> [Result] {
    guard threads > 1, count > 1 else { return (0..<count).map(body) }
    return [Result?](unsafeUninitializedCapacity: count) { buffer, initialized in
        buffer[..<count].initialize(repeating: nil)
        initialized = count
        // Each index is claimed by exactly one thread, so the writes need no lock.
        nonisolated(unsafe) let results = buffer
        let next = Atomic<Int>(0)
        DispatchQueue.concurrentPerform(iterations: min(threads, count)) { _ in
            while case let index = next.add(1, ordering: .relaxed).oldValue, index < count {
                results[index] = body(index)
            }
        }
    }.map { $0! }
}

/// Like `parallelMap`, but combines each result as soon as those before it are in, so that few are held at a time.
package func parallelReduce<Part: Sendable, Total: Sendable>(
    _ count: Int, threads: Int, into total: consuming Total, _ body: @Sendable (Int) -> Part,
    combine: @Sendable (inout Total, Part, _ index: Int) -> Void
) -> Total {
    let state = SleepingMutex((total: total, next: 0, waiting: [Int: Part]()))
    _ = parallelMap(count, threads: threads) { index in
        let part = body(index)
        state.withLock { state in
            state.waiting[index] = part
            while let part = state.waiting.removeValue(forKey: state.next) {
                combine(&state.total, part, state.next)
                state.next += 1
            }
        }
    }
    return state.withLock { $0.total }
}
