extension Schema {
    /// Adds what a sample remembers of deleted tasks, what an offer's bound rests on, a version's caveats, and the
    /// lease of a freeze.
    static func v82StoredDraw(_ dialect: Dialect) -> [String] {
        let integer = dialect.integer
        return [
            "ALTER TABLE random_sample ADD COLUMN deleted_drawn \(integer) NOT NULL DEFAULT 0",
            "ALTER TABLE random_sample ADD COLUMN deleted_drawn_units \(integer) NOT NULL DEFAULT 0",
            "ALTER TABLE random_sample ADD COLUMN deleted_units \(integer) NOT NULL DEFAULT 0",
            "ALTER TABLE random_sample ADD COLUMN is_draw_known \(integer) NOT NULL DEFAULT 1",
            "ALTER TABLE offer ADD COLUMN last_task \(integer) NOT NULL DEFAULT 0",
            "ALTER TABLE offer ADD COLUMN spare_errors \(integer)",
            "ALTER TABLE version ADD COLUMN omitted_model_labels \(integer) NOT NULL DEFAULT 0",
            "ALTER TABLE version ADD COLUMN divides_duplicates \(integer) NOT NULL DEFAULT 0",
            "ALTER TABLE version ADD COLUMN renewed_at \(integer)",
            "ALTER TABLE version ADD COLUMN is_abandoned \(integer) NOT NULL DEFAULT 0",
            """
            CREATE TABLE offer_prediction (
                offer \(integer) NOT NULL REFERENCES offer (id),
                prediction \(integer) NOT NULL REFERENCES prediction (id) ON DELETE CASCADE,
                PRIMARY KEY (offer, prediction)
            )
            """,
            "CREATE INDEX offer_prediction_prediction ON offer_prediction (prediction)",
            """
            CREATE TABLE version_lost_bound (
                version \(integer) NOT NULL REFERENCES version (id),
                offer \(integer) NOT NULL REFERENCES offer (id),
                PRIMARY KEY (version, offer)
            )
            """,
            """
            CREATE TABLE version_sample_gap (
                version \(integer) NOT NULL REFERENCES version (id),
                ordinal \(integer) NOT NULL,
                reason TEXT NOT NULL,
                tasks \(integer) NOT NULL,
                first_tasks TEXT NOT NULL,
                PRIMARY KEY (version, ordinal)
            )
            """,
        ] + reconstructDraws + verifyOffers + ["DROP TABLE earlier_draw", "DROP TABLE earlier_event"]
    }

    /// `task.sample` has the draw of every task that still exists, and the audit log has its time.
    private static let reconstructDraws = [
        """
        CREATE TABLE earlier_event AS SELECT sequence, at, action, subject FROM audit_event
        WHERE action IN ('sample.drawn', 'sample.removed') OR (action = 'source.chunked' AND detail LIKE 'cut again%')
        """,
        """
        CREATE TABLE earlier_draw AS SELECT r.project, COALESCE(MIN(e.at), 0) AS first_at, MAX(e.at) AS last_at
        FROM random_sample r LEFT JOIN earlier_event e ON e.subject = 'project ' || r.project AND NOT EXISTS (
            SELECT 1 FROM earlier_event l
            WHERE l.subject = e.subject AND l.action = 'sample.removed' AND l.sequence >= e.sequence)
        WHERE r.share > 0 GROUP BY r.project
        """,
        // Deleted tasks left no trace, and changing the share excluded drawn tasks that had become prefilled gold.
        """
        UPDATE random_sample SET is_draw_known = 0 WHERE project IN (
            SELECT w.project FROM earlier_draw w
            WHERE EXISTS (SELECT 1 FROM erasure e WHERE e.project = w.project AND e.kind <> 'retention' AND e.chunks > 0
                          AND e.created_at >= w.first_at)
                OR EXISTS (SELECT 1 FROM source s JOIN earlier_event e ON e.subject = 'source ' || s.id
                           WHERE s.project = w.project AND e.at >= w.first_at)
                OR EXISTS (SELECT 1 FROM task t JOIN gold g ON g.task = t.id
                           WHERE t.project = w.project AND t.sample = 2 AND t.position < 0
                               AND g.created_at BETWEEN w.first_at AND w.last_at))
        """,
        // Tasks that were unavailable before the draw, or came in a file of gold, never belonged to it.
        """
        UPDATE task SET sample = 2 WHERE id IN (
            SELECT t.id FROM earlier_draw w JOIN task t ON t.project = w.project JOIN chunk c ON c.id = t.chunk
            JOIN source s ON s.id = c.source
            WHERE c.replaced_at < w.first_at OR (c.text IS NULL AND s.media_erased_at < w.first_at)
                OR (t.gold = 1 AND EXISTS (SELECT 1 FROM gold g WHERE g.task = t.id AND g.created_at < w.first_at))
                OR (t.gold = 1 AND s.id IN (
                    SELECT u.id FROM gold g JOIN task k ON k.id = g.task JOIN chunk h ON h.id = k.chunk
                    JOIN source u ON u.id = h.source WHERE g.created_at = u.created_at))
                OR (t.discarded = 1 AND w.first_at > (SELECT MAX(o.created_at) FROM adjudication o
                    WHERE o.task = t.id AND o.action = 'discard' AND o.undone_at IS NULL))
                OR EXISTS (SELECT 1 FROM flag f WHERE f.task = t.id AND f.reason = 'private' AND f.resolved_at IS NULL
                    AND f.created_at < w.first_at))
        """,
    ]

    /// An accepted offer keeps its bound if it counted every task that was drawn by then, and the predictions that it
    /// compared still exist. Which of those were wrong is unknown, so all are listed, and that many may be wrong.
    private static let verifyOffers = [
        """
        INSERT INTO offer_prediction (offer, prediction)
        SELECT f.id, p.id FROM offer f JOIN task t ON t.project = f.project AND t.sample = 1
        JOIN prediction p ON p.id = (
            SELECT MAX(q.id) FROM prediction q WHERE q.task = t.id AND q.model = f.model AND q.id <= f.last_prediction)
        WHERE p.id >= f.first_prediction AND p.score >= f.threshold
            AND f.id IN (SELECT x.offer FROM acceptance x WHERE x.undone_at IS NULL)
        """,
        """
        UPDATE offer SET spare_errors = (SELECT SUM(l.wrong) FROM offer_label l WHERE l.offer = offer.id)
        WHERE EXISTS (SELECT 1 FROM earlier_draw w JOIN random_sample r ON r.project = w.project
                      WHERE w.project = offer.project AND w.last_at <= offer.created_at AND r.is_draw_known = 1)
            AND sample_size >= (
                SELECT COUNT(*) FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
                WHERE t.project = offer.project AND t.sample = 1 AND s.created_at <= offer.created_at)
            AND (SELECT COUNT(*) FROM offer_prediction k WHERE k.offer = offer.id)
                = (SELECT SUM(l.compared) FROM offer_label l WHERE l.offer = offer.id)
        """,
    ]
}
