internal import Consensus
package import QuorumCore
package import ServiceRecords

/// How long an author can change any answer.
private let undoPeriod = Duration.seconds(10 * 60)
/// The number of an author's last answers in a project that they can change after that.
private let changeableCount = 50

/// SQL condition: an expert or an accepted prediction has had a say about `task t`.
private let isReviewed = """
    (EXISTS (SELECT 1 FROM adjudication o WHERE o.task = t.id AND o.undone_at IS NULL AND o.action <> 'more_votes')
     OR EXISTS (SELECT 1 FROM spot_check k WHERE k.task = t.id AND k.checked_at IS NOT NULL)
     OR \(Respelling.hasChangedLabel)
     OR EXISTS (SELECT 1 FROM consensus d WHERE d.task = t.id
                AND d.method IN ('\(ConsensusLabel.adjudicated)', '\(ConsensusLabel.predicted)')))
    """

/// What an author may still do with an answer.
package enum AnswerChange: Sendable {
    case nothing
    /// A version may refer to the answer, or its author can no longer lease the task, so its row has to stay.
    case correction
    case correctionOrWithdrawal
}

extension LabelingStore {
    /// Returns all tasks whose state the annotator may still be able to sway by changing an answer, and some more.
    /// Nothing that they are shown may depend on these tasks' labels.
    package func swayableTasks(
        of annotator: UserID, in project: ProjectID, at: Timestamp
    ) async throws(StoreError) -> Set<TaskID> {
        try await read { (db) throws(StoreError) in
            let answered = "FROM assignment WHERE project = $1 AND annotator = $2 AND state = 'answered'"
            let rows = try db.all(
                """
                SELECT task \(answered) AND expires_at >= (
                    SELECT MIN(expires_at) FROM (
                        SELECT expires_at \(answered) ORDER BY expires_at DESC LIMIT \(changeableCount)) s)
                UNION SELECT task \(answered) AND expires_at > $3
                UNION SELECT task FROM uncounted_answer WHERE project = $1 AND annotator = $2 AND reason = 'withdrawn'
                """, project, annotator, at.advanced(by: .zero - undoPeriod))
            return try Set(rows.decodeAll(TaskID.self))
        }
    }
}

extension LabelingStore.Transaction {
    /// Whether an answer can stop counting: it was given in Quorum, no version or expert depends on it, and its author
    /// may still answer the task.
    func isRetractable(
        _ annotation: Annotation, to task: LockedTask, by author: LockedAnnotator, at: Timestamp
    ) throws(StoreError) -> Bool {
        let questions = author.form.set(coveredBy: annotation.answer)
        guard task.secondLook != author.id else { return false }
        guard try obstacle(to: task, asking: questions, for: author, isHeld: true, at: at) == nil else { return false }
        guard try isUnreviewedVote(annotation) else { return false }
        return try !exists("SELECT 1 FROM version_vote WHERE annotation = $1 LIMIT 1", annotation.id)
    }

    private func isUnreviewedVote(_ annotation: Annotation) throws(StoreError) -> Bool {
        // A first answer that is not known to be blind was imported.
        try exists(
            """
            SELECT 1 FROM annotation a JOIN task t ON t.id = a.task
            WHERE a.id = $1 AND a.pause IS NULL AND t.discarded = 0 AND NOT \(isReviewed)
            AND (a.knew_others = 0 OR \(UncountedAnswer.exists(task: "a.task", annotator: "a.annotator", questions: "a.questions")))
            """, annotation.id)
    }

    /// How the author may change an answer.
    ///
    /// This must not depend on the other answers, or trying one's own would reveal them. A freeze or a pause therefore
    /// affects all earlier answers, although it only touches those to settled or to unsettled tasks.
    func allowedChange(
        of annotation: Annotation, to task: LockedTask, by author: LockedAnnotator, in project: Project, at: Timestamp
    ) throws(StoreError) -> AnswerChange {
        if task.isGold, project.gold.givesFeedback { return .nothing }
        let answeredAt = annotation.submittedAt
        let (laterVersions, laterPauses, laterAnswers) = try one(
            """
            SELECT (SELECT COUNT(*) FROM version WHERE project = $1 AND created_at >= $3),
                   (SELECT COUNT(*) FROM pause WHERE project = $1 AND annotator = $2 AND created_at >= $3),
                (SELECT COUNT(*) FROM (
                    SELECT 1 FROM assignment WHERE project = $1 AND annotator = $2 AND state = 'answered'
                    AND expires_at > $3 LIMIT \(changeableCount)) s)
            """, project.id, author.id, answeredAt
        ).decode(Int.self, Int.self, Int.self)
        let isRecent = at < answeredAt.advanced(by: undoPeriod) || laterAnswers < changeableCount
        guard isRecent, laterPauses == 0 else { return .nothing }
        if laterVersions == 0, try isRetractable(annotation, to: task, by: author, at: at) {
            return .correctionOrWithdrawal
        }
        guard task.secondLook != author.id,
            try mayCorrect(project.form.set(coveredBy: annotation.answer), of: task, author, at: at),
            try isUnreviewedVote(annotation)
        else { return .nothing }
        return .correction
    }

    /// Corrects an answer in its row, and decides the task again. Versions keep the vote that they were frozen with.
    func correctInPlace(
        _ earlier: Annotation, to answer: String, of locked: LockedAssignment, in project: Project, at: Timestamp
    ) throws(StoreError) -> Annotation {
        let task = locked.task
        let author = earlier.annotator
        _ = try voteKey(of: answer, in: project)
        try stopCounting(earlier, to: task, as: .corrected, in: project.form, at: at)
        try run(
            """
            UPDATE version_vote SET frozen_knew_others = (SELECT knew_others FROM annotation WHERE id = $1)
            WHERE annotation = $1 AND frozen_knew_others IS NULL
            """, earlier.id)
        try replace(earlier.answer, by: answer, in: .answers, rows: [earlier.id.value], of: project)
        if case let questions = project.form.set(coveredBy: answer),
            questions != project.form.set(coveredBy: earlier.answer)
        {
            try run("UPDATE annotation SET questions = $2 WHERE id = $1", earlier.id, questions)
            try markIfInformed(earlier.id)
        }
        try markIfNotBlind(earlier.id, of: locked)
        audit("annotation.corrected", "annotation \(earlier.id)", detail: "task \(task.id)", by: author, at: at)
        let corrected = try annotation(of: locked.assignment.id) ?? earlier
        if task.isGold {
            try run("DELETE FROM gold_answer WHERE annotation = $1", earlier.id)
            try grade(corrected, in: project, at: at)
        } else {
            try decideAgain(task, in: project, by: author, at: at)
        }
        return corrected
    }

    /// Whether the annotator withdrew their answer from a task that the other votes settle without it. They may answer
    /// again, as if they still had the lease, because a refusal would tell them that the others agree.
    func isWithdrawnFromSettledTask(_ locked: LockedAssignment) throws(StoreError) -> Bool {
        let task = locked.task
        guard task.state == .settled, !task.isGold, task.answers < task.maxAnswers else { return false }
        return try exists(
            """
            SELECT 1 FROM task t JOIN uncounted_answer u ON u.task = t.id
            WHERE t.id = $1 AND u.annotator = $2 AND u.reason = 'withdrawn' AND (u.questions & $3) <> 0
                AND NOT \(isReviewed)
            """, task.id, locked.assignment.annotator, locked.questions)
    }

    /// Marks a second answer as not blind if its author could see how the task took the first: they may see results,
    /// such as a task's state, and somebody else has answered.
    func markIfNotBlind(_ annotation: AnnotationID, of locked: LockedAssignment) throws(StoreError) {
        guard try isAllowed(locked.assignment.annotator, to: .results, in: locked.task.project) else { return }
        try run(
            """
            UPDATE annotation SET knew_others = 1
            WHERE id = $1 AND EXISTS (
                SELECT 1 FROM annotation o WHERE o.task = $2 AND o.id <> $1 AND (o.questions & annotation.questions) <> 0)
            """, annotation, locked.task.id)
    }

    /// Marks an answer that goes beyond its round as not blind, if its author has read the answers to those questions.
    func markIfInformed(_ annotation: AnnotationID) throws(StoreError) {
        try run(
            """
            UPDATE annotation SET knew_others = 1 WHERE id = $1 AND EXISTS (
                SELECT 1 FROM task t WHERE t.id = annotation.task
                AND \(Eligibility.hasSeenAnswers("annotation.annotator", to: "annotation.questions")))
            """, annotation)
    }

    /// Whether the user has a permission in the project, by their role or as an admin.
    func isAllowed(_ user: UserID, to permission: Permission, in project: ProjectID) throws(StoreError) -> Bool {
        if try role(of: user, in: project)?.may(permission) == true { return true }
        return try exists("SELECT 1 FROM account WHERE id = $1 AND role = 'admin'", user)
    }

    /// Whether the questions of an answer would need another one without it. If not, its author could not answer again.
    func isOpen(_ task: LockedTask, without annotation: Annotation, in project: Project) throws(StoreError) -> Bool {
        let form = project.form
        var history = TaskHistory()
        history.answers = try joinedAnswers(
            where: "a.task = $1 AND a.id <> $2 AND a.pause IS NULL", task.id, annotation.id)
        let extraSlots = form.hasGrown ? form.extraSlots(after: history.answers.map { FormAnswer($0.answer) }) : 0
        let policy = project.policy.allowing(
            max(task.maxAnswers, project.policy.max + extraSlots), extraAgree: task.extraAgree)
        guard form.hasGrown else {
            return TaskVerdict(history, of: project.question, policy: policy, experts: project.adjudication.experts)
                .state == .open
        }
        return project.formQuestion.isOpen(
            form.set(coveredBy: annotation.answer), after: history.answers, policy: policy)
    }

    /// Moves an answer to the task's record, leases the task to its author again and decides it without the answer.
    /// The lease ends if the other answers settle the task.
    ///
    /// The answer must be retractable. Its row is deleted rather than updated, so that a version that is being frozen
    /// from an earlier snapshot fails its foreign key and starts again.
    func retract(
        _ annotation: Annotation, of locked: LockedAssignment, as reason: UncountedAnswer.Reason, in project: Project,
        by actor: UserID, until expiresAt: Timestamp, at: Timestamp
    ) throws(StoreError) {
        let task = locked.task
        try stopCounting(annotation, to: task, as: reason, in: project.form, at: at)
        try run("DELETE FROM gold_answer WHERE annotation = $1", annotation.id)
        try run("DELETE FROM annotation WHERE id = $1", annotation.id)
        try run(
            "UPDATE assignment SET state = 'live', place = NULL, expires_at = $2 WHERE id = $1", locked.assignment.id,
            expiresAt)
        audit(
            "annotation.\(reason.rawValue)", "annotation \(annotation.id)", detail: "task \(task.id)", by: actor, at: at
        )
        guard !task.isGold else { return }
        try run("UPDATE task SET state = 'open', answers = answers - 1, leases = leases + 1 WHERE id = $1", task.id)
        try decideAgain(task, in: project, by: actor, at: at)
    }

    /// Puts an answer into the task's record, and removes the label that may rest on it.
    private func stopCounting(
        _ annotation: Annotation, to task: LockedTask, as reason: UncountedAnswer.Reason, in form: Form, at: Timestamp
    ) throws(StoreError) {
        let questions = form.set(coveredBy: annotation.answer)
        try record(
            UncountedAnswer(
                annotator: annotation.annotator, answer: annotation.answer, reason: reason,
                submittedAt: annotation.submittedAt, recordedAt: at), to: questions, of: task)
        try forgetFormerSpellings(of: annotation)
        guard !task.isGold else { return }
        // The label goes first, because its tally depends on the answers behind it (see `Schema.v33Tallies`).
        try run("DELETE FROM consensus WHERE task = $1", task.id)
        if form.hasGrown { try unsettle(questions, of: task.id) }
    }

    private func decideAgain(_ task: LockedTask, in project: Project, by actor: UserID, at: Timestamp)
        throws(StoreError)
    {
        let state = try decide([task], in: project, by: actor, at: at)[task.id]
        // A task that stays settled may have another label.
        if task.state == .settled, state == .settled {
            try enqueueWebhookEvent(.settled, of: task.id, in: project.id, at: at)
        }
    }

    func annotation(of assignment: AssignmentID) throws(StoreError) -> Annotation? {
        try fetchFirst("SELECT \(Annotation.columns) FROM annotation a WHERE a.assignment = $1", assignment)
    }
}
