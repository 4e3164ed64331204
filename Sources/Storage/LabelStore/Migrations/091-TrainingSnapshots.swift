extension Schema {
    /// Sets the versions that trainings learn from apart from the project's own.
    ///
    /// A version that an earlier training froze becomes a snapshot, unless somebody has exported or tagged it. A training
    /// records its own export with the destination `training JOB`.
    static func v91TrainingSnapshots(_ dialect: Dialect) -> [String] {
        [
            "ALTER TABLE training ADD COLUMN validation_clips \(dialect.integer) NOT NULL DEFAULT 0",
            """
            ALTER TABLE version ADD COLUMN is_snapshot \(dialect.integer) NOT NULL DEFAULT 0 \
            CHECK (is_snapshot IN (0, 1))
            """,
            """
            UPDATE version SET is_snapshot = 1 WHERE id IN (SELECT j.version FROM job j WHERE j.kind = 'train')
            AND NOT EXISTS (
                SELECT 1 FROM version_export x WHERE x.version = version.id AND x.destination NOT IN (
                    SELECT 'training ' || j.id FROM job j WHERE j.version = x.version AND j.kind = 'train'))
            AND NOT EXISTS (
                SELECT 1 FROM job j WHERE j.version = version.id AND j.kind = 'export'
                AND j.state IN ('queued', 'running', 'done'))
            AND NOT EXISTS (SELECT 1 FROM version_tag g WHERE g.version = version.id)
            AND 'version ' || id NOT IN (SELECT e.subject FROM audit_event e WHERE e.action = 'version.tagged')
            """,
            """
            UPDATE version SET parent = (
                SELECT MAX(p.id) FROM version p
                WHERE p.project = version.project AND p.id < version.id AND p.unfinished = 0 AND p.is_snapshot = 0
                AND (p.task_filter IS NULL OR p.task_filter = version.task_filter))
            WHERE parent IN (SELECT s.id FROM version s WHERE s.is_snapshot = 1)
            """,
        ]
    }
}
