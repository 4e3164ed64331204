import Dispatch
import Synchronization

/// A task that a thread outside the cooperative pool can wait for, once.
final class AwaitedTask<Value: Sendable>: Sendable {
    private let finished = DispatchSemaphore(value: 0)
    private let result = Mutex<Result<Value, any Error>>(.failure(CancellationError()))

    init(_ work: @escaping @Sendable () async throws -> Value) {
        Task.detached { [self] in
            do {
                let value = try await work()
                result.withLock { $0 = .success(value) }
            } catch {
                result.withLock { $0 = .failure(error) }
            }
            finished.signal()
        }
    }

    func wait() throws -> Value {
        finished.wait()
        return try result.withLock { $0 }.get()
    }
}
