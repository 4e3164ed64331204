import LabelStore

/// Overwrites what erasures have left in the unused space of an SQLite database.
struct DatabaseScrub: MaintenanceTask {
    let name = "scrub the database"
    let store: LabelStore

    func run() async throws { try await store.erasure.scrub() }
}
