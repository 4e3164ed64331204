import QuorumCore
package import ServiceRecords

/// The width of the range of task IDs that one transaction reads. Unlike a list of IDs, a range gets a good query plan
/// even before PostgreSQL has analyzed a new version.
private let rangeWidth: Int64 = 512

extension VersionStore {
    /// Finds every version and export that contains a file, a speaker group, an annotator's votes or an example.
    ///
    /// It collects the ordinals (row numbers) of the subject's examples in each version, and intersects them with the
    /// ordinals that each export recorded. This takes several short transactions.
    ///
    /// - Throws: `.notFound` if the project has no such subject, or `.invalid` for a malformed example ID.
    /// - Complexity: O(*n*) for *n* examples in all versions, and less if the subject's tasks are few or adjacent.
    package func lineage(of subject: Lineage.Subject, in project: ProjectID) async throws(StoreError) -> Lineage {
        let frozen = try await all(of: project)
        let traced = try await read { (db) throws(StoreError) in try db.tasks(of: subject, in: project) }
        var ordinals: [VersionID: OrdinalSet] = [:]
        var splits: [VersionID: [Split: Int]] = [:]
        let batches = Dictionary(grouping: traced.tasks) { $0.value / rangeWidth }
        for (_, batch) in batches.sorted(by: { $0.key < $1.key }) {
            guard let first = batch.min(), let last = batch.max() else { continue }
            let wanted = Set(batch)
            let rows = try await read { (db) throws(StoreError) in
                try db.frozenExamples(of: first...last, votedOnBy: traced.annotator)
            }
            for row in rows {
                let (task, version, ordinal, split) = try row.decode(TaskID.self, VersionID.self, Int.self, Split.self)
                guard wanted.contains(task) else { continue }
                ordinals[version, default: OrdinalSet()].insert(ordinal)
                splits[version, default: [:]][split, default: 0] += 1
            }
        }
        let trainings = try await TrainingStore(database: database).all(in: project)
        var matches: [Lineage.VersionMatch] = []
        for version in frozen {
            guard let examples = ordinals[version.id], let counts = splits[version.id] else { continue }
            let exports = try await read { (db) throws(StoreError) in
                try db.exports(of: version.id, containing: examples)
            }
            let models = trainings.filter { $0.job.version == version.id && counts[.train] != nil }.compactMap(\.model)
            matches.append(Lineage.VersionMatch(version: version, splits: counts, exports: exports, models: models))
        }
        return Lineage(sources: traced.sources, versions: matches)
    }
}

extension VersionStore.Transaction {
    /// Selects the task, version, ordinal and split of the tasks' examples.
    ///
    /// - Parameter annotator: If given, an example counts only if it was frozen with this user's vote or decision.
    fileprivate func frozenExamples(of tasks: ClosedRange<TaskID>, votedOnBy annotator: UserID?) throws(StoreError)
        -> [Row]
    {
        let select = """
            SELECT e.task, e.version, e.ordinal, \(VersionExample.splitLookup) FROM version_example e
            WHERE e.task BETWEEN $1 AND $2
            """
        guard let annotator else { return try all(select, tasks.lowerBound, tasks.upperBound) }
        return try all(
            """
            \(select) AND e.version IN (
                SELECT o.version FROM version_vote o WHERE o.version = e.version
                AND o.annotation IN (SELECT a.id FROM annotation a WHERE a.task = e.task AND a.annotator = $3)
                UNION ALL
                SELECT o.version FROM adjudication d JOIN version_adjudication o ON o.adjudication = d.id
                WHERE d.task = e.task AND d.expert = $3)
            """, tasks.lowerBound, tasks.upperBound, annotator)
    }
}
