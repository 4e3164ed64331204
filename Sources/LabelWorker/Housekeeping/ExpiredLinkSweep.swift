import LabelServices
import LabelStore
import QuorumCore

/// Removes expired invitations, which may name a person, and expired reset links.
struct ExpiredLinkSweep: MaintenanceTask {
    let name = "remove expired links"
    let store: LabelStore

    func run() async throws { try await store.accounts.removeExpiredLinks(at: .now) }
}
