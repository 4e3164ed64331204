internal import Consensus
package import QuorumCore
package import ServiceRecords

/// An unlabeled task and the text by which it is compared with others.
package struct GroupCandidate: Sendable, Hashable {
    package let task: TaskID
    package let text: String
    /// The text of each field, if the task has a form.
    package fileprivate(set) var fields: [String] = []

    package init(task: TaskID, text: String) {
        self.task = task
        self.text = text
    }
}

extension ReviewStore {
    /// Returns the open and contested tasks that are neither gold nor in a group, in ID order.
    ///
    /// - Parameters:
    ///   - basis: For `.answer`, the text is the most frequent answer (the earliest on a tie), and unanswered tasks are
    ///     skipped.
    ///   - limit: The maximum number of tasks.
    package func groupCandidates(
        in project: ProjectID, by basis: TaskGroup.Basis, limit: Int
    ) async throws(StoreError) -> [GroupCandidate] {
        try await read { (db) throws(StoreError) in
            switch basis {
            case .text: try db.texts(groupableIn: project, limit: limit)
            case .answer: try db.mostFrequentAnswers(groupableIn: project, limit: limit)
            }
        }
    }

    /// Stores proposed groups. They cannot be labeled until an expert confirms them.
    ///
    /// Tasks that were grouped or labeled in the meantime are dropped, as are groups left with fewer than two tasks.
    package func propose(
        _ groups: [[TaskID]], by basis: TaskGroup.Basis, in project: ProjectID, requestedBy expert: UserID,
        at: Timestamp
    ) async throws(StoreError) -> [TaskGroupID] {
        try await write { (db) throws(StoreError) in
            // Lock the project, or two concurrent proposals could claim the same tasks.
            try db.lockProject(project)
            let groupable = try db.groupableTasks(among: groups.flatMap { $0 }, in: project)
            var created: [TaskGroupID] = []
            for group in groups {
                let tasks = group.filter(groupable.contains)
                guard tasks.count > 1 else { continue }
                let id: TaskGroupID = try db.insertGroup(in: project, by: basis, .proposed, at: at)
                try db.insert(tasks.map { [$0.sql, id.sql] }, into: "task_group_member", ["task", "task_group"])
                created.append(id)
            }
            db.audit(
                "groups.proposed", "project \(project)", detail: "\(created.count) by \(basis.rawValue)", by: expert,
                at: at)
            return created
        }
    }
}

extension ReviewStore.Transaction {
    func insertGroup(
        in project: ProjectID, by basis: TaskGroup.Basis, _ state: TaskGroup.State, at: Timestamp
    ) throws(StoreError) -> TaskGroupID {
        try fetchOne(
            "INSERT INTO task_group (project, basis, state, created_at) VALUES ($1, $2, $3, $4) RETURNING id",
            project, basis.rawValue, state.rawValue, at)
    }

    /// SQL condition: `task t` needs a label and is not in a group.
    private var isGroupable: String {
        """
        t.state IN ('open', 'contested') AND t.discarded = 0 AND t.gold = 0
        AND NOT EXISTS (SELECT 1 FROM task_group_member m WHERE m.task = t.id)
        """
    }

    fileprivate func groupableTasks(among tasks: [TaskID], in project: ProjectID) throws(StoreError) -> Set<TaskID> {
        let rows = try query(tasks, after: [project]) {
            "SELECT t.id FROM task t WHERE +t.project = $1 AND \(isGroupable) AND t.id IN \($0)"
        }
        return try Set(rows.decodeAll(TaskID.self))
    }

    fileprivate func texts(groupableIn project: ProjectID, limit: Int) throws(StoreError) -> [GroupCandidate] {
        let form = try self.project(project).form

        return try all(
            """
            SELECT t.id, c.text, \(TextPair.columns), c.metadata FROM task t JOIN chunk c ON c.id = t.chunk
            WHERE t.project = $1 AND \(isGroupable) AND c.text IS NOT NULL ORDER BY t.id LIMIT $2
            """, project, limit
        ).map { (row) throws(StoreError) in
            let (task, text, pair, others) = try row.decode(TaskID.self, String.self, TextPair?.self, String?.self)
            let fields = form.texts(of: text, metadata: others, pair: pair).map { $0.joined(separator: "\n") }
            var candidate = GroupCandidate(task: task, text: fields.joined(separator: "\n"))
            if fields.count > 1 { candidate.fields = fields }
            return candidate
        }
    }

    fileprivate func mostFrequentAnswers(groupableIn project: ProjectID, limit: Int) throws(StoreError)
        -> [GroupCandidate]
    {
        var answers: [TaskID: [(answer: String, key: String)]] = [:]
        // `a.pause IS NULL` leaves out the answers that were set aside when their annotator was paused.
        let votes: [StoredVote] = try fetchAll(
            """
            SELECT \(StoredVote.columns) FROM annotation a
            WHERE a.pause IS NULL AND a.task IN (
                SELECT t.id FROM task t WHERE t.project = $1 AND \(isGroupable) AND t.answers > 0 ORDER BY t.id LIMIT $2)
            ORDER BY a.task, a.id
            """, project, limit)
        for vote in try joiningRounds(votes) {
            answers[vote.task, default: []].append((vote.answer, vote.key))
        }
        return answers.sorted { $0.key < $1.key }.compactMap { task, answers in
            Self.mostFrequent(answers).map { GroupCandidate(task: task, text: $0) }
        }
    }

    /// Returns the most frequent answer, or the earliest on a tie.
    private static func mostFrequent(_ answers: [(answer: String, key: String)]) -> String? {
        let counts = Dictionary(answers.map { ($0.key, 1) }, uniquingKeysWith: +)
        guard let maxCount = counts.values.max(), let key = answers.first(where: { counts[$0.key] == maxCount })?.key
        else {
            return nil
        }
        return Representative.answer(for: key, among: answers)
    }
}
