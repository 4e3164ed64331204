import LabelServices
import LabelStore
import QuorumCore

/// Erases deleted projects once they can no longer be restored.
struct ProjectPurge: MaintenanceTask {
    let name = "purge deleted projects"
    let store: LabelStore

    func run() async throws { _ = try await store.erasure.purgeDeletedProjects(at: .now) }
}
