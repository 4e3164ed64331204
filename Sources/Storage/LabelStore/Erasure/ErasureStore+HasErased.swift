package import QuorumCore
package import ServiceRecords

extension ErasureStore {
    /// Whether a user has been erased, or a project has been purged or has lost data to an erasure.
    package func hasErased(_ user: UserID, orDataIn project: ProjectID?) async throws(StoreError) -> Bool {
        try await read { (db) throws(StoreError) in
            guard try db.exists("SELECT 1 FROM account WHERE id = $1 AND erased_at IS NULL", user) else { return true }
            guard let project else { return false }
            return try !db.exists(
                """
                SELECT 1 FROM project p WHERE p.id = $1 AND p.purge_stage IS NULL
                AND NOT EXISTS (SELECT 1 FROM erasure e WHERE e.project = p.id AND e.kind <> 'retention')
                """, project)
        }
    }
}
