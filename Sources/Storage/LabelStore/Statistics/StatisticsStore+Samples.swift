import QuorumCore
package import ServiceRecords

extension StatisticsStore {
    /// Whether a project has more than `limit` tasks or more than `limit` answers. Does not count the tasks beyond.
    package func hasMore(than limit: Int, tasksOrAnswersIn project: ProjectID) async throws(StoreError) -> Bool {
        try await read { (db) throws(StoreError) in
            if try db.exists("SELECT 1 FROM task WHERE project = $1 LIMIT 1 OFFSET $2", project, limit) {
                return true
            }
            return try db.answerCount(in: project) > limit
        }
    }

    /// Returns each model's latest prediction for runs of consecutive tasks that are spread evenly over the project.
    package func sampledPredictions(
        in project: ProjectID, runs: Int, tasksPerRun: Int
    ) async throws(StoreError) -> [EvaluatedPrediction] {
        try await sample(of: project, runs: runs) { (cursor) throws(StoreError) in
            try await evaluatedPredictions(in: project, after: cursor, limit: tasksPerRun)
        }
    }

    /// Joins runs of consecutive tasks that are spread evenly over the project.
    ///
    /// - Parameter page: Reads one run after a cursor, and returns the cursor at its end unless the project ends there.
    package func sample<Element>(
        of project: ProjectID, runs: Int, page: (ChunkID) async throws(StoreError) -> ([Element], ChunkID?)
    ) async throws(StoreError) -> [Element] {
        let (first, last) = try await read { (db) throws(StoreError) in
            try db.one(
                """
                SELECT COALESCE((SELECT MIN(chunk) FROM task WHERE project = $1), 1),
                    COALESCE((SELECT MAX(chunk) FROM task WHERE project = $1), 1)
                """, project
            ).decode(Int64.self, Int64.self)
        }
        var sample: [Element] = []
        var cursor = ChunkID(0)
        for run in 0..<Int64(runs) {
            // Runs must not overlap where the chunks of other projects leave gaps.
            cursor = max(cursor, ChunkID(first - 1 + (last - first) * run / Int64(runs)))
            let (elements, next) = try await page(cursor)
            sample += elements
            guard let next else { break }
            cursor = next
        }
        return sample
    }
}
