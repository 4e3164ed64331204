package import QuorumCore
package import ServiceRecords

/// The maximum number of tasks in a group.
package let maxGroupSize = 1000

extension ReviewStore {
    /// Applies an expert's action to a group atomically.
    ///
    /// - Throws: `.notFound` if the group is not in the project, `.conflict` if its revision has changed or its state
    ///   forbids the action, or `.invalid` for tasks outside the group or an invalid label.
    package func applyGroupAction(
        to id: TaskGroupID, in project: ProjectID, by expert: UserID, _ request: GroupAction, at: Timestamp
    ) async throws(StoreError) -> GroupOutcome {
        try await write(by: expert, at: at) { (db) throws(StoreError) in
            // Keep erasures and group proposals from taking its tasks in the meantime.
            _ = try db.lockProjectSettings(project)
            let groups = try db.lockGroups([id] + request.others, in: project)
            guard let group = groups[id] else { throw StoreError(.notFound, "The project has no group \(id).") }
            guard group.revision == request.revision else {
                throw StoreError(.conflict, "This group has changed since you loaded it; reload and try again.")
            }
            guard group.state == .proposed || group.state == .confirmed else {
                throw StoreError(.conflict, "This group is \(group.state.rawValue); undo its last action first.")
            }
            var label: String?
            if case .settle(let answer, _) = request.operation { label = try db.project(project).label(from: answer) }
            let action: GroupActionID = try db.fetchOne(
                """
                INSERT INTO group_act (project, task_group, expert, action, label, note, created_at)
                VALUES ($1, $2, $3, $4, $5, $6, $7) RETURNING id
                """, project, id, expert, request.action.rawValue, label, request.note, at)
            let change =
                switch request.operation {
                case .confirm: try group.confirmed()
                case .remove(let tasks): try db.remove(tasks, from: group)
                case .split(let tasks): try db.split(tasks, from: group, at: at)
                case .merge(let others): try db.merge(Set(others).sorted().map { groups[$0]! }, into: group)
                case .settle(let label, let errors):
                    try db.settle(
                        group, with: action, as: label,
                        AdjudicationInput(.write(label), errors: errors, note: request.note),
                        by: expert, at: at)
                case .dissolve: try db.dissolve(group)
                }
            try db.apply(change, by: action)
            let record = try db.groupAction(action, in: project, for: expert)
            db.audit(
                "group.acted", "group \(id)",
                detail: "act \(action) \(request.action.rawValue), \(record.taskCount) tasks", by: expert, at: at)
            return GroupOutcome(action: record, group: try db.group(id, in: project), newGroup: change.newGroup)
        }
    }
}

extension TaskGroup {
    fileprivate func confirmed() throws(StoreError) -> GroupChange {
        guard state == .proposed else { throw StoreError(.conflict, "This group is already confirmed.") }
        var change = GroupChange([self])
        change.set(id, to: .confirmed)
        return change
    }
}

extension ReviewStore.Transaction {
    /// Locks groups in ID order to avoid deadlocks.
    ///
    /// - Throws: `.notFound` if a group is not in the project.
    func lockGroups(_ ids: [TaskGroupID], in project: ProjectID) throws(StoreError) -> [TaskGroupID: TaskGroup] {
        var groups: [TaskGroupID: TaskGroup] = [:]
        for id in Set(ids).sorted() {
            _ = try one(
                "SELECT id FROM task_group WHERE id = $1 AND project = $2 \(dialect.forUpdate)", id, project,
                or: StoreError(.notFound, "The project has no group \(id)."))
            groups[id] = try group(id, in: project)
        }
        return groups
    }

    func members(of group: TaskGroupID) throws(StoreError) -> [TaskID] {
        try fetchAll("SELECT task FROM task_group_member WHERE task_group = $1 ORDER BY task", group)
    }

    fileprivate func remove(_ tasks: [TaskID], from group: TaskGroup) throws(StoreError) -> GroupChange {
        var change = GroupChange([group])
        change.moves = try properSubset(tasks, of: group).map { .init(task: $0, before: group.id, after: nil) }
        return change
    }

    fileprivate func split(_ tasks: [TaskID], from group: TaskGroup, at: Timestamp) throws(StoreError) -> GroupChange {
        let tasks = try properSubset(tasks, of: group)
        // The new group needs its own confirmation.
        let newGroup = try insertGroup(in: group.project, by: group.basis, .proposed, at: at)
        var change = GroupChange([group])
        change.states.append(.init(group: newGroup, before: nil, after: .proposed))
        change.moves = tasks.map { .init(task: $0, before: group.id, after: newGroup) }
        change.newGroup = newGroup
        return change
    }

    /// Checks that `tasks` is a non-empty proper subset of the group, and returns it sorted.
    private func properSubset(_ tasks: [TaskID], of group: TaskGroup) throws(StoreError) -> [TaskID] {
        let members = Set(try members(of: group.id))
        let tasks = Set(tasks).sorted()
        guard !tasks.isEmpty else {
            throw StoreError(.invalid, "No tasks were given; select at least one.", field: "tasks")
        }
        if let nonMember = tasks.first(where: { !members.contains($0) }) {
            throw StoreError(.invalid, "Task \(nonMember) is not in this group; reload and try again.", field: "tasks")
        }
        guard tasks.count < members.count else {
            throw StoreError(.invalid, "That is the whole group; dissolve it instead.", field: "tasks")
        }
        return tasks
    }

    fileprivate func merge(_ others: [TaskGroup], into group: TaskGroup) throws(StoreError) -> GroupChange {
        guard !others.isEmpty, others.allSatisfy({ $0.id != group.id }) else {
            throw StoreError(.invalid, "Select one or more other groups to merge into this one.", field: "groups")
        }
        if let closed = others.first(where: { $0.state != .proposed && $0.state != .confirmed }) {
            throw StoreError(
                .invalid, "Group \(closed.id) is \(closed.state.rawValue); select other groups.", field: "groups")
        }
        let total = others.reduce(group.taskCount) { $0 + $1.taskCount }
        guard total <= maxGroupSize else {
            throw StoreError(
                .invalid, "The merged group would have \(total) tasks; the maximum is \(maxGroupSize).", field: "groups"
            )
        }
        var change = GroupChange([group] + others)
        for other in others {
            change.set(other.id, to: .dissolved)
            for task in try members(of: other.id) {
                change.moves.append(.init(task: task, before: other.id, after: group.id))
            }
        }
        if !others.allSatisfy({ $0.state == .confirmed }) { change.set(group.id, to: .proposed) }
        return change
    }

    fileprivate func dissolve(_ group: TaskGroup) throws(StoreError) -> GroupChange {
        var change = GroupChange([group])
        change.set(group.id, to: .dissolved)
        change.moves = try members(of: group.id).map { .init(task: $0, before: group.id, after: nil) }
        return change
    }

    /// Applies a change and stores it with its action, so that it can be undone.
    fileprivate func apply(_ change: GroupChange, by action: GroupActionID) throws(StoreError) {
        for move in change.moves { try setGroup(of: move.task, to: move.after) }
        for state in change.states { try set(state.group, to: state.after) }
        try insert(
            change.states.map { [action.sql, $0.group.sql, ($0.before?.rawValue).sql, $0.after.rawValue.sql] },
            into: "group_act_state", ["act", "task_group", "before_act", "after_act"])
        try insert(
            change.moves.map { [action.sql, $0.task.sql, $0.before.sql, $0.after.sql] },
            into: "group_act_move", ["act", "task", "before_act", "after_act"])
    }

    /// - Parameter group: nil to remove the task from its group.
    func setGroup(of task: TaskID, to group: TaskGroupID?) throws(StoreError) {
        guard let group else {
            try run("DELETE FROM task_group_member WHERE task = $1", task)
            return
        }
        try run(
            """
            INSERT INTO task_group_member (task, task_group) VALUES ($1, $2)
            ON CONFLICT (task) DO UPDATE SET task_group = excluded.task_group
            """, task, group)
    }

    func set(_ group: TaskGroupID, to state: TaskGroup.State) throws(StoreError) {
        try run("UPDATE task_group SET state = $2, revision = revision + 1 WHERE id = $1", group, state.rawValue)
    }
}
