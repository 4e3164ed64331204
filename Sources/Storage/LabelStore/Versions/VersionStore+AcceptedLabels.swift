import QuorumCore
package import ServiceRecords

/// The labels that a version has from one acceptance.
package struct AcceptedLabels: Sendable {
    package let model: String
    package let threshold: Double
    package let count: Int
    /// nil if they were accepted at an explicit threshold, or their bound was lost before the version was frozen.
    package let terms: Offer.Terms?
}

extension VersionStore {
    /// Returns the acceptances behind a version's labels, oldest first.
    package func acceptedLabels(in version: DatasetVersion) async throws(StoreError) -> [AcceptedLabels] {
        try await read { (db) throws(StoreError) in
            // A prediction may have been accepted, undone and accepted again.
            try db.all(
                """
                SELECT x.model, x.threshold, n.labels, \(Offer.Terms.columns) FROM (
                    SELECT acceptance, COUNT(*) AS labels FROM (
                        SELECT MAX(c.acceptance) AS acceptance
                        FROM version_prediction v CROSS JOIN acceptance_task c CROSS JOIN acceptance y
                        WHERE v.version = $1 AND c.prediction = v.prediction AND c.outcome <> 'checked'
                            AND y.id = c.acceptance AND y.created_at <= $2
                            AND NOT EXISTS (SELECT 1 FROM version_example e
                                WHERE e.version = $1 AND e.task = c.task AND e.is_verdict = 1 \(Dialect.perRow))
                        GROUP BY v.prediction) latest
                    GROUP BY acceptance) n
                JOIN acceptance x ON x.id = n.acceptance LEFT JOIN offer f ON f.id = x.offer
                    AND f.id NOT IN (SELECT b.offer FROM version_lost_bound b WHERE b.version = $1)
                ORDER BY x.id
                """, version.id, version.createdAt
            ).decodeAll { (row) throws(StoreError) in
                try AcceptedLabels(model: row.next(), threshold: row.next(), count: row.next(), terms: row.next())
            }
        }
    }
}

extension VersionStore {
    /// Whether the ratios ask for validation or test, but every group has a model's label and is in train.
    package func lacksEvaluationForAcceptedLabels(_ version: DatasetVersion) async throws(StoreError) -> Bool {
        guard version.ratios.validation + version.ratios.test > 0 else { return false }
        return try await read { (db) throws(StoreError) in
            try !db.exists(
                """
                SELECT 1 FROM version_group g WHERE g.version = $1 AND (g.split <> 'train' OR NOT EXISTS (
                    SELECT 1 FROM version_example e
                    WHERE e.version = $1 AND e.group_name = g.group_name AND e.method = '\(ConsensusLabel.predicted)'))
                LIMIT 1
                """, version.id)
        }
    }
}
