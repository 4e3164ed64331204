/// Loads records in batches on worker threads, and returns them in the order they were added.
final class LoadQueue {
    private typealias Outcome = Result<[PendingRecord], ExportError>

    private static let maxBatchBytes = 1 << 20
    private static let maxBatchLength = 32
    private static let maxQueuedBytes = 48 << 20
    /// Even one thread has this many batches under way, which hides the latency of remote storage.
    private static let minQueuedBatches = 8

    private let loader: RecordLoader
    private let workers: [BlockingIOExecutor]
    private var nextWorker = 0
    private var batch: [PendingRecord] = []
    private var batchBytes = 0
    private var queued: [(task: Task<Outcome, Never>, bytes: Int)] = []
    private var queuedBytes = 0
    /// The chunk of the latest utterance.
    private var shared: (ordinal: Int, recording: SharedRecording)?

    init(loader: RecordLoader, threads: Int) {
        self.loader = loader
        workers = (0..<threads).map { _ in BlockingIOExecutor() }
    }

    deinit { for entry in queued { entry.task.cancel() } }

    var isEmpty: Bool { queued.isEmpty && batch.isEmpty }

    /// Whether the caller must take a batch before it adds more records.
    var isFull: Bool {
        queuedBytes >= Self.maxQueuedBytes || queued.count >= max(Self.minQueuedBatches, 2 * workers.count)
    }

    func add(_ item: PendingRecord) {
        var item = item
        let example = item.record.example
        if example.utterance != nil {
            if shared?.ordinal != example.ordinal {
                shared = (example.ordinal, SharedRecording())
                batchBytes += Int(item.slot.mediaSize)
            }
            item.wholeChunk = shared?.recording
        }
        batch.append(item)
        batchBytes += loader.cost(of: item)
        if batchBytes >= Self.maxBatchBytes || batch.count >= Self.maxBatchLength { startBatch() }
    }

    /// Waits for the oldest batch.
    func next() async throws(ExportError) -> [PendingRecord] {
        if queued.isEmpty { startBatch() }
        let (task, bytes) = queued.removeFirst()
        queuedBytes -= bytes
        let outcome = await withTaskCancellationHandler(operation: { await task.value }, onCancel: { task.cancel() })
        try ExportError.checkCancellation()
        return try outcome.get()
    }

    private func startBatch() {
        let task = Task(executorPreference: workers[nextWorker]) { [loader, batch] () async -> Outcome in
            var loaded = batch
            do throws(ExportError) {
                for index in loaded.indices { try await loader.load(&loaded[index]) }
                return .success(loaded)
            } catch {
                return .failure(error)
            }
        }
        nextWorker = (nextWorker + 1) % workers.count
        queued.append((task, batchBytes))
        queuedBytes += batchBytes
        batch = []
        batchBytes = 0
    }
}
