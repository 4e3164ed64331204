import QuorumCore
package import ServiceRecords

/// A page of the sources that match a search, and totals over all of the project's sources.
package struct SourcePage: Sendable {
    /// Newest first.
    package let sources: [Source]
    package let hasMore: Bool
    package let counts: [SourceState: Int]
    package let bytes: Int64
    /// The length of all recordings, in seconds.
    package let duration: Double
    package let recordingsWithoutLanguage: Int
}

extension Source {
    /// SQL condition: the file name or the group of `source s` matches a `containmentPattern`.
    static func matches(_ pattern: String) -> String {
        let isLike = "LIKE LOWER(\(pattern)) ESCAPE '\\'"
        return "(LOWER(s.filename) \(isLike) OR LOWER(s.group_name) \(isLike))"
    }
}

extension SourceStore {
    /// - Parameter text: Part of the file name or the group.
    /// - Complexity: O(*n*) for *n* sources in the project, however many tasks they have.
    package func searchSources(
        in project: ProjectID, matching text: String, state: SourceState?, before: Int64, limit: Int
    ) async throws(StoreError) -> SourcePage {
        try await read { (db) throws(StoreError) in
            let sources: [Source] = try db.fetchAll(
                """
                SELECT \(Source.columns) FROM source s
                WHERE s.project = $1 AND s.id < $2 AND s.state = COALESCE($3, s.state) AND \(Source.matches("$4"))
                ORDER BY s.id DESC LIMIT $5
                """, project, before, state?.rawValue, text.containmentPattern, limit + 1)
            let counts: [SourceState: Int] = try db.fetchDictionary(
                "SELECT state, COUNT(*) FROM source WHERE project = $1 GROUP BY state", project)
            let (bytes, duration, withoutLanguage) = try db.one(
                """
                SELECT CAST(SUM(bytes) AS BIGINT), SUM(duration),
                    COUNT(CASE WHEN kind = 'audio' AND language IS NULL AND import_as IS NULL THEN 1 END)
                FROM source WHERE project = $1
                """, project
            ).decode(Int64?.self, Double?.self, Int.self)
            return SourcePage(
                sources: Array(sources.prefix(limit)), hasMore: sources.count > limit, counts: counts,
                bytes: bytes ?? 0, duration: duration ?? 0, recordingsWithoutLanguage: withoutLanguage)
        }
    }
}
