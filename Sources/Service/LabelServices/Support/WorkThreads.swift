import NIOPosix
import QuorumCore

/// Runs tasks whose computing grows with their input, such as decoding, voting and encoding.
///
/// The cooperative pool has one thread per core and never preempts, so a few such tasks would hold up all others. These
/// threads outnumber the cores, and the kernel shares the cores among them.
package final class WorkThreads: TaskExecutor {
    package static let shared = WorkThreads()

    private let pool = NIOThreadPool(numberOfThreads: max(16, 2 * Processors.count))

    private init() { pool.start() }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        pool.submit { _ in job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
