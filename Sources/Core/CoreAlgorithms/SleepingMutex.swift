internal import Dispatch

/// A mutex for long critical sections. On Linux, a thread that waits for a `Mutex` spins as long as its owner runs.
package final class SleepingMutex<Value>: @unchecked Sendable {
    private let turn = DispatchSemaphore(value: 1)
    private var value: Value

    package init(_ value: consuming Value) { self.value = value }

    package func withLock<Result>(_ body: (inout Value) -> Result) -> Result {
        turn.wait()
        defer { turn.signal() }
        return body(&value)
    }
}
