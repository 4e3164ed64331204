internal import QuorumCore
internal import ServiceRecords

/// Why a task is served without a suggestion, although other tasks of its project have one.
package enum MissingSuggestion: String, Sendable, Codable, CaseIterable {
    /// The task is in the holdout or in the sample. Telling these apart would give gold tasks away.
    case heldOut = "held_out"
    /// The model heard no words, or had nothing to suggest.
    case empty
    case failed
    /// No model has answered the task yet.
    case notPredicted = "not_predicted"
}

extension LabelingStore.Transaction {
    /// Returns why an assignment has no suggestion, or nil if nothing was to be expected.
    ///
    /// The outcomes of runs over labeled tasks are ignored, because only gold tasks would have one.
    func missingSuggestion(with assignment: AssignmentID, hasCaptions: Bool) throws(StoreError) -> MissingSuggestion? {
        let (isWithheld, hasModel, outcome) = try one(
            """
            SELECT CASE WHEN a.withheld IS NULL THEN 0 ELSE 1 END,
                (SELECT COUNT(*) FROM model m WHERE m.project = a.project),
                (SELECT m.outcome FROM model_task m JOIN model_run r ON r.id = m.run
                 WHERE m.task = a.task AND r.scope <> '\(RunScope.labeled)' ORDER BY r.id DESC LIMIT 1)
            FROM assignment a WHERE a.id = $1
            """, assignment
        ).decode(Bool.self, Bool.self, String?.self)
        if isWithheld { return .heldOut }
        if hasCaptions { return .empty }
        return outcome.flatMap(MissingSuggestion.init) ?? (hasModel ? .notPredicted : nil)
    }
}
