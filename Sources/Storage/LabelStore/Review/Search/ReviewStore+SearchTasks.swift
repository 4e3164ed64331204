package import QuorumCore
package import ServiceRecords

/// A page of search results.
package struct TaskPage: Sendable {
    package let tasks: [FoundTask]
    /// nil on the last page.
    package let next: TaskCursor?
}

/// The values that a project's tasks can be filtered by.
package struct TaskFilterChoices: Sendable {
    package let columns: [String]
    package let sources: [(id: SourceID, name: String)]
    /// Everybody who answered a task, by name.
    package let annotators: [(id: UserID, name: String)]
    /// The models that have made predictions, newest first.
    package let models: [String]
    /// By `HeaderColumn.Role`, where all tables use the same name.
    package let columnNames: [String: String]
}

extension ReviewStore {
    /// Finds a page of tasks.
    ///
    /// - Parameters:
    ///   - revealing: Whether to show the answers to the tasks that the viewer could still be served.
    ///   - predictions: Whose predictions to add.
    package func searchTasks(
        in project: Project, matching filter: TaskFilter, order: TaskOrder, after cursor: TaskCursor?, limit: Int,
        revealing: Bool, predictions: FoundPrediction.Request?, for viewer: Viewer
    ) async throws(StoreError) -> TaskPage {
        try await read(for: viewer) { (db) throws(StoreError) in
            let isByID = order.key == .id && !order.isDescending
            let window = isByID ? TaskQuery.Window(after: cursor?.task, limit: limit + 1) : nil
            var query = try TaskQuery(listing: filter, in: project, window: window, db: db)
            if let indexed = try db.indexedMatches(of: filter, in: project) { query.require(among: indexed) }
            let matches = try query.page(in: order, after: cursor, limit: limit + 1, db: db)
            var tasks = try db.foundTasks(
                matches.prefix(limit).map(\.task), in: project.id, revealing: revealing, for: viewer.id)
            if let predictions { try db.addPredictions(predictions, to: &tasks) }
            if filter.verdict?.includesUnsettled == true, filter.state != .settled {
                // The tasks that do not match can give their verdicts away too.
                try db.showLabels(countedBy: filter, in: project)
                try db.show(tasks.map(\.detail.task.id))
            }
            return TaskPage(
                tasks: tasks,
                next: matches.count > limit ? matches[limit - 1] : nil)
        }
    }

    /// Counts the matches in each state, whichever state the filter asks for. Like the project's progress, the counts
    /// leave out gold tasks.
    package func countTasks(
        in project: Project, matching filter: TaskFilter, for viewer: Viewer? = nil
    ) async throws(StoreError) -> [TaskState: Int] {
        try await read(for: viewer) { (db) throws(StoreError) in
            var filter = filter
            if filter.revealsLabels { try db.showLabels(countedBy: filter, in: project) }
            let indexed = try db.indexedMatches(of: filter, in: project)
            // Each count reads its own range of an index, which is faster than grouping.
            var counts: [TaskState: Int] = [:]
            for state in TaskState.allCases {
                filter.state = state
                var query = try TaskQuery(listing: filter, in: project, db: db)
                if let indexed { query.require(among: indexed) }
                // Testing `t.gold` would read every row instead of only the index.
                query.require("t.id NOT IN (SELECT g.id FROM task g WHERE g.project = $1 AND g.gold = 1)")
                counts[state] = try db.queryOnce("SELECT COUNT(*) \(query.clauses)", query.arguments).first?.decode(
                    Int.self)
            }
            return counts
        }
    }

    package func filterChoices(in project: ProjectID) async throws(StoreError) -> TaskFilterChoices {
        try await read { (db) throws(StoreError) in
            try TaskFilterChoices(
                columns: db.all(
                    """
                    SELECT DISTINCT m.name FROM source s JOIN source_column m ON m.source = s.id WHERE s.project = $1
                    ORDER BY m.name
                    """, project
                ).decodeAll(),
                sources: db.all(
                    "SELECT id, filename FROM source WHERE project = $1 AND state = 'ready' AND kind IS NOT NULL ORDER BY filename, id",
                    project
                ).decodeAll { (row) throws(StoreError) in try (id: row.next(), name: row.next()) },
                annotators: db.all(
                    """
                    SELECT u.id, u.name FROM account u WHERE EXISTS (
                        SELECT 1 FROM assignment a WHERE a.annotator = u.id AND a.project = $1 AND a.state = 'answered')
                    ORDER BY u.name_key
                    """, project
                ).decodeAll { (row) throws(StoreError) in try (id: row.next(), name: row.next()) },
                models: db.all(
                    "SELECT m.name FROM model_debut m WHERE m.project = $1 \(ModelDebut.newestFirst)", project
                ).decodeAll(),
                columnNames: db.all(
                    """
                    SELECT h.role, MIN(h.name) FROM source s JOIN source_header h ON h.source = s.id
                    WHERE s.project = $1 AND h.role IS NOT NULL GROUP BY h.role
                    HAVING COUNT(DISTINCT h.name) = 1 AND COUNT(*) >= (
                        SELECT COUNT(*) FROM source o
                        WHERE o.project = $1 AND EXISTS (SELECT 1 FROM chunk c WHERE c.source = o.id))
                    """, project
                ).decodeDictionary())
        }
    }
}

extension ReviewStore.Transaction {
    /// A count among more tasks than this says next to nothing about any one of them.
    private static let maxTellingCount = 200

    /// Notes the labels and verdicts that a count gives away: those of the few tasks that it is taken among, or else of
    /// its few matches.
    fileprivate func showLabels(countedBy filter: TaskFilter, in project: Project) throws(StoreError) {
        // Conditions on the label match only settled tasks, whatever the verdict's condition allows.
        var ofLabels = filter
        ofLabels.verdict = nil
        let includesUnsettled = filter.verdict?.includesUnsettled == true && !ofLabels.revealsLabels
        for var candidate in [filter.withoutLabels, filter] {
            candidate.state = includesUnsettled ? nil : .settled
            var query = try TaskQuery(listing: candidate, in: project, db: self)
            if includesUnsettled { query.require(TaskQuery.isOpenToVerdicts) }
            if let indexed = try indexedMatches(of: candidate, in: project) { query.require(among: indexed) }
            query.require("t.gold = 0")
            let tasks = try query.page(in: TaskOrder(), after: nil, limit: Self.maxTellingCount + 1, db: self)
            if tasks.count <= Self.maxTellingCount { return try show(tasks.map(\.task)) }
        }
    }
}
