package import QuorumCore
package import ServiceRecords

/// Who or what gave a task its label.
package enum LabelOrigin: String, Sendable, Codable, CaseIterable {
    case quorum, expert, prediction, gold

    /// - Parameter method: A `ConsensusLabel.method`.
    init(method: String) {
        switch method {
        case ConsensusLabel.adjudicated: self = .expert
        case ConsensusLabel.predicted: self = .prediction
        case ConsensusLabel.gold: self = .gold
        default: self = .quorum
        }
    }
}

/// How a task got its label.
package struct LabelHistory: Sendable {
    package struct Label: Sendable {
        package let text: String
        package let origin: LabelOrigin
        package let decidedAt: Timestamp

        fileprivate init(_ label: StoredLabel) {
            text = label.text
            origin = LabelOrigin(method: label.method)
            decidedAt = label.decidedAt
        }
    }

    package struct Decision: Sendable {
        package let adjudication: Adjudication
        /// The earlier label, if the task was settled.
        package let replaces: Label?
        package let undoneBy: UserID?
        /// Whether `undoAdjudication` would accept it now.
        package let canUndo: Bool
    }

    package let project: ProjectID
    package let label: Label?
    /// Oldest first.
    package let decisions: [Decision]
    package let spotCheck: SpotCheck?
}

extension ReviewStore {
    /// Returns a task's label and all decisions about it, including undone ones.
    ///
    /// If two experts must agree, other experts' decisions are left out until the task is settled or discarded.
    package func labelHistory(of id: TaskID, for viewer: Viewer) async throws(StoreError) -> LabelHistory {
        try await read(for: viewer) { (db) throws(StoreError) in
            guard let task = try db.lockTask(id, "") else {
                throw StoreError(.notFound, "There is no task \(id).")
            }
            let label = try db.storedLabel(of: id)
            let isUndecided = task.state == .open || task.state == .contested
            let isBlind = try db.project(task.project).adjudication.experts > 1 && isUndecided
            let undoers: [AdjudicationID: UserID] = try db.fetchDictionary(
                "SELECT id, undone_by FROM adjudication WHERE task = $1 AND undone_by IS NOT NULL", id
            )
            var decisions: [LabelHistory.Decision] = []
            for entry in try db.adjudications("d.task = $1 ORDER BY d.id", [id]) {
                if isBlind, entry.expert != viewer.id, entry.action != .moreVotes { continue }
                let obstacle = try db.obstacle(toUndoing: entry.id, entry.action, on: task)
                let canUndo = entry.groupAction == nil && obstacle == nil
                decisions.append(
                    LabelHistory.Decision(
                        adjudication: entry, replaces: try db.label(replacedBy: entry.id).map(LabelHistory.Label.init),
                        undoneBy: undoers[entry.id], canUndo: canUndo))
            }
            return LabelHistory(
                project: task.project, label: label.map(LabelHistory.Label.init), decisions: decisions,
                spotCheck: try db.spotCheck(of: id))
        }
    }
}
