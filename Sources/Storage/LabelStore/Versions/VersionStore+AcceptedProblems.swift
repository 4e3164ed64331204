package import QuorumCore
package import ServiceRecords

extension VersionStore {
    /// Returns the decisions that are in force, oldest first.
    package func acceptedProblems(of version: VersionID) async throws(StoreError) -> [AcceptedProblem] {
        try await read { (db) throws(StoreError) in try db.acceptedProblems(of: version) }
    }

    /// The audit log names the decision but omits its reason, which may have to be erased.
    package func acceptProblem(
        _ decision: AcceptedProblem.Decision, of version: DatasetVersion, by manager: User, at: Timestamp
    ) async throws(StoreError) -> AcceptedProblem {
        try await write { (db) throws(StoreError) in
            try db.requireReportAtRest(of: version)
            guard try db.acceptedProblems(of: version.id).allSatisfy({ $0.decision.entries != decision.entries }) else {
                throw StoreError(.conflict, "This problem is accepted already; check the version again.")
            }
            let id: AcceptedProblem.ID = try db.fetchOne(
                """
                INSERT INTO accepted_problem (version, problem, summary, entries, reason, created_by, created_at)
                VALUES (\(placeholders(7))) RETURNING id
                """, version.id, decision.problem, decision.summary, decision.entries.joined(separator: "\n"),
                decision.reason, manager.id, at)
            db.audit(
                "problem.accepted", "version \(version.id)", detail: "decision \(id): \(decision.problem)",
                by: manager.id, at: at)
            return AcceptedProblem(id: id, decision: decision, author: manager.name, createdAt: at)
        }
    }

    /// The row stays, so that an erasure still finds the exports that quote its reason.
    package func reopenProblem(
        _ id: AcceptedProblem.ID, of version: DatasetVersion, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            try db.requireReportAtRest(of: version)
            let changed = try db.run(
                "UPDATE accepted_problem SET withdrawn_at = $1 WHERE id = $2 AND version = $3 AND withdrawn_at IS NULL",
                at, id, version.id)
            guard changed == 1 else { throw StoreError(.notFound, "There is no such accepted problem.") }
            db.audit("problem.reopened", "version \(version.id)", detail: "decision \(id)", by: manager, at: at)
        }
    }
}

extension VersionStore.Transaction {
    fileprivate func acceptedProblems(of version: VersionID) throws(StoreError) -> [AcceptedProblem] {
        try all(
            """
            SELECT p.entries, p.problem, p.summary, p.reason, p.id, a.name, p.created_at
            FROM accepted_problem p JOIN account a ON a.id = p.created_by
            WHERE p.version = $1 AND p.withdrawn_at IS NULL ORDER BY p.id
            """, version
        ).decodeAll { (row: inout Row) throws(StoreError) -> AcceptedProblem in
            let entries: String = try row.next()
            let decision = try AcceptedProblem.Decision(
                problem: row.next(), summary: row.next(), entries: entries.split(separator: "\n").map { String($0) },
                reason: row.next())
            return try AcceptedProblem(id: row.next(), decision: decision, author: row.next(), createdAt: row.next())
        }
    }

    /// A report that is being written would miss the change.
    fileprivate func requireReportAtRest(of version: DatasetVersion) throws(StoreError) {
        try lockProject(version.project)
        try requireActive(version.project)
        let isBusy = try exists(
            "SELECT 1 FROM job WHERE state IN ('queued', 'running') AND project = $1 AND kind = $2 AND version = $3",
            version.project, JobKind.measure.rawValue, version.id)
        guard !isBusy else { throw StoreError(.conflict, "The data is being checked; wait for its report.") }
    }
}
