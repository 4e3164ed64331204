internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// An imported answer that is not stored yet.
private struct NewAnswer {
    let annotator: UserID
    let answer: KeyedAnswer
    let questions: QuestionSet
    let submittedAt: Timestamp
    /// Whether its author has no other answer to the task.
    let isFirst: Bool
    let row: Int

    var round: Round { Round(annotator: annotator, questions: questions) }
}

/// What tells the assignments of a task apart.
private struct Round: Hashable {
    let annotator: UserID
    let questions: QuestionSet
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
        var answers = try newAnswers(of: annotatedItems, accounts, in: project, &counts, at: at)
        for id in answers.keys.sorted() {
            guard let task = tasks[id], let new = answers[id] else { continue }
            guard task.answers + task.leases + new.count(where: \.isFirst) <= QuorumPolicy.answerLimit else {
                throw StoreError(
                    .invalid, "A task can have at most \(QuorumPolicy.answerLimit) answers; leave some out.",
                    field: "annotator", row: new[0].row)
            }
        }
        answers = answers.filter { !$0.value.isEmpty }
        try insert(answers, in: project.id)
        let answered = answers.keys.compactMap { tasks[$0] }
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
        var support: [TaskID: Int] = [:]
        var rivals: [TaskID: Int] = [:]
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

    /// Returns what each annotator says to the questions that they have not answered yet.
    private func newAnswers(
        of items: [ValidatedItem], _ accounts: [String: UserID], in project: Project, _ counts: inout ImportCounts,
        at: Timestamp
    ) throws(StoreError) -> [TaskID: [NewAnswer]] {
        let form = project.form
        var answered: [TaskID: [UserID: (key: String, questions: QuestionSet)]] = [:]
        func remember(_ key: String, _ questions: QuestionSet, by annotator: UserID, to task: TaskID) {
            let earlier = answered[task]?[annotator]
            let joined = earlier.map { FormAnswer($0.key).joined(with: FormAnswer(key), in: form).json }
            answered[task, default: [:]][annotator] = (joined ?? key, questions.union(earlier?.questions ?? []))
        }
        let rows = try query(Set(items.compactMap(\.task)).sorted()) {
            "SELECT a.task, a.annotator, a.answer_key, a.questions FROM annotation a WHERE a.task IN \($0)"
        }
        for row in rows {
            let (task, annotator, key, questions) = try row.decode(
                TaskID.self, UserID.self, String.self, QuestionSet.self)
            remember(key, questions, by: annotator, to: task)
        }
        var new: [TaskID: [NewAnswer]] = [:]
        for item in items {
            guard let task = item.task else { throw StoreError(.corrupt, "A row that was just added is missing.") }
            for given in item.annotations {
                guard let annotator = accounts[given.annotator] else { continue }
                let earlier = answered[task]?[annotator]
                let questions = form.set(coveredBy: given.answer).subtracting(earlier?.questions ?? [])
                var answer: KeyedAnswer = (given.answer, given.key)
                if let earlier {
                    let isPart =
                        form.hasGrown
                        && FormAnswer(given.key).without(form.questions(in: questions)).isPart(
                            of: FormAnswer(earlier.key))
                    if earlier.key != given.key, !isPart { counts.annotationsDiffering += 1 }
                    guard !questions.isEmpty else {
                        counts.annotationsPresent += 1
                        continue
                    }
                    let rest = FormAnswer(given.answer).without(form.questions(in: earlier.questions)).json
                    answer = (rest, project.key(of: rest))
                }
                remember(answer.key, questions, by: annotator, to: task)
                new[task, default: []].append(
                    NewAnswer(
                        annotator: annotator, answer: answer, questions: questions, submittedAt: given.at ?? at,
                        isFirst: earlier == nil, row: item.row))
                counts.annotations += 1
            }
        }
        return new
    }

    /// Inserts the answers, each with its own assignment. `knew_others` is set, because an imported answer's annotator
    /// may have seen the other answers.
    private func insert(_ answers: [TaskID: [NewAnswer]], in project: ProjectID) throws(StoreError) {
        let tasks = answers.keys.sorted()
        let assigned = try closeUnansweredAssignments(tasks, answers)
        try insert(
            tasks.flatMap { task in
                (answers[task] ?? []).filter { assigned[task]?.contains($0.round) != true }.map { new in
                    let time = new.submittedAt
                    return [
                        project.sql, task.sql, new.annotator.sql, "answered".sql, time.sql, time.sql, 0.sql,
                        new.questions.sql,
                    ]
                }
            }, into: "assignment",
            ["project", "task", "annotator", "state", "created_at", "expires_at", "place", "questions"])
        var assignments: [TaskID: [Round: AssignmentID]] = [:]
        let assignmentRows = try query(tasks) {
            "SELECT a.task, a.annotator, a.questions, a.id FROM assignment a WHERE a.task IN \($0)"
        }
        for row in assignmentRows {
            let (task, annotator, questions, assignment) = try row.decode(
                TaskID.self, UserID.self, QuestionSet.self, AssignmentID.self)
            assignments[task, default: [:]][Round(annotator: annotator, questions: questions)] = assignment
        }
        var rows: [[SQLValue]] = []
        for task in tasks {
            for new in answers[task] ?? [] {
                guard let assignment = assignments[task]?[new.round] else {
                    throw StoreError(.corrupt, "A row that was just added is missing.")
                }
                rows.append([
                    task.sql, new.annotator.sql, assignment.sql, new.answer.answer.sql, new.answer.key.sql,
                    new.submittedAt.sql, 1.sql, new.questions.sql,
                ])
            }
        }
        try insert(
            rows, into: "annotation",
            ["task", "annotator", "assignment", "answer", "answer_key", "submitted_at", "knew_others", "questions"])
    }

    /// Gives imported answers the unanswered assignments that their annotators have, so that an answer which is still
    /// on its way finds its task and is kept as late.
    ///
    /// - Returns: The rounds of those assignments.
    private func closeUnansweredAssignments(
        _ tasks: [TaskID], _ answers: [TaskID: [NewAnswer]]
    ) throws(StoreError) -> [TaskID: Set<Round>] {
        var closed: [TaskID: Set<Round>] = [:]
        let rows = try query(tasks) {
            """
            SELECT a.annotator, a.questions, a.id, a.task, a.state FROM assignment a
            WHERE a.task IN \($0) AND a.state <> 'answered'
            """
        }
        for var row in rows {
            let round = try Round(annotator: row.next(), questions: row.next())
            let (id, task, state) = try row.decode(AssignmentID.self, TaskID.self, AssignmentState.self)
            guard let new = answers[task]?.first(where: { $0.round == round }) else { continue }
            try run(
                """
                UPDATE assignment SET state = 'answered', created_at = $2, expires_at = $2, released = 0, swapped = 0,
                    prediction = NULL, withheld = NULL, holdout = NULL
                WHERE id = $1
                """, id, new.submittedAt)
            if state == .live { try endLease(of: task) }
            closed[task, default: []].insert(round)
        }
        return closed
    }
}
