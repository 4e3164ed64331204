import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Caches each project's statistics until its answers or labels change.
actor QualityCache<Quality: Sendable> {
    private struct Entry {
        let fingerprint: LabelingFingerprint
        let revision: Int
        let quality: Quality
        /// Until this time, the entry is served even if the project has changed.
        let freshUntil: ContinuousClock.Instant
    }

    /// A large project's result is reused for this many times as long as it took to compute.
    private let cooldownFactor = 10
    /// Results up to this size are always recomputed after a change.
    private let maxSizeWithoutCooldown = 10_000
    private let size: @Sendable (Quality) -> Int

    private var cache: [ProjectID: Entry] = [:]
    private var inFlight: [ProjectID: Task<Quality, any Error>] = [:]

    /// - Parameter size: The number of answers or tasks that a result covers.
    init(size: @escaping @Sendable (Quality) -> Int) {
        self.size = size
    }

    /// - Parameters:
    ///   - revision: Counts the changes that must show at once, even during the cooldown.
    ///   - measure: Called once for all concurrent requests for the project.
    func quality(
        of project: ProjectID, at fingerprint: LabelingFingerprint, revision: Int = 0,
        measure: @escaping @Sendable () async throws -> Quality
    ) async throws -> Quality {
        let start = ContinuousClock.now
        if let entry = cache[project], entry.revision == revision,
            entry.fingerprint == fingerprint || start < entry.freshUntil
        {
            return entry.quality
        }
        if let task = inFlight[project] { return try await task.value }
        let task = Task(executorPreference: WorkThreads.shared) { try await measure() }
        inFlight[project] = task
        defer { inFlight[project] = nil }
        let quality = try await task.value
        let end = ContinuousClock.now
        let cooldown = size(quality) > maxSizeWithoutCooldown ? (end - start) * cooldownFactor : .zero
        cache[project] = Entry(
            fingerprint: fingerprint, revision: revision, quality: quality, freshUntil: end + cooldown)
        return quality
    }
}
