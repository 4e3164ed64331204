internal import LabelStore
internal import QuorumCore

/// Records the share of a training's tasks whose features are ready. Computing those takes most of its time.
actor TrainingProgress {
    private let claim: TrainingClaim
    private let store: ModelStore
    private var unread: Set<TaskID>
    private let total: Int
    private var recordedPercent = 0

    init(of claim: TrainingClaim, reading tasks: Set<TaskID>, in store: ModelStore) {
        (self.claim, self.store) = (claim, store)
        unread = tasks
        total = max(tasks.count, 1)
    }

    /// A task counts once, however often it is read.
    func finish(_ tasks: [TaskID]) async throws {
        unread.subtract(tasks)
        let percent = 100 * (total - unread.count) / total
        guard percent > recordedPercent else { return }
        recordedPercent = percent
        try await store.recordProgress(Double(percent) / 100, of: claim)
    }
}
