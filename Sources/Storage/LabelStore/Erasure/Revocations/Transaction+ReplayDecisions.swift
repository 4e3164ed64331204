internal import QuorumCore
internal import ServiceRecords

extension ErasureStore.Transaction {
    /// Repeats a step on a database that was restored from a backup.
    ///
    /// - Returns: Whether the database has the webhook.
    func replayWebhookStep(_ revocation: Revocation, at: Timestamp) throws(StoreError) -> Bool {
        guard let step = revocation.details.first.flatMap(WebhookStep.init) else { return false }
        let (id, createdAt) = (revocation.id, revocation.createdAt)
        if step == .deleted {
            return try run("DELETE FROM webhook WHERE id = $1 AND created_at = $2", id, createdAt) > 0
        }
        let pausedAt: Timestamp? = step == .paused ? at : nil
        return try run("UPDATE webhook SET paused_at = $3 WHERE id = $1 AND created_at = $2", id, createdAt, pausedAt)
            > 0
    }

    /// Repeats a pause or its end on a database that was restored from a backup.
    ///
    /// - Returns: Whether anything changed.
    func replayPause(_ revocation: Revocation, at: Timestamp) throws(StoreError) -> Bool {
        let (annotator, details) = (UserID(revocation.id), revocation.details)
        guard details.count == 3,
            let project: ProjectID = try first(
                """
                SELECT p.id FROM project p, account a WHERE p.id = $1 AND p.created_at = $2 AND p.purge_stage IS NULL
                    AND a.id = $3 AND a.created_at = $4
                """, Int64(details[0]), Int64(details[1]), annotator, revocation.createdAt)?.decode(ProjectID.self),
            try isPaused(annotator, in: project) == (revocation.kind == .resumption)
        else { return false }
        if let reason = Pause.Reason(rawValue: details[2]) {
            try beginPause(of: annotator, in: project, for: reason, at: at)
        } else {
            // The manager's account may be newer than the backup.
            let manager: UserID? = try fetchFirst("SELECT id FROM account WHERE id = $1", Int64(details[2]))
            try liftPause(of: annotator, in: project, by: manager ?? annotator, at: at)
        }
        return true
    }
}
