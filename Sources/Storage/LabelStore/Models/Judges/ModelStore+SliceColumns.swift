import QuorumCore
package import ServiceRecords

extension ModelStore {
    private static let maxSlices = 30
    private static let maxSliceLength = 100
    /// About this many tasks show which values a column has.
    private static let inspectedTasks = 1_000

    /// Returns the imported columns that have a few short values, each of which several tasks share.
    ///
    /// - Complexity: Reads the IDs of all tasks, and the columns of a bounded number that are spread over the project.
    package func sliceColumns(of project: ProjectID) async throws(StoreError) -> [String] {
        try await read { (db) throws(StoreError) in
            let tasks: Int = try db.fetchOne("SELECT COUNT(*) FROM task WHERE project = $1 AND chunk <> 0", project)
            let value = db.dialect.isSQLite ? "CAST(m.value AS TEXT)" : "(m.value #>> '{}')"
            let type = db.dialect.isSQLite ? "m.type" : "json_typeof(m.value)"
            // A hash of the ID picks the tasks, because every nth row of a table can have the same value.
            let names: [String] = try db.fetchAll(
                """
                SELECT m.key
                FROM (SELECT chunk FROM task WHERE project = $1 AND chunk <> 0
                        AND id % 1000003 * 618034 % 1000003 < $2) t
                CROSS JOIN chunk c CROSS JOIN \(db.dialect.metadataMembers) m WHERE c.id = t.chunk GROUP BY m.key
                HAVING COUNT(DISTINCT SUBSTR(\(value), 1, \(Self.maxSliceLength))) BETWEEN 2 AND \(Self.maxSlices)
                    AND 2 * COUNT(DISTINCT SUBSTR(\(value), 1, \(Self.maxSliceLength))) <= COUNT(*)
                    AND MAX(LENGTH(\(value))) <= \(Self.maxSliceLength)
                    AND COUNT(CASE WHEN \(type) IN ('array', 'object') THEN 1 END) = 0
                """, project, 1_000_003 * Self.inspectedTasks / max(tasks, 1))
            return names.sorted()
        }
    }
}
