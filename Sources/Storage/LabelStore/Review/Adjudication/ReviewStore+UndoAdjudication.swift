internal import Consensus
package import QuorumCore
package import ServiceRecords

extension ReviewStore {
    /// Undoes an adjudication and decides the task again without it.
    ///
    /// The decisions that it withdrew and the label that it replaced come back. Frozen versions are not affected.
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
        if let obstacle = try obstacle(toUndoing: id, adjudication.action, on: task) { throw obstacle }
        try takeBack(id, adjudication.action, on: task, by: expert, at: at)
        audit("adjudication.undone", "adjudication \(id)", detail: "task \(task.id)", by: expert, at: at)
        let project = try self.project(task.project)
        let state = try decide([task], in: project, by: expert, at: at)[task.id] ?? task.state
        let undone = try self.adjudication(id)
        // An expert who may still have to decide the task must not learn the other expert's opinion.
        let isBlind = project.adjudication.experts > 1 && undone.expert != expert && state != .settled
        return AdjudicationOutcome(adjudication: isBlind ? undone.redacted : undone, taskState: state)
    }

    /// Returns why an adjudication cannot be undone now, or nil if it can.
    func obstacle(
        toUndoing id: AdjudicationID, _ action: Adjudication.Action, on task: LockedTask
    ) throws(StoreError) -> StoreError? {
        if task.isGold {
            return StoreError(.conflict, "The task has become gold in the meantime; its gold answer cannot be undone.")
        }
        if action == .moreVotes, task.state != .open, task.state != .contested, try !isRecounted(task.id, by: id) {
            return StoreError(
                .conflict, "More people have been asked in the meantime, and the task is \(task.state.rawValue).")
        }
        guard try exists("SELECT 1 FROM adjudication WHERE id = $1 AND undone_at IS NULL", id) else {
            return StoreError(.conflict, "This decision has already been undone.")
        }
        // Replaced labels come back in reverse order, and never over a later decision.
        let later = try first(
            """
            SELECT o.is_correction FROM adjudication o WHERE o.task = $1 AND o.id > $2 AND o.undone_at IS NULL
            AND EXISTS (SELECT 1 FROM replaced_label r WHERE r.correction IN (o.id, $2)) ORDER BY o.id DESC LIMIT 1
            """, task.id, id)
        guard let isCorrection = try later?.decode(Bool.self) else { return nil }
        return isCorrection
            ? .correctedSince(task.id)
            : StoreError(.conflict, "A reviewer has decided this task again since; undo that decision first.")
    }

    /// Undoes an adjudication without an obstacle, and restores what it replaced. The caller must then decide the task.
    func takeBack(
        _ id: AdjudicationID, _ action: Adjudication.Action, on task: LockedTask, by expert: UserID, at: Timestamp
    ) throws(StoreError) {
        _ = try undoAdjudications("id = $1", id, by: expert, at: at)
        try restoreDecisions(withdrawnBy: id)
        if action == .moreVotes {
            try applyRequestsForVotes(to: task.id)
            // `decide` leaves the answer limit of a task whose label comes back.
            let lowered = "max_answers - (SELECT votes FROM adjudication WHERE id = $2)"
            try run(
                """
                UPDATE task SET max_answers = CASE WHEN \(lowered) > answers + leases THEN \(lowered)
                    ELSE answers + leases END WHERE id = $1
                """, task.id, id)
        }
        if action == .discard, task.state == .discarded {
            try run(
                """
                UPDATE flag SET resolved_at = NULL WHERE task = $1 AND reason = 'private'
                AND resolved_at >= (SELECT created_at FROM adjudication WHERE id = $2)
                """, task.id, id)
        }
        if let replaced = try label(replacedBy: id) {
            try reopenSpotCheck(correctedBy: id)
            // A task whose cut was moved since is discarded for good.
            if try replacedTasks(among: [task.id]).isEmpty { try restore(replaced, of: task, at: at) }
        }
        // Reverses `markStarted`, so that the task has its place in the dispatch order again.
        guard task.isStarted, task.answers == 0 else { return }
        try run(
            """
            UPDATE task SET turn = NULL WHERE id = $1 AND NOT EXISTS (SELECT 1 FROM assignment WHERE task = $1)
            AND NOT EXISTS (SELECT 1 FROM adjudication WHERE task = $1 AND undone_at IS NULL)
            """, task.id)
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
            "SELECT task, answer_key, action, is_partial FROM adjudication WHERE \(condition) AND undone_at IS NULL",
            argument)
        for decision in decisions {
            let (task, key, action, isPartial) = try decision.decode(
                TaskID.self, String?.self, Adjudication.Action.self, Bool.self)
            switch action {
            case .decide:
                if isPartial {
                    try run(
                        "DELETE FROM settled_part WHERE task = $1 AND method = $2", task, ConsensusLabel.adjudicated)
                }
                let label: String? = try fetchFirst(
                    "SELECT answer_key FROM consensus WHERE task = $1 AND method = $2", task, ConsensusLabel.adjudicated
                )
                // Annotators may have completed a partial decision.
                guard let label, let key, label == key || isPartial && FormAnswer(key).isPart(of: FormAnswer(label))
                else { continue }
                try run("DELETE FROM consensus WHERE task = $1", task)
            case .discard: try run("UPDATE task SET discarded = 0 WHERE id = $1", task)
            case .moreVotes: break
            }
        }
        try run(
            "UPDATE adjudication SET undone_at = $2, undone_by = $3 WHERE \(condition) AND undone_at IS NULL", argument,
            at, expert)
        return !decisions.isEmpty
    }

    /// Restores the decisions that an adjudication withdrew, unless their expert has decided again since.
    fileprivate func restoreDecisions(withdrawnBy request: AdjudicationID) throws(StoreError) {
        try run(
            """
            UPDATE adjudication SET undone_at = NULL, undone_by = NULL, taken_back_by = NULL
            WHERE taken_back_by = $1 AND (is_correction = 1 OR NOT EXISTS (
                SELECT 1 FROM adjudication o WHERE o.task = adjudication.task AND o.expert = adjudication.expert
                    AND o.undone_at IS NULL AND o.action <> 'more_votes' AND o.is_correction = 0))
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
