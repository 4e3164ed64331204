import Dispatch
import Synchronization

/// Runs a `RecordingAnalyser` concurrently with the decoder. A bounded queue applies backpressure to limit memory use.
final class AnalysisThread: Sendable {
    private static let maxPendingBlocks = 8

    private let analyser: Mutex<RecordingAnalyser>
    private let queue = DispatchQueue(label: "quorum.analysis")
    private let freeSlots = DispatchSemaphore(value: maxPendingBlocks)
    private let failure = Mutex<ChunkingError?>(nil)

    init(_ analyser: sending RecordingAnalyser) {
        self.analyser = Mutex(analyser)
    }

    /// Enqueues a block, waiting if the queue is full.
    ///
    /// - Throws: The error of an earlier block.
    func process(_ samples: [UInt8], _ layout: SampleLayout, rate: Int, jumps: [Timeline.Jump]) throws(ChunkingError) {
        try check()
        freeSlots.wait()
        queue.async { [self] in
            defer { freeSlots.signal() }
            guard failure.withLock({ $0 == nil }) else { return }
            do throws(ChunkingError) {
                try analyser.withLock { (analyser) throws(ChunkingError) in
                    try analyser.process(samples, layout, rate: rate, jumps: jumps)
                }
            } catch {
                failure.withLock { $0 = error }
            }
        }
    }

    /// Drains the queue and returns the finished plan.
    func finish() throws(ChunkingError) -> RecordingPlan? {
        wait()
        try check()
        return try analyser.withLock { (analyser) throws(ChunkingError) in try analyser.finish() }
    }

    /// Waits until the queue is idle.
    func wait() { queue.sync {} }

    private func check() throws(ChunkingError) {
        if let error = failure.withLock({ $0 }) { throw error }
    }
}
