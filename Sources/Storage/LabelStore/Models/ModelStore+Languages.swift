import QuorumCore
package import ServiceRecords

/// A recording in which a model heard another language than the stated one.
package struct LanguageMismatch: Sendable {
    package let source: SourceID
    package let filename: String
    package let stated: String
    package let detected: String
}

extension ModelStore {
    package func record(detectedLanguage language: String, of source: SourceID) async throws(StoreError) {
        try await writeStatement(
            "UPDATE source SET detected_language = $2 WHERE id = $1 AND detected_language IS NULL", source, language)
    }

    /// The number of recordings without a stated language, by the language that was detected in them.
    package func detectedLanguages(in project: ProjectID) async throws(StoreError) -> [String: Int] {
        try await read { (db) throws(StoreError) in
            try db.fetchDictionary(
                """
                SELECT detected_language, COUNT(*) FROM source
                WHERE project = $1 AND language IS NULL AND detected_language IS NOT NULL GROUP BY detected_language
                """, project)
        }
    }

    /// - Parameter differ: Compares a detected language with a stated one, which may be spelled in another way.
    package func languageMismatches(
        in project: ProjectID, limit: Int, where differ: @escaping @Sendable (String, String) -> Bool
    ) async throws(StoreError) -> [LanguageMismatch] {
        try await read { (db) throws(StoreError) in
            let candidates = "FROM source WHERE project = $1 AND detected_language <> language"
            let pairs = try db.all("SELECT DISTINCT language, detected_language \(candidates)", project)
                .decodeAll(String.self, String.self)
            var mismatches: [LanguageMismatch] = []
            for (stated, detected) in pairs where differ(detected, stated) {
                mismatches += try db.all(
                    "SELECT id, filename \(candidates) AND language = $2 AND detected_language = $3 ORDER BY id LIMIT $4",
                    project, stated, detected, limit
                ).decodeAll { (row) throws(StoreError) in
                    try LanguageMismatch(source: row.next(), filename: row.next(), stated: stated, detected: detected)
                }
            }
            return Array(mismatches.sorted { $0.source < $1.source }.prefix(limit))
        }
    }
}

extension PredictionWriting {
    /// Lets the built-in Whisper transcribe recordings again whose language is about to change. Its suggestions in the
    /// wrong language are translations or nonsense.
    func outdatePredictions(
        of sources: [SourceID], changingTo language: String, in project: ProjectID, at: Timestamp
    ) throws(StoreError) {
        guard try exists("SELECT 1 FROM model WHERE project = $1 AND url = ''", project) else { return }
        let outdated = try query(sources, after: [language]) {
            """
            UPDATE source SET last_outdated_prediction = (SELECT COALESCE(MAX(id), 0) FROM prediction)
            WHERE id IN \($0) AND COALESCE(language, detected_language, '') <> $1 RETURNING id
            """
        }.decodeAll(SourceID.self)
        for source in outdated {
            let forgotten = try run(
                """
                DELETE FROM model_task WHERE outcome IN ('predicted', 'empty')
                    AND task IN (SELECT t.id FROM chunk c CROSS JOIN task t WHERE c.source = $1 AND t.chunk = c.id)
                    AND EXISTS (SELECT 1 FROM model_run r WHERE r.id = model_task.run AND r.paid = 0)
                """, source)
            if forgotten > 0 { try queuePredictions(of: source, ordinals: 0...Int.max, in: project, at: at) }
        }
    }
}
