internal import Consensus
internal import QuorumCore

// A follow-up asks a task that was answered earlier only the questions that were added since. Anybody may give one. If
// they have answered the task before, it joins that answer, so that each person still has one.

extension TaskDeciding {
    /// Lets an open task be served again to those whose answers lack a question, and takes that back otherwise.
    ///
    /// - Returns: The number of leases that ended, which the caller must take off the task's count.
    func offerFollowUps(of task: TaskID, isOpen: Bool, in form: Form) throws(StoreError) -> Int {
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
            if isOpen, let answer, !form.followUps(missingFrom: FormAnswer(answer)).isEmpty {
                if state == .answered { try run("UPDATE assignment SET state = 'expired' WHERE id = $1", id) }
            } else if state != .answered {
                try run("UPDATE assignment SET state = 'answered', expires_at = $2 WHERE id = $1", id, answeredAt)
                if state == .live { leases += 1 }
            }
        }
        return leases
    }
}

extension LabelingStore.Transaction {
    /// The questions that an assignment asks, in a form that has grown.
    func questions(for assignment: Assignment, in project: Project) throws(StoreError) -> [QuestionSettings] {
        guard let task = try lockTask(assignment.task, ""), !task.isGold, task.secondLook != assignment.annotator else {
            return project.form.neededQuestions(after: nil)
        }
        let decided: String? = try fetchFirst(
            "SELECT label FROM adjudication WHERE task = $1 AND action = 'decide' AND undone_at IS NULL ORDER BY id DESC LIMIT 1",
            task.id)
        return try project.formQuestion.questions(
            toAsk: annotation(of: assignment.id)?.answer, after: countedAnswers(to: task.id), decided: decided,
            policy: project.policy.allowing(task.maxAnswers, extraAgree: task.extraAgree))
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
        _ earlier: Annotation, by answer: String, to locked: LockedAssignment, in project: Project, at: Timestamp
    ) throws(StoreError) -> (Annotation, TaskState) {
        let amended = FormAnswer(earlier.answer).amended(by: FormAnswer(answer), in: project.form).json
        try replace(earlier.answer, by: amended, in: .answers, rows: [earlier.id.value], of: project)
        try run("UPDATE assignment SET state = 'answered', expires_at = $2 WHERE id = $1", locked.assignment.id, at)
        if locked.state == .live { try endLease(of: locked.task.id) }
        audit(
            "annotation.amended", "annotation \(earlier.id)", detail: "task \(earlier.task)", by: earlier.annotator,
            at: at)
        let state = try decide([locked.task], in: project, at: at)[locked.task.id] ?? locked.task.state
        return (try annotation(of: locked.assignment.id) ?? earlier, state)
    }
}
