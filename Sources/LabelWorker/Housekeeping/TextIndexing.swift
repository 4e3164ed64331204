import LabelStore

/// Builds the text index, slowly enough to go unnoticed beside imports and label cycles.
struct TextIndexing: MaintenanceTask {
    /// It works for 4 % of the time.
    private static let restPerWork = 24

    let name = "index texts"
    let store: LabelStore

    func run() async throws {
        var work = Duration.zero
        for segment in try await store.review.textSegmentsToBuild() {
            try await Task.sleep(for: work * Self.restPerWork)
            let start = ContinuousClock.now
            try await store.review.build(segment)
            work = ContinuousClock.now - start
        }
    }
}
