internal import Consensus
package import QuorumCore

/// An expert's request to replace a settled label.
package struct Correction: Sendable {
    package let label: String
    /// A subset of the project's error kinds.
    package let errors: [String]
    package let note: String

    package init(label: String, errors: [String], note: String) {
        self.label = label
        self.errors = errors
        self.note = note
    }
}

extension ReviewStore {
    /// Replaces a settled task's label. One expert suffices, even if contested tasks need two.
    ///
    /// `undoAdjudication` undoes a task's corrections, newest first. Frozen versions are not affected.
    ///
    /// - Parameter seen: The label that the expert saw.
    /// - Throws: `.conflict` if the task has no label, another label than `seen` or a gold answer, or `.invalid` for an
    ///   invalid or unchanged label.
    package func correct(
        _ task: TaskID, from seen: String, _ correction: Correction, by expert: UserID, at: Timestamp
    ) async throws(StoreError) -> AdjudicationOutcome {
        try await write(by: expert, at: at) { (db) throws(StoreError) in
            let (locked, label) = try db.lockLabel(of: task, expecting: seen)
            let id = try db.correct(label, of: locked, correction, by: expert, at: at)
            return AdjudicationOutcome(adjudication: try db.adjudication(id), taskState: .settled)
        }
    }
}

extension ReviewStore.Transaction {
    func storedLabel(of task: TaskID) throws(StoreError) -> StoredLabel? {
        guard let row = try first("SELECT \(StoredLabel.columns) FROM consensus d WHERE d.task = $1", task) else {
            return nil
        }
        try show([task])
        return try row.decode(StoredLabel.self)
    }

    /// Locks a settled task and checks that its label is still the one that an expert saw.
    func lockLabel(of id: TaskID, expecting seen: String) throws(StoreError) -> (LockedTask, StoredLabel) {
        guard let task = try lockTask(id, dialect.forUpdate) else {
            throw StoreError(.notFound, "There is no task \(id).")
        }
        guard !task.isGold else {
            throw StoreError(.conflict, "This is a gold task; import another gold answer to change its label.")
        }
        guard let label = try storedLabel(of: id) else {
            throw StoreError(.conflict, "This task is not settled, so it has no label to review.")
        }
        guard label.text == seen else {
            throw StoreError(.conflict, "The label has changed since you loaded it; reload and look at it again.")
        }
        return (task, label)
    }

    /// Records a correction together with the label that it replaces, and applies it.
    func correct(
        _ replaced: StoredLabel, of task: LockedTask, _ correction: Correction, by expert: UserID, at: Timestamp
    ) throws(StoreError) -> AdjudicationID {
        let project = try project(task.project)
        try project.check(correction.errors)
        let label = try canonicalAnswer(correction.label, to: task.id, in: project)
        guard label != replaced.text else {
            throw StoreError(.invalid, "The task already has this label; change it to correct it.", field: "label")
        }
        let request = AdjudicationInput(.write(label), errors: correction.errors, note: correction.note)
        let id = try recordDecision(label, request, of: expert, to: task.id, in: project, isCorrection: true, at: at)
        try run(
            """
            INSERT INTO replaced_label (correction, task, label, answer_key, support, votes, method, decided_at)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
            """, id, task.id, replaced.text, replaced.key, replaced.support, replaced.votes, replaced.method,
            replaced.decidedAt)
        try run("DELETE FROM consensus WHERE task = $1", task.id)
        // `decide` would also set aside the answers of annotators paused since, which an undo could not reverse.
        var history = TaskHistory()
        history.answers = try countedAnswers(to: task.id)
        history.decisions = [.label(label, key: project.key(of: label))]
        try insertLabel(TaskVerdict(history, policy: project.policy, experts: 1).label, of: task.id, at: at)
        audit("task.corrected", "task \(task.id)", detail: "adjudication \(id)", by: expert, at: at)
        try enqueueWebhookEvent(.settled, of: task.id, in: project.id, at: at)
        return id
    }

    /// The correction that gives a task its label, if any.
    func latestCorrection(of task: TaskID) throws(StoreError) -> AdjudicationID? {
        try one("SELECT MAX(id) FROM adjudication WHERE task = $1 AND is_correction = 1 AND undone_at IS NULL", task)
            .decode(AdjudicationID?.self)
    }

    /// The label that an adjudication replaced, or nil unless it is a correction.
    func label(replacedBy id: AdjudicationID) throws(StoreError) -> StoredLabel? {
        try first("SELECT \(StoredLabel.columns) FROM replaced_label d WHERE d.correction = $1", id)?.decode(
            StoredLabel.self)
    }

    /// Puts back the label that an undone correction had replaced. The caller must then decide the task again.
    ///
    /// Deciding alone would not do: the quorum's settings may have changed since, and predictions are not votes.
    func restore(_ label: StoredLabel, in project: ProjectID, at: Timestamp) throws(StoreError) {
        try run("DELETE FROM consensus WHERE task = $1", label.task)
        guard try isStillValid(label) else { return }
        try insert(label)
        try enqueueWebhookEvent(.settled, of: label.task, in: project, at: at)
    }

    /// False for a prediction whose acceptance was undone while the label was corrected.
    private func isStillValid(_ label: StoredLabel) throws(StoreError) -> Bool {
        guard label.method == ConsensusLabel.predicted else { return true }
        return try first("SELECT 1 FROM acceptance_task WHERE task = $1 AND outcome = 'accepted'", label.task) != nil
    }
}
