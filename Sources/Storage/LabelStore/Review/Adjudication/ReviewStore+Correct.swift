internal import Consensus
package import QuorumCore
internal import ServiceRecords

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
        let label = try canonicalAnswer(correction.label, as: .label, to: task.id, in: project)
        guard label != replaced.text else {
            throw StoreError(.invalid, "The task already has this label; change it to correct it.", field: "label")
        }
        let request = AdjudicationInput(.write(label), errors: correction.errors, note: correction.note)
        let id = try replace(replaced, by: label, request, of: expert, in: project, at: at)
        audit("task.corrected", "task \(task.id)", detail: "adjudication \(id)", by: expert, at: at)
        return id
    }

    /// Applies a correction whose label is canonical.
    func replace(
        _ replaced: StoredLabel, by label: String, _ request: AdjudicationInput, of expert: UserID, in project: Project,
        at: Timestamp
    ) throws(StoreError) -> AdjudicationID {
        let task = replaced.task
        let id = try recordDecision(label, request, of: expert, to: task, in: project, isCorrection: true, at: at)
        try removeLabel(of: task, replacedBy: id)
        // `decide` would also set aside the answers of annotators paused since, which an undo could not reverse.
        var history = TaskHistory()
        history.answers = try countedAnswers(to: task)
        history.decisions = [.label(label, key: project.key(of: label))]
        try insertLabel(
            TaskVerdict(history, of: project.question, policy: project.policy, experts: 1).label, of: task, at: at)
        try enqueueWebhookEvent(.settled, of: task, in: project.id, at: at)
        return id
    }

    /// The correction that gives a task its label, if any.
    func latestCorrection(of task: TaskID) throws(StoreError) -> AdjudicationID? {
        try one("SELECT MAX(id) FROM adjudication WHERE task = $1 AND is_correction = 1 AND undone_at IS NULL", task)
            .decode(AdjudicationID?.self)
    }

    /// The label that an adjudication replaced, or nil if the task had none.
    func label(replacedBy id: AdjudicationID) throws(StoreError) -> StoredLabel? {
        try first("SELECT \(StoredLabel.columns) FROM replaced_label d WHERE d.correction = $1", id)?.decode(
            StoredLabel.self)
    }

    /// Puts back the label that an undone adjudication had replaced. The caller must then decide the task again.
    ///
    /// Deciding alone would not do: the quorum's settings may have changed since, and predictions are not votes.
    func restore(_ label: StoredLabel, of task: LockedTask, at: Timestamp) throws(StoreError) {
        try run("DELETE FROM consensus WHERE task = $1", label.task)
        guard try isStillValid(label, of: task) else { return }
        try insert(label)
        // `decide` only reports a change of state.
        if task.state == .settled { try enqueueWebhookEvent(.settled, of: label.task, in: task.project, at: at) }
    }

    /// False if what the label rested on was undone, withdrawn or set aside while it was replaced.
    private func isStillValid(_ label: StoredLabel, of task: LockedTask) throws(StoreError) -> Bool {
        switch label.method {
        case ConsensusLabel.predicted:
            return try exists("SELECT 1 FROM acceptance_task WHERE task = $1 AND outcome = 'accepted'", task.id)
        case ConsensusLabel.adjudicated:
            return try exists(
                "SELECT 1 FROM adjudication WHERE task = $1 AND answer_key = $2 AND undone_at IS NULL", task.id,
                label.key)
        default:
            // The answers to a settled or discarded task change only if it is sent back for a while.
            let wasSentBack = try exists(
                "SELECT 1 FROM adjudication WHERE task = $1 AND action = 'more_votes' AND created_at >= $2", task.id,
                label.decidedAt)
            guard wasSentBack || task.state == .open || task.state == .contested else { return true }
            let (setAside, retracted) = try one(
                """
                SELECT (SELECT COUNT(*) FROM annotation WHERE task = $1 AND pause IS NOT NULL AND submitted_at <= $2),
                    (SELECT COUNT(*) FROM uncounted_answer WHERE task = $1 AND reason <> 'late' AND recorded_at > $2)
                """, task.id, label.decidedAt
            ).decode(Int.self, Int.self)
            return setAside == 0 && retracted == 0
        }
    }
}
