package import QuorumCore
package import ServiceRecords

/// The numbers of tasks that were imported with a split.
package struct ImportedSplitCounts: Sendable {
    package private(set) var named: [Split: Int] = [:]
    /// The tasks whose field `split` names no split.
    package private(set) var other = 0

    fileprivate mutating func add(_ imported: ImportedSplit) {
        switch imported {
        case .absent: break
        case .named(let split): named[split, default: 0] += 1
        case .other: other += 1
        }
    }
}

/// How a version's splits compare with those that its examples were imported with.
package struct ImportedSplitComparison: Sendable {
    package fileprivate(set) var counts = ImportedSplitCounts()
    /// The number of examples that are not in their imported split.
    package fileprivate(set) var moved = 0
    /// The number of groups that have examples in several splits.
    package fileprivate(set) var dividedGroups = 0
}

extension VersionStore {
    private static let rowsPerRead = 10_000

    /// Counts the imported splits of a project's tasks, except for gold and discarded ones.
    ///
    /// - Complexity: O(*n*) for *n* tasks.
    package func importedSplits(in project: ProjectID) async throws(StoreError) -> ImportedSplitCounts {
        var counts = ImportedSplitCounts()
        var last = TaskID(0)
        while true {
            let rows = try await read { [last] (db) throws(StoreError) in
                try db.all(
                    """
                    SELECT t.id, \(ImportedSplit.columns) FROM task t JOIN chunk c ON c.id = t.chunk
                    WHERE t.project = $1 AND t.id > $2 AND t.gold = 0 AND t.discarded = 0
                    ORDER BY t.id LIMIT \(Self.rowsPerRead)
                    """, project, last
                ).decodeAll(TaskID.self, ImportedSplit.self)
            }
            guard let (task, _) = rows.last else { return counts }
            last = task
            for (_, imported) in rows { counts.add(imported) }
        }
    }

    /// - Complexity: O(*n*) for *n* examples.
    package func compareImportedSplits(of version: DatasetVersion) async throws(StoreError) -> ImportedSplitComparison {
        var comparison = ImportedSplitComparison()
        for first in stride(from: 0, to: version.exampleCount, by: Self.rowsPerRead) {
            let rows = try await read { (db) throws(StoreError) in
                try db.all(
                    """
                    SELECT \(VersionExample.splitLookup), \(ImportedSplit.columns)
                    FROM version_example e JOIN task t ON t.id = e.task JOIN chunk c ON c.id = t.chunk
                    WHERE e.version = $1 AND e.ordinal >= $2 AND e.ordinal < $3 AND c.metadata IS NOT NULL
                    """, version.id, first, first + Self.rowsPerRead
                ).decodeAll(Split.self, ImportedSplit.self)
            }
            for (split, imported) in rows {
                comparison.counts.add(imported)
                if imported.split ?? split != split { comparison.moved += 1 }
            }
        }
        comparison.dividedGroups = try await read { (db) throws(StoreError) -> Int in
            try db.fetchOne(
                "SELECT COUNT(DISTINCT group_name) FROM version_example WHERE version = $1 AND split IS NOT NULL",
                version.id)
        }
        return comparison
    }
}
