package import QuorumCore
package import ServiceRecords

/// The number of sources that are changed per transaction.
private let batchSize = 512

extension SourceStore {
    /// Sets the language of the sources that meet all conditions. Frozen versions keep the one that they have.
    ///
    /// - Parameters:
    ///   - ids: nil for all sources, except transcripts and archives, which have no tasks.
    ///   - text: Part of the file name or the group.
    /// - Returns: The number of sources that had another language or none.
    /// - Throws: `.invalid` for an unknown ID, or `.conflict` while a version is being frozen.
    package func setLanguage(
        _ language: String, of ids: Set<SourceID>?, matching text: String, onlyIfMissing: Bool, in project: ProjectID,
        by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> Int {
        let chosen: [SourceID] = try await read { (db) throws(StoreError) in
            let all = "SELECT s.id FROM source s WHERE s.project = $1"
            let known: [SourceID] = try db.fetchAll(all, project)
            if let id = ids?.subtracting(known).min() {
                throw StoreError(.invalid, "The project has no source \(id).", field: "sources")
            }
            let matching: [SourceID] = try db.fetchAll(
                "\(all) AND \(Source.matches("$2")) \(ids == nil ? "AND s.import_as IS NULL" : "") ORDER BY s.id",
                project, text.containmentPattern)
            return matching.filter { ids?.contains($0) ?? true }
        }
        var count = 0
        for batch in chosen.batches(of: batchSize) {
            count += try await write { (db) throws(StoreError) in
                let changed = try db.setLanguage(language, of: batch, onlyIfMissing: onlyIfMissing, in: project, at: at)
                guard !changed.isEmpty else { return 0 }
                try db.reallocateTasks(of: changed, nowIn: language, in: project, at: at)
                let detail = "sources " + changed.map(\.description).joined(separator: " ")
                db.audit("source.language_set", "project \(project)", detail: detail, by: manager, at: at)
                return changed.count
            }
        }
        return count
    }
}

extension SourceStore.Transaction {
    /// - Returns: The sources that changed.
    fileprivate func setLanguage(
        _ language: String, of sources: [SourceID], onlyIfMissing: Bool, in project: ProjectID, at: Timestamp
    ) throws(StoreError) -> [SourceID] {
        try lockProject(project)
        // The digest of such a version may have either language.
        guard try !isFreezing(project, at: at) else {
            throw StoreError(.conflict, "A version is being frozen; set the language again when it is done.")
        }
        let changed = try query(sources) { "SELECT id, language FROM source WHERE id IN \($0) ORDER BY id" }
            .decodeAll(SourceID.self, String?.self)
            .filter { onlyIfMissing ? $0.1 == nil : $0.1 != language }.map(\.0)
        let latest: VersionID? = try fetchFirst(
            "SELECT id FROM version WHERE project = $1 AND unfinished = 0 ORDER BY id DESC LIMIT 1", project)
        if let latest {
            _ = try query(changed, after: [latest]) {
                """
                INSERT INTO former_language (source, last_version, language)
                SELECT id, CAST($1 AS BIGINT), language FROM source WHERE id IN \($0) ON CONFLICT DO NOTHING
                """
            }
        }
        try outdatePredictions(of: changed, changingTo: language, in: project, at: at)
        _ = try query(changed, after: [language]) { "UPDATE source SET language = $1 WHERE id IN \($0)" }
        return changed
    }
}
