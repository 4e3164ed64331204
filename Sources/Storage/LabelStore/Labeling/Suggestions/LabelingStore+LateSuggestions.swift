package import QuorumCore
package import ServiceRecords

/// The suggestion for a task that was leased before a model had answered it.
package struct LateSuggestion: Sendable {
    package let suggestion: Suggestion?
    /// Whether a run may still write one.
    package let isPending: Bool
    package var missing: MissingSuggestion?
}

extension LabelingStore {
    /// Gives a live assignment the prediction that has arrived since it was served, unless its task is held out.
    ///
    /// Serving does not do this by itself, because only the client knows whether the annotator will still see it.
    package func claimSuggestion(
        for id: AssignmentID, by annotator: UserID
    ) async throws(StoreError) -> LateSuggestion {
        try await write { (db) throws(StoreError) in
            let settings = try db.lockAnnotator(annotator, ofAssignment: id)
            let locked = try db.lockAssignment(id, of: annotator)
            guard locked.state == .live, settings.seesPredictions, !settings.isPaused else {
                return LateSuggestion(suggestion: nil, isPending: false)
            }
            var isPending = false
            if try db.mayGetSuggestion(id) {
                if let draw = try db.drawHoldout(of: locked.task, for: settings) {
                    try db.run(
                        "UPDATE assignment SET prediction = $2, withheld = $3, holdout = $4 WHERE id = $1", id,
                        draw.shown, draw.withheld, draw.share)
                } else {
                    isPending = try db.isQueuedForModel(locked.task)
                }
            }
            var late = LateSuggestion(suggestion: try db.suggestion(with: id, in: settings.form), isPending: isPending)
            if late.suggestion == nil, !isPending {
                let hasCaptions = try db.captions(of: locked.task.id, for: settings) != nil
                late.missing = try db.missingSuggestion(with: id, hasCaptions: hasCaptions)
            }
            return late
        }
    }
}

extension LabelingStore.Transaction {
    /// Whether an assignment had no prediction to show or withhold, in a project that has a model.
    func mayGetSuggestion(_ assignment: AssignmentID) throws(StoreError) -> Bool {
        try exists(
            """
            SELECT 1 FROM assignment a JOIN model m ON m.project = a.project
            WHERE a.id = $1 AND a.prediction IS NULL AND a.withheld IS NULL
            """, assignment)
    }

    /// Whether an unfinished run covers the task and has no outcome for it yet.
    fileprivate func isQueuedForModel(_ task: LockedTask) throws(StoreError) -> Bool {
        try exists(
            """
            SELECT 1 FROM model_run r CROSS JOIN task t CROSS JOIN chunk c
            WHERE t.id = $2 AND c.id = t.chunk AND NOT \(LinkedCaptions.keepDraft(ofSource: "c.source", inRun: "r.id"))
                AND r.project = $1 AND r.state IN ('queued', 'running') AND r.first_task <= $2
                AND r.scope <> '\(RunScope.labeled)' AND NOT EXISTS (
                SELECT 1 FROM model_task m WHERE m.task = $2 AND m.model = r.model AND m.outcome <> 'sent')
            LIMIT 1
            """, task.project, task.id)
    }
}
