import QuorumCore
package import ServiceRecords

extension ReviewStore {
    /// Makes sure that a filter can test every task that it is about, before something acts on all of its matches.
    ///
    /// A condition on a verdict skips the tasks whose verdicts are hidden. The error counts those tasks whatever their
    /// verdicts are, so it gives none away.
    ///
    /// - Throws: `.invalid` if the filter would skip a task.
    package func requireComplete(_ filter: TaskFilter, in id: ProjectID) async throws(StoreError) {
        guard let verdict = filter.verdict, filter.state != .settled else { return }
        let skipped = try await read { (db) throws(StoreError) -> Int in
            var others = filter
            others.verdict = nil
            var query = try TaskQuery(listing: others, in: db.project(id), db: db)
            // Conditions on the label match only settled tasks, so a count with them reveals nothing either.
            query.require("t.gold = 0 AND NOT (\(verdict.testsTask))")
            if filter.state == nil { query.require("t.discarded = 0") }
            let model = query.bind(verdict.model)
            query.require("\(JudgeEvidence.latest("id", by: model)) IS NOT NULL")
            return try db.queryOnce("SELECT COUNT(*) \(query.clauses)", query.arguments).decodeAll(Int.self)[0]
        }
        guard skipped > 0 else { return }
        if verdict.includesUnsettled {
            throw StoreError(
                .invalid,
                "A filter by verdict would skip the unsettled tasks of the random sample (\(skipped)); have them "
                    + "labeled first, or filter for settled tasks or for tasks outside the sample.", field: "verdict")
        }
        throw StoreError(
            .invalid,
            "A filter by verdict would skip the unsettled tasks (\(skipped)); include them with \"reveal\" (Show "
                + "answers, on the Tasks page), or filter for settled tasks.", field: "verdict")
    }
}
