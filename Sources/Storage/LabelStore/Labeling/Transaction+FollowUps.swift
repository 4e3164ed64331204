internal import Consensus
package import QuorumCore

// A follow-up asks a task that was answered earlier only the questions that were added since. Anybody may give one. If
// they have answered the task before, it joins that answer, so that each person still has one.

extension TaskDeciding {
    func openQuestions(of task: TaskID, in project: Project, policy: QuorumPolicy) throws(StoreError)
        -> [QuestionSettings]
    {
        let (begunAt, decided) = try progress(of: task)
        return try project.formQuestion.openQuestions(
            after: countedAnswers(to: task), begunAt: begunAt, decided: decided, policy: policy)
    }

    /// The time of the task's first answer, and the label that an expert last gave it.
    fileprivate func progress(of task: TaskID) throws(StoreError) -> (begunAt: Timestamp?, decided: String?) {
        let decided: String? = try fetchFirst(
            "SELECT label FROM adjudication WHERE task = $1 AND action = 'decide' AND undone_at IS NULL ORDER BY id DESC LIMIT 1",
            task)
        let begunAt: Timestamp? = try fetchFirst(
            "SELECT submitted_at FROM annotation WHERE task = $1 ORDER BY id LIMIT 1", task)
        return (begunAt, decided)
    }

    /// The tasks whose label lacks a follow-up. Gold answers and accepted predictions may.
    func tasksWithPartialLabels(among tasks: [TaskID], in form: Form) throws(StoreError) -> [TaskID] {
        guard !form.followUps.isEmpty else { return [] }
        return try query(tasks, after: [ConsensusLabel.predicted]) {
            """
            SELECT t.id, d.label FROM task t JOIN consensus d ON d.task = t.id
            WHERE t.id IN \($0) AND t.gold = 0 AND d.method <> $1 AND \(Eligibility.hasContent)
            """
        }.decodeAll(TaskID.self, String.self).filter { !form.followUps(missingFrom: FormAnswer($1)).isEmpty }.map(\.0)
    }

    /// A new label, with what the present one says to the retired questions that it does not mention.
    func withRetiredValues(_ label: String, of task: TaskID, in form: Form) throws(StoreError) -> String {
        let retired = form.questions.filter(\.isRetired)
        guard !retired.isEmpty, var members = JSONTree(label)?.members,
            let present: String = try fetchFirst("SELECT label FROM consensus WHERE task = $1", task)
        else { return label }
        let old = FormAnswer(present).members
        for question in retired where members[question.name] == nil {
            guard form.parents(of: question).allSatisfy({ members[$0.name] == old[$0.name] }) else { continue }
            members[question.name] = old[question.name]
        }
        return JSONTree.object(members).json
    }

    /// Lets a task be served again to those whose answers lack one of its open questions, and takes that back otherwise.
    ///
    /// - Returns: The number of leases that ended, which the caller must take off the task's count.
    func offer(_ open: [QuestionSettings], of task: TaskID, in form: Form) throws(StoreError) -> Int {
        var leases = 0
        for row in try all(
            """
            SELECT s.id, s.state, CASE WHEN a.pause IS NULL THEN a.answer END, a.submitted_at
            FROM annotation a JOIN assignment s ON s.id = a.assignment
            WHERE a.task = $1
            """, task)
        {
            let (id, state, answer, answeredAt) = try row.decode(
                AssignmentID.self, AssignmentState.self, String?.self, Timestamp.self)
            if let answer = answer.map(FormAnswer.init),
                open.contains(where: { $0.isVoted && !answer.covers($0, of: form) })
            {
                if state == .answered { try run("UPDATE assignment SET state = 'expired' WHERE id = $1", id) }
            } else if state != .answered {
                try run("UPDATE assignment SET state = 'answered', expires_at = $2 WHERE id = $1", id, answeredAt)
                if state == .live { leases += 1 }
            }
        }
        return leases
    }
}

extension LabelingStore {
    /// What is already decided in the tasks that wait for a follow-up. It reveals nothing about a question that is still asked.
    package func partialLabels(of tasks: [TaskDetail], in project: Project) async throws(StoreError) -> [TaskID: String]
    {
        guard !project.form.followUps.isEmpty else { return [:] }
        return try await read { (db) throws(StoreError) in
            var labels: [TaskID: String] = [:]
            let question = project.formQuestion
            for detail in tasks where detail.task.state == .open || detail.task.state == .contested {
                let task = detail.task
                let (begunAt, decided) = try db.progress(of: task.id)
                // The decision may still need another expert's confirmation.
                if decided != nil, task.state == .contested, project.adjudication.experts > 1 { continue }
                let answers = try db.withPresentLabels(db.countedAnswers(to: task.id), in: project)
                let policy = project.policy.allowing(task.maxAnswers, extraAgree: detail.extraAgree)
                labels[task.id] =
                    question.settledRounds(after: answers, begunAt: begunAt, decided: decided, policy: policy)?.json
            }
            return labels
        }
    }
}

extension ProjectReading {
    /// SQL condition: the assignment has an answer. While it is offered for a follow-up, its state does not show that.
    func isAnswered(_ assignment: String, in project: ProjectID) throws(StoreError) -> String {
        let json: String? = try fetchFirst("SELECT form FROM project WHERE id = $1 AND form IS NOT NULL", project)
        return try Form.stored(json)?.followUps.isEmpty ?? true
            ? "\(assignment).state = 'answered'"
            : "EXISTS (SELECT 1 FROM annotation n WHERE n.assignment = \(assignment).id)"
    }
}

extension LabelingStore.Transaction {
    /// The questions that an assignment asks, in a form that has grown.
    func questions(for assignment: Assignment, in project: Project) throws(StoreError) -> [QuestionSettings] {
        guard let task = try lockTask(assignment.task, ""), !task.isGold, task.secondLook != assignment.annotator else {
            return project.form.neededQuestions(after: nil)
        }
        let open = try openQuestions(
            of: task.id, in: project, policy: project.policy.allowing(task.maxAnswers, extraAgree: task.extraAgree))
        guard let own = try annotation(of: assignment.id).map({ FormAnswer($0.answer) }) else { return open }
        return open.filter { !own.covers($0, of: project.form) }
    }

    /// The questions that an answer to the assignment must have, or nil for all.
    func requiredQuestions(of locked: LockedAssignment, in project: Project) throws(StoreError) -> Set<String>? {
        guard project.form.hasGrown else { return nil }
        guard locked.state != .answered else { return [] }
        var asked = try questions(for: locked.assignment, in: project)
        if try annotation(of: locked.assignment.id) == nil {
            // A question that was added after the task was served may not have been shown.
            let servedAt: Timestamp = try fetchOne(
                "SELECT created_at FROM assignment WHERE id = $1", locked.assignment.id)
            let shown = asked.filter { $0.addedAt ?? servedAt <= servedAt }
            if !shown.isEmpty { asked = shown }
        }
        return Set(asked.map(\.name))
    }

    /// Adds a follow-up to its author's earlier answer, and decides the task.
    func amend(
        _ earlier: Annotation, by answer: String, to locked: LockedAssignment, in project: Project,
        answeredAt: Timestamp, at: Timestamp
    ) throws(StoreError) -> (Annotation, TaskState) {
        let amended = FormAnswer(earlier.answer).amended(by: FormAnswer(answer), in: project.form).json
        try replace(earlier.answer, by: amended, in: .answers, rows: [earlier.id.value], of: project)
        try run(
            "UPDATE assignment SET state = 'answered', expires_at = $2 WHERE id = $1", locked.assignment.id, answeredAt)
        if locked.state == .live { try endLease(of: locked.task.id) }
        audit(
            "annotation.amended", "annotation \(earlier.id)", detail: "task \(earlier.task)", by: earlier.annotator,
            at: at)
        let state = try decide([locked.task], in: project, at: at)[locked.task.id] ?? locked.task.state
        return (try annotation(of: locked.assignment.id) ?? earlier, state)
    }

    /// Takes the questions that last joined an answer out of it again, and leases the task to its author for them.
    func retract(
        _ questions: [QuestionSettings], from annotation: Annotation, of locked: LockedAssignment,
        as reason: UncountedAnswer.Reason, in project: Project, until expiresAt: Timestamp, at: Timestamp
    ) throws(StoreError) {
        let (task, answer) = (locked.task, FormAnswer(annotation.answer))
        let others = project.questions.filter { !questions.contains($0) }
        try record(
            UncountedAnswer(
                annotator: annotation.annotator, answer: answer.without(others).json, reason: reason,
                submittedAt: locked.assignment.expiresAt, recordedAt: at), to: task)
        try run("DELETE FROM consensus WHERE task = $1", task.id)
        try replace(
            annotation.answer, by: answer.without(questions).json, in: .answers, rows: [annotation.id.value],
            of: project)
        try run(
            "UPDATE assignment SET state = 'live', place = NULL, expires_at = $2 WHERE id = $1", locked.assignment.id,
            expiresAt)
        try run("UPDATE task SET state = 'open', leases = leases + 1 WHERE id = $1", task.id)
        audit(
            "annotation.\(reason.rawValue)", "annotation \(annotation.id)", detail: "task \(task.id)",
            by: annotation.annotator, at: at)
    }
}
