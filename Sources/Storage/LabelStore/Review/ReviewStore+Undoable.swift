import QuorumCore
package import ServiceRecords

extension ReviewStore {
    /// Returns those of the adjudications that `undoAdjudication` would accept now.
    package func undoable(_ adjudications: [Adjudication]) async throws(StoreError) -> Set<AdjudicationID> {
        try await read { (db) throws(StoreError) in
            var ids: Set<AdjudicationID> = []
            for entry in adjudications where entry.groupAction == nil {
                guard let task = try db.lockTask(entry.task, "") else { continue }
                if try db.obstacle(toUndoing: entry.id, entry.action, on: task) == nil { ids.insert(entry.id) }
            }
            return ids
        }
    }

    /// Returns those of the group actions that stand, and on which no later action or correction depends.
    package func undoable(_ actions: [GroupActionRecord]) async throws(StoreError) -> Set<GroupActionID> {
        try await read { (db) throws(StoreError) in
            var ids: Set<GroupActionID> = []
            for action in actions where action.undoneAt == nil {
                if try db.canUndo(action.id) { ids.insert(action.id) }
            }
            return ids
        }
    }
}

extension ReviewStore.Transaction {
    fileprivate func canUndo(_ action: GroupActionID) throws(StoreError) -> Bool {
        guard try laterAction(than: action) == nil else { return false }
        let movedAgain = """
            SELECT 1 FROM group_act_move v LEFT JOIN task_group_member m ON m.task = v.task
            WHERE v.act = $1 AND COALESCE(m.task_group, 0) <> COALESCE(v.after_act, 0)
            """
        let labeledAgain = """
            SELECT 1 FROM adjudication d JOIN task t ON t.id = d.task WHERE d.group_act = $1 AND d.undone_at IS NULL
            AND (t.gold = 1 OR EXISTS (SELECT 1 FROM adjudication c
                                       WHERE c.task = t.id AND c.is_correction = 1 AND c.undone_at IS NULL))
            """
        return try first("SELECT 1 WHERE EXISTS (\(movedAgain)) OR EXISTS (\(labeledAgain))", action) == nil
    }
}
