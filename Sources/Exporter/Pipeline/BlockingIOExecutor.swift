internal import Dispatch
internal import Foundation
internal import Synchronization

/// Runs tasks on a thread of its own, so that blocking file I/O stays off the cooperative thread pool.
///
/// A dispatch queue would move between threads. Each thread has its own `malloc` arena, and each arena would then grow to
/// hold all of the task's buffers.
package final class BlockingIOExecutor: TaskExecutor {
    private final class Mailbox: Sendable {
        private let items = Mutex<[@Sendable () -> Void]>([])
        private let available = DispatchSemaphore(value: 0)

        func add(_ item: @escaping @Sendable () -> Void) {
            items.withLock { $0.append(item) }
            available.signal()
        }

        func close() { available.signal() }

        /// Waits for an item. Returns nil once the mailbox is closed and empty.
        func next() -> (@Sendable () -> Void)? {
            available.wait()
            return items.withLock { $0.isEmpty ? nil : $0.removeFirst() }
        }
    }

    private let mailbox = Mailbox()

    package init() {
        Thread.detachNewThread { [mailbox] in
            while let item = mailbox.next() { item() }
        }
    }

    deinit { mailbox.close() }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        mailbox.add { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
