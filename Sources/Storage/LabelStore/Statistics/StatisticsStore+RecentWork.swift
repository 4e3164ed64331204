package import QuorumCore
package import ServiceRecords

/// A bounded sample of a project's answers: each person's latest, and all votes on the tasks that were answered last.
package struct RecentWork: Sendable {
    package struct Answer: Sendable {
        package let evaluated: EvaluatedAnswer
        /// The length of the task's recording. nil for a text.
        package let recordingSeconds: Double?
    }

    package struct Person: Sendable {
        package let id: UserID
        /// The number of all their answers in the project.
        package let answerCount: Int
        /// The number of their answers on each of the requested days.
        package let answersByDay: [Int]
        /// Oldest first.
        package let latest: [Answer]
        /// Whether each of their latest answers to gold tasks is correct, since they were last resumed.
        package let gold: [Bool]
    }

    /// An answer that counts towards its task's label.
    package struct Vote: Sendable {
        package let task: TaskID
        package let annotator: UserID
        /// The normalised answer.
        package let key: String
    }

    fileprivate static let maxPeople = 100
    /// The people share this budget, within `answersPerPerson`.
    fileprivate static let maxAnswers = 5_000
    fileprivate static let answersPerPerson = 50...300
    fileprivate static let maxGoldAnswers = 100
    fileprivate static let maxTasks = 1_000

    /// Those who answered most recently come first.
    package let people: [Person]
    /// The number of people who have answered, including those beyond the limit of `people`.
    package let peopleCount: Int
    package let votes: [Vote]
}

extension StatisticsStore {
    /// - Parameter dayStarts: The beginnings of consecutive days up to today, for `answersByDay`.
    /// - Complexity: O(*p*) for the *p* quarter hours in which somebody worked. Reads a bounded number of answers.
    package func recentWork(in project: ProjectID, dayStarts: [Timestamp] = []) async throws(StoreError) -> RecentWork {
        try await read { (db) throws(StoreError) in
            let totals = try db.all(
                """
                SELECT annotator, SUM(answers) FROM answer_tally WHERE project = $1 AND answers > 0
                GROUP BY annotator ORDER BY MAX(period) DESC, annotator
                """, project)
            let listed = totals.prefix(RecentWork.maxPeople)
            let range = RecentWork.answersPerPerson
            let share = min(max(RecentWork.maxAnswers / max(listed.count, 1), range.lowerBound), range.upperBound)
            let people = try listed.map { (row) throws(StoreError) in
                let (id, count) = try row.decode(UserID.self, Int.self)
                return try RecentWork.Person(
                    id: id, answerCount: count, answersByDay: db.answers(of: id, in: project, onDays: dayStarts),
                    latest: db.latestAnswers(of: id, in: project, limit: share),
                    gold: db.latestGoldResults(of: id, in: project))
            }
            return RecentWork(people: people, peopleCount: totals.count, votes: try db.latestVotes(of: people))
        }
    }
}

extension StatisticsStore.Transaction {
    /// - Complexity: O(*p*) for the *p* quarter hours in which somebody worked.
    func answerCount(in project: ProjectID) throws(StoreError) -> Int {
        try fetchOne("SELECT COALESCE(SUM(answers), 0) FROM answer_tally WHERE project = $1", project)
    }

    fileprivate func answers(
        of annotator: UserID, in project: ProjectID, onDays starts: [Timestamp]
    ) throws(StoreError) -> [Int] {
        guard !starts.isEmpty else { return [] }
        // A period's day is the last one that does not start after it.
        let day = starts.indices.reversed().map { "WHEN period >= $\($0 + 3) THEN \($0)" }.joined(separator: " ")
        let counts: [Int: Int] = try query(
            """
            SELECT CASE \(day) END, SUM(answers) FROM answer_tally
            WHERE project = $1 AND annotator = $2 AND period >= $3 GROUP BY 1
            """, [project, annotator] + starts.map { $0.milliseconds / millisecondsPerPeriod }
        ).decodeDictionary()
        return starts.indices.map { counts[$0] ?? 0 }
    }

    fileprivate func latestAnswers(
        of annotator: UserID, in project: ProjectID, limit: Int
    ) throws(StoreError) -> [RecentWork.Answer] {
        // CROSS JOIN fixes the join order in SQLite, so that it starts from this annotator's assignments.
        try all(
            """
            SELECT \(EvaluatedAnswer.columns), c.end_time - c.start_time
            FROM (SELECT id, annotator, created_at FROM assignment x
                  WHERE annotator = $2 AND project = $1 AND x.state = 'answered' ORDER BY id DESC LIMIT $3) s
            CROSS JOIN annotation a CROSS JOIN task t CROSS JOIN chunk c
            LEFT JOIN consensus d ON d.task = a.task AND t.gold = 0
            LEFT JOIN gold_answer g ON g.annotation = a.id
            WHERE a.assignment = s.id AND t.id = a.task AND c.id = t.chunk ORDER BY a.submitted_at, a.id
            """, project, annotator, limit
        ).decodeAll { (row) throws(StoreError) in
            try RecentWork.Answer(evaluated: row.next(), recordingSeconds: row.next())
        }
    }

    fileprivate func latestGoldResults(of annotator: UserID, in project: ProjectID) throws(StoreError) -> [Bool] {
        try fetchAll(
            """
            SELECT matches FROM gold_answer WHERE project = $1 AND annotator = $2 AND annotation > (
                SELECT COALESCE(MAX(last_annotation), 0) FROM pause WHERE project = $1 AND annotator = $2)
            ORDER BY annotation DESC LIMIT $3
            """, project, annotator, RecentWork.maxGoldAnswers)
    }

    fileprivate func latestVotes(of people: [RecentWork.Person]) throws(StoreError) -> [RecentWork.Vote] {
        var tasks: Set<TaskID> = []
        let answers = people.flatMap { $0.latest.map(\.evaluated) }.filter { $0.isCorrect == nil }
        for answer in answers.sorted(by: { $0.id.value > $1.id.value }) where tasks.count < RecentWork.maxTasks {
            tasks.insert(answer.task)
        }
        return try countedVotes(on: tasks.sorted()).map {
            RecentWork.Vote(task: $0.task, annotator: $0.author, key: $0.key)
        }
    }
}
