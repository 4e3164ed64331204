import QuorumCore
package import ServiceRecords

/// A version has only settled tasks, on which people agreed more than on the others. It therefore keeps the votes on
/// those too, for measuring agreement. They are copies, so that the answers can still be returned to their authors.
extension VersionStore {
    /// Returns the votes on each task that was not settled when the version was frozen. Their answers are normalised.
    package func unsettledVotes(of version: VersionID) async throws(StoreError) -> [[VersionVote]] {
        let votes: [VersionVote] = try await read { (db) throws(StoreError) in
            try db.joiningRounds(
                db.fetchAll(
                    """
                    SELECT annotation, task, annotator, answer_key, answer_key, 0 FROM version_unsettled_vote
                    WHERE version = $1 ORDER BY annotation
                    """, version))
        }
        return Dictionary(grouping: votes, by: \.task).sorted { $0.key < $1.key }.map(\.value)
    }

    /// Copies them from the snapshot `db`, in batches. A task with a single answer says nothing about agreement.
    func copyUnsettledVotes(in project: ProjectID, to version: VersionID, from db: Transaction) throws(StoreError) {
        let tasks: [TaskID] = try db.fetchAll(
            """
            SELECT t.id FROM task t WHERE t.project = $1 AND t.state IN ('open', 'contested') AND t.answers > 1
                AND t.gold = 0 AND NOT \(Privacy.isPrivate)
            """, project)
        for batch in tasks.batches(of: SettledTasks.pageSize) {
            let votes = try db.query(Array(batch)) {
                "SELECT task, id, annotator, answer_key FROM annotation WHERE task IN \($0) AND pause IS NULL"
            }
            let rows = try votes.map { (row) throws(StoreError) in
                let (task, id, annotator, key) = try row.decode(TaskID.self, Int64.self, UserID.self, String.self)
                return [version.sql, task.sql, id.sql, annotator.sql, key.sql]
            }
            try writeFromRead { (db) throws(StoreError) in
                try db.insert(
                    rows, into: "version_unsettled_vote", ["version", "task", "annotation", "annotator", "answer_key"])
            }
        }
    }
}
