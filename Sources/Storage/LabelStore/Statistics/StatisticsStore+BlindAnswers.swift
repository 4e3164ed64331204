package import QuorumCore
package import ServiceRecords

/// What people and models have said about a task, without the answers that a model prefilled.
package struct BlindAnswers: Sendable {
    /// The most tasks on which agreement is measured.
    package static let maxTasks = 2_000

    package let task: TaskID
    /// The key of each person's answer, oldest first.
    package let people: [String]
    /// The key of each model's latest prediction.
    package let models: [String: String]
}

extension StatisticsStore {
    /// Returns the blind answers to those of the tasks that have at least two. Gold and discarded tasks are left out.
    package func blindAnswers(to tasks: [TaskID]) async throws(StoreError) -> [BlindAnswers] {
        try await read { (db) throws(StoreError) in try db.blindAnswers(to: tasks) }
    }

    /// Like `blindAnswers(to:)`, for the tasks with a prediction that were answered last.
    package func latestBlindAnswers(in project: ProjectID, onlyOfSample: Bool) async throws(StoreError)
        -> [BlindAnswers]
    {
        try await read { (db) throws(StoreError) in
            try db.blindAnswers(
                to: db.fetchAll(
                    """
                    SELECT t.id FROM task t WHERE t.project = $1 \(onlyOfSample ? "AND \(RandomSample.hasTask)" : "")
                        AND t.answered_at IS NOT NULL
                        AND (SELECT COUNT(*) FROM annotation a WHERE a.task = t.id AND \(Self.isBlind)) >= 2
                        AND EXISTS (SELECT 1 FROM prediction p WHERE p.task = t.id \(Dialect.perRow))
                    ORDER BY t.answered_at DESC, t.id LIMIT \(BlindAnswers.maxTasks)
                    """, project))
        }
    }

    /// SQL condition: `annotation a` counts as a vote, and was not prefilled.
    fileprivate static let isBlind = "a.pause IS NULL AND a.prediction IS NULL"
}

extension StatisticsStore.Transaction {
    fileprivate func blindAnswers(to tasks: [TaskID]) throws(StoreError) -> [BlindAnswers] {
        let annotations = try query(tasks) {
            """
            SELECT \(Annotation.columns) FROM task t CROSS JOIN annotation a
            WHERE t.id IN \($0) AND t.gold = 0 AND t.discarded = 0 AND a.task = t.id AND \(StatisticsStore.isBlind)
            ORDER BY a.id
            """
        }.decodeAll(Annotation.self)
        let answers = Dictionary(grouping: try joiningRounds(annotations), by: \.task).filter { $0.value.count >= 2 }
        let ids = answers.keys.sorted()
        var models: [TaskID: [String: String]] = [:]
        for row in try query(ids, { "SELECT task, model, answer_key FROM prediction WHERE task IN \($0) ORDER BY id" })
        {
            let (task, model, key) = try row.decode(TaskID.self, String.self, String.self)
            models[task, default: [:]][model] = key
        }
        return ids.map { BlindAnswers(task: $0, people: answers[$0]?.map(\.key) ?? [], models: models[$0] ?? [:]) }
    }
}
