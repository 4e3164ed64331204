import LabelServices
import LabelStore
import QuorumCore

/// Removes partial versions whose process exited while freezing them.
struct UnfinishedVersionSweep: MaintenanceTask {
    /// Much longer than freezing the largest project takes.
    private static let minAge: Duration = .seconds(3600)

    let name = "remove unfinished versions"
    let store: LabelStore

    func run() async throws {
        try await store.versions.removeUnfinishedVersions(before: Timestamp.now.advanced(by: .zero - Self.minAge))
    }
}
