package import QuorumCore
package import ServiceRecords

extension ProjectStore {
    package func transcriptionAids(of project: ProjectID) async throws(StoreError) -> TranscriptionAids {
        try await read { (db) throws(StoreError) in try db.transcriptionAids(of: project) }
    }

    /// - Throws: `.stale` if the current aids differ from `before`.
    package func changeTranscriptionAids(
        from before: TranscriptionAids, to after: TranscriptionAids, of project: ProjectID, by user: UserID,
        at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            try db.run("INSERT INTO transcription_aid (project) VALUES ($1) ON CONFLICT (project) DO NOTHING", project)
            guard try db.transcriptionAids(of: project, locking: true) == before else {
                throw StoreError(.stale, "Someone else changed the tags or the glossary in the meantime; reload.")
            }
            guard after != before else { return }
            try db.run(
                """
                UPDATE transcription_aid SET tags = $2, speaker_tags = $3, glossary = $4, suggests_settled_words = $5
                WHERE project = $1
                """,
                project, after.tags.joined(separator: "\n"), after.speakerTags.joined(separator: "\n"),
                after.glossary.joined(separator: "\n"), after.suggestsSettledWords)
            db.audit("project.transcription_aids_changed", "project \(project)", by: user, at: at)
        }
    }

    /// Returns the start of the labels of a project's last settled tasks by ID. Gold tasks are left out, because people
    /// still answer them.
    ///
    /// - Complexity: O(`limit`), whatever the size of the project.
    package func lastSettledLabels(
        of project: ProjectID, limit: Int, maxLength: Int
    ) async throws(StoreError) -> [TaskID: String] {
        try await read { (db) throws(StoreError) in
            try db.fetchDictionary(
                """
                SELECT t.id, SUBSTR(d.label, 1, \(maxLength)) FROM task t JOIN consensus d ON d.task = t.id
                WHERE t.project = $1 AND t.state = 'settled' AND t.discarded = 0 AND t.gold = 0
                ORDER BY t.id DESC LIMIT $2
                """, project, limit)
        }
    }
}

extension ProjectStore.Transaction {
    fileprivate func transcriptionAids(
        of project: ProjectID, locking: Bool = false
    ) throws(StoreError) -> TranscriptionAids {
        let lock = locking ? dialect.forUpdate : ""
        let row = try first(
            "SELECT \(TranscriptionAids.columns) FROM transcription_aid WHERE project = $1 \(lock)", project)
        return try row?.decode(TranscriptionAids.self) ?? TranscriptionAids()
    }
}
