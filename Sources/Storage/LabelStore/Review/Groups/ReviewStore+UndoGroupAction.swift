package import QuorumCore
package import ServiceRecords

extension ReviewStore {
    /// Undoes a group action, restoring its groups and the tasks that it labeled. A label remains if enough other
    /// experts have given it since.
    ///
    /// Frozen versions are not affected.
    ///
    /// - Throws: `.conflict` if it is already undone, or a later change depends on it.
    package func undoGroupAction(
        _ id: GroupActionID, in project: ProjectID, by expert: UserID, at: Timestamp
    ) async throws(StoreError) -> GroupOutcome {
        try await write(by: expert, at: at) { (db) throws(StoreError) in
            _ = try db.lockProjectSettings(project)
            let change = try db.change(of: db.groupAction(id, in: project, for: expert))
            _ = try db.lockGroups(change.states.map(\.group), in: project)
            // Read it again now that the groups are locked.
            guard try db.groupAction(id, in: project, for: expert).undoneAt == nil else {
                throw StoreError(.conflict, "This action has already been undone.")
            }
            if let later = try db.laterAction(than: id) {
                throw StoreError(.conflict, "Action \(later) came after this one on the same group; undo it first.")
            }
            try db.undoLabels(of: id, in: project, by: expert, at: at)
            for move in change.moves { try db.revert(move) }
            for state in change.states { try db.set(state.group, to: state.before ?? .dissolved) }
            try db.run("UPDATE group_act SET undone_at = $2, undone_by = $3 WHERE id = $1", id, at, expert)
            let action = try db.groupAction(id, in: project, for: expert)
            db.audit("group.undone", "group \(action.group)", detail: "act \(id)", by: expert, at: at)
            return GroupOutcome(action: action, group: try db.group(action.group, in: project), newGroup: nil)
        }
    }
}

extension ReviewStore.Transaction {
    fileprivate func change(of action: GroupActionRecord) throws(StoreError) -> GroupChange {
        var change = GroupChange([])
        change.states = try fetchAll(
            "SELECT \(GroupChange.State.columns) FROM group_act_state WHERE act = $1 ORDER BY task_group", action.id)
        change.moves = try fetchAll(
            "SELECT \(GroupChange.Move.columns) FROM group_act_move WHERE act = $1 ORDER BY task", action.id)
        return change
    }

    /// Returns the latest action after `action` that involves one of the same groups and is not undone.
    func laterAction(than action: GroupActionID) throws(StoreError) -> GroupActionID? {
        try first(
            """
            SELECT MAX(x.id) FROM group_act x JOIN group_act_state s ON s.act = x.id
            JOIN group_act_state o ON o.task_group = s.task_group
            WHERE o.act = $1 AND x.id > $1 AND x.undone_at IS NULL
            """, action
        )?.decode(GroupActionID?.self)
    }

    /// - Throws: `.conflict` if the task has moved again since, for example into a newly proposed group.
    fileprivate func revert(_ move: GroupChange.Move) throws(StoreError) {
        let membership = try first("SELECT task_group FROM task_group_member WHERE task = $1", move.task)
        let group = try membership?.decode(TaskGroupID.self)
        guard group == move.after else {
            throw StoreError(
                .conflict,
                "Task \(move.task) is now in \(Message(group.map { "group \($0)" } ?? "no group")); "
                    + "dissolve that group or undo the move first.")
        }
        try setGroup(of: move.task, to: move.before)
    }

    /// Undoes the action's adjudications and decides their tasks again.
    fileprivate func undoLabels(
        of action: GroupActionID, in project: ProjectID, by expert: UserID, at: Timestamp
    ) throws(StoreError) {
        // If a request for more votes withdrew them, undoing that request must no longer restore them.
        try run("UPDATE adjudication SET taken_back_by = NULL WHERE group_act = $1", action)
        let ids: [TaskID] = try fetchAll(
            "SELECT task FROM adjudication WHERE group_act = $1 AND undone_at IS NULL ORDER BY task", action)
        guard !ids.isEmpty else { return }
        let tasks = try lockTasks(ids)
        if let gold = tasks.values.filter(\.isGold).map(\.id).min() {
            throw StoreError(
                .conflict, "Task \(gold) has become gold in the meantime; its gold answer cannot be undone.")
        }
        for task in ids where try latestCorrection(of: task) != nil { throw .correctedSince(task) }
        _ = try undoAdjudications("group_act = $1", action, by: expert, at: at)
        try decide(tasks.values, in: self.project(project), by: expert, detail: "act \(action)", at: at)
    }
}
