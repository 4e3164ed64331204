package import QuorumCore
package import ServiceRecords

extension VersionStore {
    /// When a reviewer last gave each task the label that it already had, before a version was frozen.
    ///
    /// That changes no label, so only the action on the tasks records it.
    package func confirmations(before version: VersionID) async throws(StoreError) -> [TaskID: Timestamp] {
        try await read { (db) throws(StoreError) in
            let rows = try db.query(
                """
                SELECT i.task, MAX(a.created_at) FROM version v
                JOIN task_action a ON a.project = v.project AND a.state = 'applied' AND a.created_at <= v.created_at
                JOIN task_action_item i ON i.task_action = a.id AND i.outcome = 'same_label'
                WHERE v.id = $1 GROUP BY i.task
                """, [version])
            var times: [TaskID: Timestamp] = [:]
            for row in rows {
                let (task, time) = try row.decode(TaskID.self, Timestamp.self)
                times[task] = time
            }
            return times
        }
    }
}
