package import QuorumCore
package import ServiceRecords

extension VersionStore {
    /// Records a finished export, unless the same manifest has already been recorded for that destination.
    package func recordExport(_ export: NewExport, at: Timestamp) async throws(StoreError) {
        let (version, ordinals) = (export.version, export.examples.sql)
        try await write { (db) throws(StoreError) in
            // The locks wait for any erasure in progress.
            try db.lockProject(version.project)
            _ = try db.storageRules(of: version.project, locking: true)
            // Only a version's erased count can change, so any difference means an erasure during the export.
            let wasErased = try db.version(of: version.project, digest: version.digest) != version
            let count = export.examples.count
            let remaining =
                wasErased ? try db.remainingExamples(of: version.id).count(sharedWith: export.examples) : count
            let added = try db.run(
                """
                INSERT INTO version_export (version, format, options, destination, manifest_sha256, verdict, reason,
                                            examples, erased, created_at, ordinals)
                VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11) ON CONFLICT DO NOTHING
                """, version.id, export.format, export.options, export.destination, export.manifestSHA256,
                export.verdict, export.reason, count, count - remaining, at, ordinals)
            guard added == 1 else { return }
            if wasErased { try db.applyRules(of: .version, to: version.id, at: at) }
            db.audit(
                "export.recorded", "version \(version.id)", detail: "\(export.format) \(export.manifestSHA256)",
                by: nil, at: at)
        }
    }

    /// Returns a version's exports, oldest first.
    package func exports(of version: VersionID) async throws(StoreError) -> [FinishedExport] {
        try await readAll(
            "SELECT \(FinishedExport.columns) FROM version_export x WHERE x.version = $1 ORDER BY x.id", version)
    }
}

extension ExportTracing {
    /// Returns the exports of a version that contain any of `examples`, oldest first.
    func exports(of version: VersionID, containing examples: OrdinalSet) throws(StoreError) -> [Lineage.ExportMatch] {
        var matches: [Lineage.ExportMatch] = []
        for row in try all(
            "SELECT \(FinishedExport.columns), x.ordinals FROM version_export x WHERE x.version = $1 ORDER BY x.id",
            version)
        {
            let (export, exported) = try row.decode(FinishedExport.self, OrdinalSet.self)
            let count = exported.count(sharedWith: examples)
            if count > 0 { matches.append(Lineage.ExportMatch(export: export, count: count)) }
        }
        return matches
    }

    /// Adds the examples that are about to be erased to each export's `erased` count. Call it before deleting them,
    /// because they cannot be traced afterwards.
    func recordExportLosses(where condition: String, _ argument: any SQLConvertible) throws(StoreError) {
        var losses: [VersionID: OrdinalSet] = [:]
        for row in try all(
            """
            SELECT e.version, e.ordinal FROM chunk c JOIN source s ON s.id = c.source
            JOIN task t ON t.chunk = c.id JOIN version_example e ON e.task = t.id
            WHERE \(condition) AND \(VersionExample.hasContent)
            AND EXISTS (SELECT 1 FROM version_export x WHERE x.version = e.version)
            """, argument)
        {
            let (version, ordinal) = try row.decode(VersionID.self, Int.self)
            losses[version, default: OrdinalSet()].insert(ordinal)
        }
        for (version, lost) in losses {
            for match in try exports(of: version, containing: lost) {
                try run("UPDATE version_export SET erased = erased + $2 WHERE id = $1", match.export.id, match.count)
            }
        }
    }
}

extension VersionStore.Transaction {
    fileprivate func remainingExamples(of version: VersionID) throws(StoreError) -> OrdinalSet {
        let rows = try all(
            """
            SELECT e.ordinal FROM version_example e JOIN task t ON t.id = e.task JOIN chunk c ON c.id = t.chunk
            JOIN source s ON s.id = c.source WHERE e.version = $1 AND \(VersionExample.hasContent)
            """, version)
        return OrdinalSet(try rows.decodeAll(Int.self))
    }
}
