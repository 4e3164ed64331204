internal import Consensus
package import QuorumCore
package import ServiceRecords

/// The numbers of sources, tasks and answers in a project.
package struct ProjectCounts: Sendable, Hashable {
    /// Counts by state. States with a count of zero are omitted.
    package let sources: [SourceState: Int]
    package let tasks: [TaskState: Int]
    package let annotations: Int
}

/// A project's counts with a breakdown by annotator.
package struct ProjectProgress: Sendable, Hashable {
    package let counts: ProjectCounts
    /// Everyone who has answered, in ID order.
    package let annotators: [AnnotatorProgress]

    package var sources: [SourceState: Int] { counts.sources }
    package var tasks: [TaskState: Int] { counts.tasks }
    package var annotations: Int { counts.annotations }
}

package struct AnnotatorProgress: Sendable, Hashable {
    package let user: UserID
    package let name: String
    package let annotations: Int
    /// Answers to settled tasks that match the label.
    package fileprivate(set) var agreedWithConsensus: Int
    /// Answers to settled tasks.
    package let settledAnnotations: Int
}

extension AnnotatorProgress: RowRecord {
    /// Aggregates over `annotation a` and `consensus c`, grouped by `account u`. Only exact matches count here.
    static let columns: ColumnList = """
        u.id, u.name, COUNT(*), COALESCE(SUM(CASE WHEN c.answer_key = a.answer_key THEN 1 ELSE 0 END), 0), COUNT(c.task)
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            user: row.next(), name: row.next(), annotations: row.next(), agreedWithConsensus: row.next(),
            settledAnnotations: row.next())
    }
}

extension StatisticsStore {
    package func annotationCount(in project: ProjectID, by annotator: UserID) async throws(StoreError) -> Int {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            return try db.fetchOne(
                "SELECT COUNT(*) FROM assignment s WHERE annotator = $1 AND project = $2 AND s.state = 'answered'",
                annotator, project)
        }
    }

    /// A cheaper alternative to `progress(of:)` that does not compare answers.
    package func counts(of project: ProjectID) async throws(StoreError) -> ProjectCounts {
        try await read { (db) throws(StoreError) in
            _ = try db.project(project)
            return try db.counts(of: project, annotations: db.answerCount(in: project))
        }
    }

    package func progress(of project: ProjectID) async throws(StoreError) -> ProjectProgress {
        try await read { (db) throws(StoreError) in
            let annotators = try db.annotators(of: db.project(project))
            let annotations = annotators.reduce(0) { $0 + $1.annotations }
            return ProjectProgress(counts: try db.counts(of: project, annotations: annotations), annotators: annotators)
        }
    }
}

extension StatisticsStore.Transaction {
    fileprivate func counts(of project: ProjectID, annotations: Int) throws(StoreError) -> ProjectCounts {
        ProjectCounts(
            sources: try all("SELECT state, COUNT(*) FROM source WHERE project = $1 GROUP BY state", project)
                .decodeDictionary(),
            tasks: try taskCounts(in: project), annotations: annotations)
    }

    /// Counts each annotator's answers. Those to gold tasks, and those set aside by a pause (`a.pause`), are not
    /// compared with the label.
    fileprivate func annotators(
        of project: Project
    ) throws(StoreError) -> [AnnotatorProgress] {
        let allowsInexactMatches =
            project.form.hasGrown
            || project.questions.contains { ![.answer, .word, .label].contains($0.matching.match) }
        let nearMatchCounts = try allowsInexactMatches ? nearMatches(in: project.id, by: project.question) : [:]
        return try all(
            """
            SELECT \(AnnotatorProgress.columns)
            FROM task t JOIN annotation a ON a.task = t.id JOIN account u ON u.id = a.annotator
            LEFT JOIN consensus c ON c.task = t.id AND t.gold = 0 AND a.pause IS NULL
            WHERE t.project = $1 GROUP BY u.id, u.name ORDER BY u.id
            """, project.id
        ).map { (row) throws(StoreError) in
            var progress = try row.decode(AnnotatorProgress.self)
            progress.agreedWithConsensus += nearMatchCounts[progress.user] ?? 0
            return progress
        }
    }

    /// Counts each annotator's answers that match the task's label without being equal to it.
    private func nearMatches(in project: ProjectID, by question: any Question) throws(StoreError) -> [UserID: Int] {
        var matches: [UserID: Int] = [:]
        for row in try all(
            """
            SELECT a.annotator, a.answer_key, c.answer_key, COUNT(*)
            FROM task t JOIN annotation a ON a.task = t.id JOIN consensus c ON c.task = t.id
            WHERE t.project = $1 AND t.gold = 0 AND a.pause IS NULL AND c.answer_key <> a.answer_key
            GROUP BY a.annotator, a.answer_key, c.answer_key
            """, project)
        {
            let (annotator, answer, label, count) = try row.decode(UserID.self, String.self, String.self, Int.self)
            if question.isCorrect(answer, truth: label) { matches[annotator, default: 0] += count }
        }
        return matches
    }
}
