package import QuorumCore

extension AuditStore {
    /// Logs a decision about something that is kept outside the database. The detail must not be personal.
    package func record(
        _ action: String, _ subject: String, detail: String, by actor: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in db.audit(action, subject, detail: detail, by: actor, at: at) }
    }
}
