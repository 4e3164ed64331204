internal import Consensus
package import QuorumCore
package import ServiceRecords

extension LabelingStore {
    /// Stores an answer, decides the task and serves the next tasks in one transaction.
    ///
    /// Submitting the same answer again returns the original result, so clients can safely retry. An answer after the
    /// lease expired still counts if a slot is free. Otherwise it is refused, but kept in the task's record.
    ///
    /// - Parameters:
    ///   - task: The task that the answer is meant for, if the client names it.
    ///   - isSwapped: Whether the annotator saw a comparison with `b` first.
    ///   - serving: How to serve the next tasks, or nil to serve none.
    /// - Throws: `.invalid` for an invalid answer, `.conflict` for a different second answer, `.leaseExpired` if
    ///   another annotator took the slot, or `.taskClosed` if the task is decided.
    package func submit(
        _ id: AssignmentID, task: TaskID? = nil, by annotator: UserID, answer: String, isSwapped: Bool = false,
        serving: ServeOptions? = nil, at: Timestamp
    ) async throws(StoreError) -> Submission {
        let (submission, hasPaused) = try await keepingLateAnswer(answer, to: id, task: task, by: annotator, at: at) {
            (db) throws(StoreError) -> (Submission, Bool) in
            db.sharedSettings?.join()
            // Lock order: annotator before task. This also makes a concurrent pause wait for the answer.
            var lockedAnnotator = try db.lockAnnotator(annotator, ofAssignment: id)
            let locked = try db.lockAssignment(id, of: annotator, task: task)
            let project = try db.project(locked.task.project)
            let answer = try db.canonicalAnswer(answer, to: locked, in: project)
            if locked.state != .answered {
                try db.requireAnswerable(locked, by: lockedAnnotator, at: at)
                try db.requireAsCommitted(answer, to: locked, in: project)
                try db.rejectRepeat(ofReturned: answer, to: locked)
                try db.recordSides(isSwapped: isSwapped, of: id, in: project)
            }
            let (annotation, state) = try db.store(answer, to: locked, in: project, at: at)
            var served: [ServedTask] = []
            // A wrong answer to a gold task may have paused the annotator.
            if locked.task.isGold { lockedAnnotator = try db.lockAnnotator(annotator, ofAssignment: id) }
            if let serving {
                if db.dialect.hasSingleWriter {
                    _ = try db.expireLeases(in: locked.task.project, at: at)
                }
                served = try db.serve(lockedAnnotator, serving, waits: false, at: at)
            }
            let givesFeedback = locked.task.isGold && project.gold.givesFeedback
            if givesFeedback { try db.recordViewing(ofGold: annotation) }
            let submission = Submission(
                annotation: annotation, taskState: state, served: served,
                feedback: try givesFeedback ? db.feedback(on: annotation.id) : nil)
            return (submission, lockedAnnotator.isPaused)
        }
        // The answer is saved whatever happens here, and maintenance retries.
        if hasPaused, let revocationLog = database.revocationLog {
            try? await ErasureStore(database: database).publishRevocations(to: revocationLog)
        }
        return submission
    }
}

extension StoreError {
    fileprivate static let alreadyAnswered = StoreError(
        .conflict, "You already have a different answer to this task, so this one is kept but does not count.")
}

extension Project {
    /// The normalised form of a canonical answer, by which it is compared.
    package func key(of answer: String) -> String {
        question.key(of: answer)
    }

    /// - Throws: `.invalid` if nothing is left of the label once it is normalised.
    func key(ofLabel label: String) throws(StoreError) -> String {
        let key = key(of: label)
        guard !key.isEmpty else { throw StoreError(.invalid, "The label has no visible characters; enter it again.") }
        return key
    }
}

extension QuorumPolicy {
    /// Returns the policy with a task's own answer limit and quorum, both capped at `answerLimit`.
    package func allowing(_ answers: Int, extraAgree: Int) -> QuorumPolicy {
        QuorumPolicy(clampingAgree: agree + extraAgree, max: answers, matching: Matching(self))
    }
}

extension TaskDeciding {
    /// Validates an answer and returns its canonical form.
    ///
    /// - Throws: `.invalid` with the offending field of `answer`.
    func canonicalAnswer(
        _ answer: String, as purpose: AnswerContext.Purpose = .vote, to task: TaskID, in project: Project,
        asked: Set<String>? = nil
    ) throws(StoreError) -> String {
        let question = project.question
        let answer = try purpose == .label ? withRetiredValues(answer, of: task, in: project.form) : answer
        var context = try answerContext(of: task, for: question, as: purpose)
        context.asked = asked ?? context.asked
        let canonical: String
        if let valid = try? question.canonical(answer, in: context) {
            canonical = valid
        } else {
            canonical = try canonicalAnswer(withFormerLabels: answer, in: context, to: task, in: project)
        }
        return purpose == .label ? project.label(from: canonical) : canonical
    }
}

extension LabelingStore.Transaction {
    fileprivate func store(
        _ answer: String, to locked: LockedAssignment, in project: Project, at: Timestamp
    ) throws(StoreError) -> (Annotation, TaskState) {
        if locked.state == .answered { return try replay(answer, to: locked, in: project.form) }
        if locked.isSecondLook { return try addSecondAnswer(answer, to: locked, in: project, at: at) }
        guard let own = try ownPart(of: answer, to: locked, in: project.form) else { throw .alreadyAnswered }
        return try add(own, to: locked, in: project, submittedAt: at, at: at)
    }

    /// Returns the original result for a repeated submission.
    private func replay(
        _ answer: String, to locked: LockedAssignment, in form: Form
    ) throws(StoreError) -> (Annotation, TaskState) {
        let row = try one(
            "SELECT \(Annotation.columns) FROM annotation a WHERE a.assignment = $1", locked.assignment.id)
        let annotation = try row.decode(Annotation.self)
        if try secondAnswer(to: locked.task, by: annotation.annotator)?.answer == answer {
            return (annotation.saying(answer), locked.task.state)
        }
        if annotation.answer != answer {
            // The stored answer also marks the questions that were left blank.
            let own = try ownPart(of: answer, to: locked, in: form) ?? answer
            guard form.hasGrown,
                FormAnswer(own).members == FormAnswer(annotation.answer).members
            else { throw .alreadyAnswered }
        }
        return (annotation, locked.task.isGold ? .open : locked.task.state)
    }

    /// Stores an answer in canonical form, and decides the task or grades the answer. Its author must be eligible.
    func add(
        _ answer: String, to locked: LockedAssignment, in project: Project, submittedAt: Timestamp, at: Timestamp
    ) throws(StoreError) -> (Annotation, TaskState) {
        try run(
            "UPDATE assignment SET state = 'answered', expires_at = $2 WHERE id = $1", locked.assignment.id, submittedAt
        )
        // A label's tally depends on the answers behind it, so an existing label is stored again after this one.
        let label: StoredLabel? =
            try locked.task.state == .settled && !locked.task.isGold ? takeLabel(of: locked.task.id) : nil
        let annotation = try insert(answer, to: locked, in: project, at: submittedAt)
        if let label { try insert(label) }
        audit(
            "annotation.submitted", "annotation \(annotation.id)", detail: "task \(annotation.task)",
            by: annotation.annotator, at: at)
        guard locked.task.isGold else {
            return (annotation, try decide(locked, in: project, with: annotation, at: at))
        }
        try grade(annotation, in: project, at: at)
        // Report a gold task as open, so that it looks like any other.
        return (annotation, .open)
    }

    func voteKey(of answer: String, in project: Project) throws(StoreError) -> String {
        let key = project.key(of: answer)
        guard !key.isEmpty else { throw StoreError(.invalid, "The answer has no visible characters; enter it again.") }
        return key
    }

    private func takeLabel(of task: TaskID) throws(StoreError) -> StoredLabel? {
        let row = try first("SELECT \(StoredLabel.columns) FROM consensus d WHERE d.task = $1", task)
        try run("DELETE FROM consensus WHERE task = $1", task)
        return try row?.decode(StoredLabel.self)
    }

    private func insert(
        _ answer: String, to locked: LockedAssignment, in project: Project, at: Timestamp
    ) throws(StoreError) -> Annotation {
        let key = try voteKey(of: answer, in: project)
        let questions = project.form.set(coveredBy: answer)
        let (id, isSecondAttempt) = try one(
            """
            INSERT INTO annotation (task, annotator, assignment, answer, answer_key, submitted_at, questions, prediction)
            VALUES ($1, $2, $3, $4, $5, $6, $7, (SELECT prediction FROM assignment WHERE id = $3))
            RETURNING id, CASE WHEN \(UncountedAnswer.exists(task: "$1", annotator: "$2", questions: "$7")) THEN 1 ELSE 0 END
            """, locked.task.id, locked.assignment.annotator, locked.assignment.id, answer, key, at, questions
        ).decode(AnnotationID.self, Bool.self)
        if isSecondAttempt { try markIfNotBlind(id, of: locked) }
        if !locked.questions.contains(questions) { try markIfInformed(id) }
        return Annotation(
            id: id, task: locked.task.id, annotator: locked.assignment.annotator, answer: answer, key: key,
            submittedAt: at)
    }

    /// Counts an answer that was just added, and decides the task.
    private func decide(
        _ locked: LockedAssignment, in project: Project, with annotation: Annotation, at: Timestamp
    ) throws(StoreError) -> TaskState {
        let task = locked.task
        guard task.state == .open, task.secondLook == nil, !project.form.hasGrown else {
            if locked.state == .live { try endLease(of: task.id) }
            return try decide([task], in: project, at: at)[task.id] ?? task.state
        }
        // Fast path: the task was open before this answer, so only its answers need to be read.
        var history = TaskHistory()
        history.answers =
            try task.answers > 0
            ? withPresentLabels(countedAnswers(to: task.id), in: project)
            : [(answer: annotation.answer, key: annotation.key)]
        // The earlier answers are known to have left the task open.
        history.openPrefixLength = task.answers
        let verdict = try DeferredVote.verdict(
            on: history, in: project, policy: project.policy.allowing(task.maxAnswers, extraAgree: task.extraAgree),
            deferringTo: open.deferredVote)
        var counters = task.counters
        counters.answers += 1
        if locked.state == .live { counters.leases -= 1 }
        counters.state = verdict.state
        counters.wanted = verdict.wanted
        try endLeases(of: task.id, &counters)
        try set(task, to: counters)
        try insertLabel(verdict.label, of: task.id, at: at)
        if verdict.state != .open {
            audit("task.\(verdict.state.rawValue)", "task \(task.id)", by: nil, at: at)
            try enqueueWebhookEvent(verdict.state, of: task.id, in: project.id, at: at)
        }
        return verdict.state
    }
}
