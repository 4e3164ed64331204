internal import Dispatch
internal import QuorumCore
internal import Synchronization

extension Store {
    /// Runs a write transaction from inside a read and blocks until it finishes. The read's snapshot does not see the
    /// write.
    ///
    /// The read holds one connection while the write needs another, so only a few such reads may run at once.
    func writeFromRead<Value: Sendable>(
        _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        let outcome = Mutex<Result<Value, StoreError>?>(nil)
        let isDone = DispatchSemaphore(value: 0)
        Task {
            let result: Result<Value, StoreError>
            do throws(StoreError) {
                result = .success(try await writeUnmarked(body))
            } catch {
                result = .failure(error)
            }
            outcome.withLock { $0 = result }
            isDone.signal()
        }
        isDone.wait()
        guard let result = outcome.withLock({ $0 }) else {
            throw StoreError(.corrupt, "A write ended without a result.")
        }
        return try result.get()
    }
}
