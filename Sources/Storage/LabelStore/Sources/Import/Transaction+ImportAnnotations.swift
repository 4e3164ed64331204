internal import Consensus
internal import QuorumCore

/// An imported answer that is not stored yet.
private struct NewAnswer {
    let annotator: UserID
    let answer: ValidatedItem.Answer
    let row: Int
}

extension SourceStore.Transaction {
    /// Adds imported answers and decides their tasks.
    func addAnnotations(
        of items: [ValidatedItem], in project: Project, _ counts: inout ImportCounts, at: Timestamp
    ) throws(StoreError) {
        let annotatedItems = items.filter { !$0.annotations.isEmpty }
        guard !annotatedItems.isEmpty else { return }
        let annotators = annotatedItems.flatMap { item in item.annotations.map { (name: $0.annotator, row: item.row) } }
        let accounts = try accounts(of: annotators, in: project.id, &counts, at: at)
        let tasks = try lockTasks(annotatedItems.compactMap(\.task))
        let amended = try amendAnswers(with: annotatedItems, accounts, in: project)
        var answers = try newAnswers(of: annotatedItems, accounts, in: project.form, &counts)
        counts.annotations += amended.count
        counts.annotationsPresent -= amended.count
        for id in answers.keys.sorted() {
            guard let task = tasks[id], let new = answers[id] else { continue }
            guard task.answers + task.leases + new.count <= QuorumPolicy.answerLimit else {
                throw StoreError(
                    .invalid, "A task can have at most \(QuorumPolicy.answerLimit) answers; leave some out.",
                    field: "annotator", row: new[0].row)
            }
        }
        answers = answers.filter { !$0.value.isEmpty }
        try insert(answers, in: project.id, at: at)
        let answered = Set(answers.keys).union(amended).compactMap { tasks[$0] }
        for task in answered where task.isGold { try gradeAnswers(to: task.id, in: project, keepingRight: true) }
        let states = try decide(answered.filter { !$0.isGold }, in: project, at: at)
        counts.settled += states.count { $0.value == .settled && tasks[$0.key]?.state != .settled }
        guard project.form.mainQuestion?.matching.match == .answer else { return }
        let crowded = states.keys.filter { id in
            (tasks[id]?.answers ?? 0) + (answers[id]?.count ?? 0) >= 2 * project.policy.agree
        }
        counts.isOutvoted = try outvoted(among: crowded.sorted(), agree: project.policy.agree)
    }

    /// For the tasks in which an answer other than the voted label has reached the quorum, whether it is as common.
    private func outvoted(among tasks: [TaskID], agree: Int) throws(StoreError) -> [TaskID: Bool] {
        var (support, rivals): ([TaskID: Int], [TaskID: Int]) = ([:], [:])
        let rows = try query(tasks, after: [ConsensusLabel.adjudicated]) {
            """
            SELECT a.task, a.answer_key, c.answer_key, COUNT(*) FROM annotation a JOIN consensus c ON c.task = a.task
            WHERE c.method <> $1 AND a.pause IS NULL AND a.task IN \($0) GROUP BY a.task, a.answer_key, c.answer_key
            """
        }
        for row in rows {
            let (task, key, label, count) = try row.decode(TaskID.self, String.self, String.self, Int.self)
            if key == label {
                support[task] = count
            } else if count >= agree {
                rivals[task] = max(rivals[task] ?? 0, count)
            }
        }
        return Dictionary(uniqueKeysWithValues: rivals.map { ($0, $1 >= support[$0] ?? 0) })
    }

    /// Adds to people's stored answers what they say here to questions that those lack.
    ///
    /// - Returns: The task of each answer that has changed.
    private func amendAnswers(
        with items: [ValidatedItem], _ accounts: [String: UserID], in project: Project
    ) throws(StoreError) -> [TaskID] {
        var changed: [TaskID] = []
        for item in items where project.form.hasGrown {
            for new in item.annotations {
                guard let task = item.task, let annotator = accounts[new.annotator],
                    let row = try first(
                        "SELECT id, answer FROM annotation WHERE task = $1 AND annotator = $2", task, annotator)
                else { continue }
                let (id, stored) = try row.decode(Int64.self, String.self)
                let amended = FormAnswer(stored).amended(by: FormAnswer(new.answer), in: project.form)
                guard amended != FormAnswer(stored) else { continue }
                try replace(stored, by: amended.json, in: .answers, rows: [id], of: project)
                changed.append(task)
            }
        }
        return changed
    }

    /// Returns the first answer of each annotator who has not answered the task yet.
    private func newAnswers(
        of items: [ValidatedItem], _ accounts: [String: UserID], in form: Form, _ counts: inout ImportCounts
    ) throws(StoreError) -> [TaskID: [NewAnswer]] {
        var answered: [TaskID: [UserID: String]] = [:]
        let rows = try query(Set(items.compactMap(\.task)).sorted()) {
            "SELECT a.task, a.annotator, a.answer_key FROM annotation a WHERE a.task IN \($0)"
        }
        for row in rows {
            let (task, annotator, key) = try row.decode(TaskID.self, UserID.self, String.self)
            answered[task, default: [:]][annotator] = key
        }
        var new: [TaskID: [NewAnswer]] = [:]
        for item in items {
            guard let task = item.task else { throw StoreError(.corrupt, "A row that was just added is missing.") }
            for answer in item.annotations {
                guard let annotator = accounts[answer.annotator] else { continue }
                if let key = answered[task]?[annotator] {
                    counts.annotationsPresent += 1
                    let isPart = form.hasGrown && FormAnswer(answer.key).isPart(of: FormAnswer(key))
                    if key != answer.key, !isPart { counts.annotationsDiffering += 1 }
                } else {
                    answered[task, default: [:]][annotator] = answer.key
                    new[task, default: []].append(NewAnswer(annotator: annotator, answer: answer, row: item.row))
                    counts.annotations += 1
                }
            }
        }
        return new
    }

    /// Inserts the answers, each with its own assignment. `knew_others` is set, because an imported answer's annotator
    /// may have seen the other answers.
    private func insert(_ answers: [TaskID: [NewAnswer]], in project: ProjectID, at: Timestamp) throws(StoreError) {
        let tasks = answers.keys.sorted()
        let assigned = try closeUnansweredAssignments(tasks, answers, at: at)
        try insert(
            tasks.flatMap { task in
                (answers[task] ?? []).filter { assigned[task]?.contains($0.annotator) != true }.map { new in
                    let time = new.answer.at ?? at
                    return [
                        project.sql, task.sql, new.annotator.sql, "answered".sql, time.sql, time.sql, 0.sql,
                    ]
                }
            }, into: "assignment", ["project", "task", "annotator", "state", "created_at", "expires_at", "place"])
        var assignments: [TaskID: [UserID: AssignmentID]] = [:]
        let assignmentRows = try query(tasks) {
            "SELECT a.task, a.annotator, a.id FROM assignment a WHERE a.task IN \($0)"
        }
        for row in assignmentRows {
            let (task, annotator, assignment) = try row.decode(TaskID.self, UserID.self, AssignmentID.self)
            assignments[task, default: [:]][annotator] = assignment
        }
        var rows: [[SQLValue]] = []
        for task in tasks {
            for new in answers[task] ?? [] {
                guard let assignment = assignments[task]?[new.annotator] else {
                    throw StoreError(.corrupt, "A row that was just added is missing.")
                }
                rows.append([
                    task.sql, new.annotator.sql, assignment.sql, new.answer.answer.sql, new.answer.key.sql,
                    (new.answer.at ?? at).sql, 1.sql,
                ])
            }
        }
        try insert(
            rows, into: "annotation",
            ["task", "annotator", "assignment", "answer", "answer_key", "submitted_at", "knew_others"])
    }

    /// Gives imported answers the unanswered assignments that their annotators have, so that an answer which is still
    /// on its way finds its task and is kept as late.
    ///
    /// - Returns: The annotators of those assignments.
    private func closeUnansweredAssignments(
        _ tasks: [TaskID], _ answers: [TaskID: [NewAnswer]], at: Timestamp
    ) throws(StoreError) -> [TaskID: Set<UserID>] {
        var closed: [TaskID: Set<UserID>] = [:]
        let rows = try query(tasks) {
            """
            SELECT a.id, a.task, a.annotator, a.state FROM assignment a
            WHERE a.task IN \($0) AND a.state <> 'answered'
            """
        }
        for row in rows {
            let (id, task, annotator, state) = try row.decode(
                AssignmentID.self, TaskID.self, UserID.self, AssignmentState.self)
            guard let new = answers[task]?.first(where: { $0.annotator == annotator }) else { continue }
            try run(
                """
                UPDATE assignment SET state = 'answered', created_at = $2, expires_at = $2, released = 0, swapped = 0,
                    prediction = NULL, withheld = NULL, holdout = NULL
                WHERE id = $1
                """, id, new.answer.at ?? at)
            if state == .live { try endLease(of: task) }
            closed[task, default: []].insert(annotator)
        }
        return closed
    }
}
