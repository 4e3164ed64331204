package import QuorumCore
package import ServiceRecords

/// A text's place in its source, as the ID of an exported example gives it.
package struct TextOrigin: Sendable, Hashable {
    /// The first digits of the source's SHA-256.
    package let digestPrefix: String
    package let ordinal: Int

    package init(digestPrefix: String, ordinal: Int) {
        self.digestPrefix = digestPrefix
        self.ordinal = ordinal
    }
}

/// The task that a project already has for an exported example.
package struct ExportedTask: Sendable {
    package let id: TaskID
    package let text: String
    /// Nil unless it is settled.
    package let label: String?
}

extension SourceStore {
    /// Finds the tasks of texts by their origin, in the project that exported them or one with the same sources.
    package func tasks(
        from origins: [TextOrigin], in project: ProjectID
    ) async throws(StoreError) -> [TextOrigin: ExportedTask] {
        try await read { (db) throws(StoreError) in
            var tasks: [TextOrigin: ExportedTask] = [:]
            for (prefix, origins) in Dictionary(grouping: origins, by: \.digestPrefix) {
                let sources: [SourceID] = try db.fetchAll(
                    "SELECT id FROM source WHERE project = $1 AND sha256 BETWEEN $2 AND $3", project, prefix,
                    prefix + String(repeating: "f", count: 64))
                for source in sources {
                    let rows = try db.query(origins.map(\.ordinal), after: [source]) {
                        """
                        SELECT c.ordinal, t.id, c.text, d.label FROM chunk c JOIN task t ON t.chunk = c.id
                        LEFT JOIN consensus d ON d.task = t.id
                        WHERE c.source = $1 AND c.ordinal IN \($0) AND c.text IS NOT NULL
                        """
                    }
                    for row in rows {
                        let (ordinal, id, text, label) = try row.decode(
                            Int.self, TaskID.self, String.self, String?.self)
                        tasks[TextOrigin(digestPrefix: prefix, ordinal: ordinal)] = ExportedTask(
                            id: id, text: text, label: label)
                    }
                }
            }
            return tasks
        }
    }
}
