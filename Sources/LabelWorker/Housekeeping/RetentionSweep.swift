import LabelServices
import LabelStore
import QuorumCore

/// Erases data that has outlived its project's retention rules.
struct RetentionSweep: MaintenanceTask {
    let name = "apply retention rules"
    let store: LabelStore
    var now: @Sendable () -> Timestamp = { .now }

    func run() async throws { _ = try await store.erasure.applyRetention(at: now()) }
}
