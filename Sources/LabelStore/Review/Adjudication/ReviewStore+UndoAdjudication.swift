package import QuorumCore

extension ReviewStore {
    /// Undoes an adjudication and decides the task again without it.
    ///
    /// Undoing a request for more votes restores the decisions that it withdrew, and undoing a correction restores
    /// the label that it replaced. Frozen versions are not affected.
    ///
    /// - Throws: `.conflict` if it is already undone, or a later change depends on it.
    package func undoAdjudication(
        _ id: AdjudicationID, by expert: UserID, at: Timestamp
    ) async throws(StoreError) -> AdjudicationOutcome {
        try await write(by: expert, at: at) { (db) throws(StoreError) in
            try db.undoAdjudication(id, by: expert, at: at)
        }
    }
}

extension ReviewStore.Transaction {
    /// See `ReviewStore.undoAdjudication`.
    func undoAdjudication(_ id: AdjudicationID, by expert: UserID, at: Timestamp) throws(StoreError)
        -> AdjudicationOutcome
    {
        let adjudication = try self.adjudication(id)
        if let group = adjudication.groupAction {
            throw StoreError(
                .conflict, "This decision is part of group action \(group); undo that action instead.")
        }
        guard let task = try lockTask(adjudication.task, dialect.forUpdate) else {
            throw StoreError(.corrupt, "The task of adjudication \(id) is missing.")
        }
        guard !task.isGold else {
            throw StoreError(
                .conflict, "The task has become gold in the meantime; its gold answer cannot be undone.")
        }
        if adjudication.action == .moreVotes, task.state != .open, task.state != .contested {
            throw StoreError(
                .conflict, "More people have been asked in the meantime, and the task is \(task.state.rawValue).")
        }
        let latestCorrection = try latestCorrection(of: task.id)
        guard try undoAdjudications("id = $1", id, by: expert, at: at) else {
            throw StoreError(.conflict, "This decision has already been undone.")
        }
        guard latestCorrection == nil || latestCorrection == id else { throw .correctedSince(task.id) }
        if let replaced = try label(replacedBy: id) {
            try reopenSpotCheck(correctedBy: id)
            // A task whose cut was moved since is discarded for good.
            if task.state == .settled { try restore(replaced, in: task.project, at: at) }
        }
        try restoreDecisions(withdrawnBy: id)
        audit("adjudication.undone", "adjudication \(id)", detail: "task \(task.id)", by: expert, at: at)
        let project = try self.project(task.project)
        let state = try decide([task], in: project, by: expert, at: at)[task.id] ?? task.state
        let undone = try self.adjudication(id)
        // An expert who may still have to decide the task must not learn the other expert's opinion.
        let isBlind = project.adjudication.experts > 1 && undone.expert != expert && state != .settled
        return AdjudicationOutcome(adjudication: isBlind ? undone.redacted : undone, taskState: state)
    }

    /// Marks adjudications as undone and removes the labels and discards based on them. The caller must then decide
    /// their tasks again.
    ///
    /// - Parameter condition: A condition on `adjudication`, in which `$1` is `argument`.
    /// - Returns: Whether any were undone.
    func undoAdjudications(
        _ condition: String, _ argument: any SQLConvertible, by expert: UserID, at: Timestamp
    ) throws(StoreError) -> Bool {
        let decisions = try all(
            "SELECT task, answer_key, action FROM adjudication WHERE \(condition) AND undone_at IS NULL", argument)
        for decision in decisions {
            let (task, key, action) = try decision.decode(TaskID.self, String?.self, Adjudication.Action.self)
            switch action {
            case .decide:
                try run(
                    """
                    DELETE FROM consensus
                    WHERE task = $1 AND answer_key = $2 AND method = '\(ConsensusLabel.adjudicated)'
                    """,
                    task, key)
            case .discard: try run("UPDATE task SET discarded = 0 WHERE id = $1", task)
            case .moreVotes: break
            }
        }
        try run(
            "UPDATE adjudication SET undone_at = $2, undone_by = $3 WHERE \(condition) AND undone_at IS NULL", argument,
            at, expert)
        return !decisions.isEmpty
    }

    /// Restores the decisions that a request for more votes withdrew, unless their expert has decided again since.
    fileprivate func restoreDecisions(withdrawnBy request: AdjudicationID) throws(StoreError) {
        try run(
            """
            UPDATE adjudication SET undone_at = NULL, undone_by = NULL, taken_back_by = NULL
            WHERE taken_back_by = $1 AND NOT EXISTS (
                SELECT 1 FROM adjudication o WHERE o.task = adjudication.task AND o.expert = adjudication.expert
                    AND o.undone_at IS NULL AND o.action <> 'more_votes')
            """, request)
    }
}

extension StoreError {
    static func correctedSince(_ task: TaskID) -> StoreError {
        StoreError(.conflict, "The label of task \(task) has been corrected since; undo that correction first.")
    }
}

extension Adjudication {
    /// A copy without the label, errors and note, for an expert who has yet to decide.
    fileprivate var redacted: Adjudication {
        Adjudication(
            id: id, task: task, expert: expert, action: action, label: nil, votes: votes, errors: [], note: "",
            createdAt: createdAt, undoneAt: undoneAt, groupAction: groupAction)
    }
}
