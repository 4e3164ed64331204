internal import QuorumCore
internal import ServiceRecords

extension ErasureStore.Transaction {
    /// Adds an erasure without counts, with whose ID chunks can be marked.
    func insertTombstone(
        _ kind: Tombstone.Kind, in project: ProjectID, by actor: UserID?, at: Timestamp
    ) throws(StoreError) -> Int64 {
        try fetchOne(
            "INSERT INTO erasure (project, kind, actor, created_at) VALUES ($1, $2, $3, $4) RETURNING id", project,
            kind.rawValue, actor, at)
    }

    /// Adds what an erasure has marked to its counts.
    func countMarked(by id: Int64, sources: Int) throws(StoreError) {
        func count(_ table: String) -> String {
            "(SELECT COUNT(*) FROM \(table) WHERE task IN (\(DeclaredTable.markedTasks)))"
        }
        try run(
            """
            UPDATE erasure SET sources = sources + $2,
                chunks = chunks + (SELECT COUNT(*) FROM chunk c WHERE c.erasure = $1),
                answers = answers + \(count("annotation")), predictions = predictions + \(count("prediction")),
                examples = examples + \(count("version_example"))
            WHERE id = $1
            """, id, sources)
    }

    /// Records what versions and exports lose with the chunks `c` that meet a condition with the argument `$1`.
    func recordLosses(where condition: String, _ argument: any SQLConvertible, under erasure: Int64) throws(StoreError)
    {
        try run(
            """
            INSERT INTO version_erasure (version, erasure, examples)
            SELECT e.version, CAST($2 AS BIGINT), COUNT(*) FROM chunk c JOIN task t ON t.chunk = c.id
            JOIN source s ON s.id = c.source JOIN version_example e ON e.task = t.id
            WHERE \(condition) AND \(VersionExample.hasContent) GROUP BY e.version
            ON CONFLICT (version, erasure) DO UPDATE SET examples = version_erasure.examples + excluded.examples
            """, argument, erasure)
        try recordExportLosses(where: condition, argument)
        try recordSampleLosses(where: condition, argument)
    }

    /// Counts the lost rows of validation and test as missing from the sample, and withdraws that name if too many are.
    private func recordSampleLosses(where condition: String, _ argument: any SQLConvertible) throws(StoreError) {
        let evaluated = """
            FROM chunk c JOIN task t ON t.chunk = c.id JOIN source s ON s.id = c.source
            JOIN version_example e ON e.task = t.id JOIN version v ON v.id = e.version
            WHERE \(VersionExample.hasContent) AND \(VersionExample.splitLookup) <> 'train'
            """
        let losses: [VersionID: Int] = try fetchDictionary(
            "SELECT e.version, COUNT(*) \(evaluated) AND v.test_origin = 'sample' AND \(condition) GROUP BY e.version",
            argument)
        for (version, lost) in losses.sorted(by: { $0.key < $1.key }) {
            let present: Int = try fetchOne("SELECT COUNT(*) \(evaluated) AND e.version = $1", version)
            let gaps: [Int] = try fetchAll("SELECT tasks FROM version_sample_gap WHERE version = $1", version)
            let reason = SampleGap.Reason.deleted.rawValue
            if try run(
                "UPDATE version_sample_gap SET tasks = tasks + $3 WHERE version = $1 AND reason = $2", version, reason,
                lost) == 0
            {
                try run(
                    "INSERT INTO version_sample_gap (version, ordinal, reason, tasks, first_tasks) VALUES ($1, $2, $3, $4, '')",
                    version, gaps.count, reason, lost)
            }
            let missing = gaps.reduce(0, +)
            if Double(missing + lost) > RandomSample.tolerance * Double(missing + present) {
                try run("UPDATE version SET test_origin = 'chosen' WHERE id = $1", version)
            }
        }
    }

    func tombstone(_ id: Int64) throws(StoreError) -> Tombstone? {
        try fetchFirst("SELECT \(Tombstone.columns) FROM erasure WHERE id = $1", id)
    }

    /// Adds a finished erasure to the audit log. One that an earlier erasure has left nothing for is forgotten.
    func completeErasure(_ id: Int64, in project: ProjectID, at: Timestamp) throws(StoreError) {
        guard let tombstone = try tombstone(id), case let counts = tombstone.erased, !counts.isEmpty else {
            try run("DELETE FROM erasure WHERE id = $1", id)
            return
        }
        try run("UPDATE erasure SET created_at = $2 WHERE id = $1", id, max(at, tombstone.at))
        audit(
            "data.erased", "project \(project)",
            detail:
                "erasure \(id) \(tombstone.kind): \(counts.sources) sources \(counts.chunks) chunks "
                + "\(counts.answers) answers \(counts.predictions) predictions \(counts.examples) examples"
                + (counts.captions > 0 ? " \(counts.captions) captions" : "")
                + (counts.models > 0 ? " \(counts.models) models" : ""),
            by: tombstone.actor, at: at)
    }
}
