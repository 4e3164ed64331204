package import QuorumCore
package import ServiceRecords

/// A group with its first task as an example.
package struct GroupSummary: Sendable, Hashable {
    package let group: TaskGroup
    package let example: TaskDetail
    /// The number of tasks that have no label yet.
    package let waiting: Int
}

extension ReviewStore {
    /// Returns a page of a project's groups in ID order, without dissolved or empty ones.
    ///
    /// - Parameters:
    ///   - state: nil for all states.
    ///   - after: The last group of the previous page.
    package func groups(
        in project: ProjectID, state: TaskGroup.State?, after: TaskGroupID?, limit: Int, for viewer: Viewer?
    ) async throws(StoreError) -> [GroupSummary] {
        try await read(for: viewer) { (db) throws(StoreError) in
            let states = (state.map { [$0] } ?? [.proposed, .confirmed, .settled]).map { "'\($0.rawValue)'" }
            var summaries: [GroupSummary] = []
            for group in try db.groups(
                """
                g.project = $1 AND g.id > $2 AND g.state IN (\(states.joined(separator: ", ")))
                AND EXISTS (SELECT 1 FROM task_group_member m WHERE m.task_group = g.id)
                ORDER BY g.id LIMIT $3
                """, [project, after?.value ?? 0, limit])
            {
                guard let example = try db.details(Self.isMember, [group.id]).first else { continue }
                summaries.append(
                    GroupSummary(group: group, example: example, waiting: try db.unlabeledCount(of: group.id)))
            }
            return summaries
        }
    }

    /// Returns a group and a page of its tasks.
    ///
    /// - Throws: `.notFound` if the group is not in the project.
    package func group(
        _ id: TaskGroupID, in project: ProjectID, after: TaskID?, limit: Int, for viewer: Viewer?
    ) async throws(StoreError) -> (group: TaskGroup, tasks: [TaskDetail]) {
        try await read(for: viewer) { (db) throws(StoreError) in
            let group = try db.group(id, in: project)
            return (group, try db.details("\(Self.isMember) AND t.id > $2", [id, after?.value ?? 0], limit: limit))
        }
    }

    /// Returns a project's group actions, newest first. Other experts' labels are hidden while they await a second
    /// opinion.
    package func groupActions(
        in project: ProjectID, for expert: Viewer, limit: Int
    ) async throws(StoreError) -> [GroupActionRecord] {
        try await read(for: expert) { (db) throws(StoreError) in
            try db.groupActions("x.project = $2 ORDER BY x.id DESC LIMIT $3", [project, limit], for: expert.id)
        }
    }

    private static let isMember = "t.id IN (SELECT m.task FROM task_group_member m WHERE m.task_group = $1)"
}

extension ReviewStore.Transaction {
    func group(_ id: TaskGroupID, in project: ProjectID) throws(StoreError) -> TaskGroup {
        guard let group = try groups("g.project = $1 AND g.id = $2", [project, id]).first else {
            throw StoreError(.notFound, "The project has no group \(id).")
        }
        return group
    }

    /// - Parameter condition: A `WHERE` clause on `task_group g`, including any ordering.
    fileprivate func groups(_ condition: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [TaskGroup] {
        try query("SELECT \(TaskGroup.columns) FROM task_group g WHERE \(condition)", arguments).decodeAll()
    }

    fileprivate func unlabeledCount(of group: TaskGroupID) throws(StoreError) -> Int {
        try fetchOne("SELECT COUNT(*) \(TaskGroup.unlabeledTasks(of: "$1"))", group)
    }

    func groupAction(
        _ id: GroupActionID, in project: ProjectID, for expert: UserID
    ) throws(StoreError) -> GroupActionRecord {
        guard let action = try groupActions("x.project = $2 AND x.id = $3", [project, id], for: expert).first else {
            throw StoreError(.notFound, "The project has no group action \(id).")
        }
        return action
    }

    /// - Parameters:
    ///   - condition: A `WHERE` clause on `group_act x`, including any ordering. Its placeholders start at `$2`.
    ///   - expert: The viewer, from whom other experts' pending labels and notes are hidden.
    fileprivate func groupActions(
        _ condition: String, _ arguments: [any SQLConvertible], for expert: UserID
    ) throws(StoreError) -> [GroupActionRecord] {
        let actions: [GroupActionRecord] = try query(
            "SELECT \(GroupActionRecord.columns) FROM group_act x WHERE \(condition)", [expert] + arguments
        ).decodeAll()
        let labeled = actions.filter { $0.label != nil && $0.expert != expert }.map(\.id)
        let tasks = try query(labeled) { "SELECT task FROM adjudication WHERE group_act IN \($0)" }
        try show(tasks.decodeAll(TaskID.self))
        return actions
    }
}

extension TaskGroup {
    /// SQL from `FROM` on for a group's tasks that have no label yet.
    static func unlabeledTasks(of group: String) -> String {
        """
        FROM task_group_member m JOIN task t ON t.id = m.task
        WHERE m.task_group = \(group) AND t.state IN ('open', 'contested') AND t.discarded = 0
        """
    }
}

extension TaskGroup: RowRecord {
    /// Columns of `task_group g`.
    static let columns: ColumnList = """
        g.id, g.project, g.basis, g.state, g.revision, \
        (SELECT COUNT(*) FROM task_group_member m WHERE m.task_group = g.id), g.created_at
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), project: row.next(), basis: row.next(), state: row.next(), revision: row.next(),
            taskCount: row.next(), createdAt: row.next())
    }
}

extension GroupActionRecord: RowRecord {
    /// SQL condition: `group_act x` is another expert's label for tasks that expert `$1` must decide independently.
    private static let isHidden = """
        x.expert <> $1 AND x.action = 'settle'
        AND EXISTS (SELECT 1 FROM project p WHERE p.id = x.project AND p.experts > 1)
        AND EXISTS (SELECT 1 FROM adjudication o JOIN task t ON t.id = o.task
                    WHERE o.group_act = x.id AND t.state <> 'settled')
        """

    /// Columns of `group_act x`, as expert `$1` may see them.
    static let columns: ColumnList = """
        x.id, x.task_group, x.expert, x.action, CASE WHEN \(isHidden) THEN NULL ELSE x.label END,
        (SELECT COUNT(*) FROM group_act_move v WHERE v.act = x.id)
            + (SELECT COUNT(*) FROM adjudication o WHERE o.group_act = x.id),
        CASE WHEN \(isHidden) THEN '' ELSE x.note END, x.created_at, x.undone_at
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), group: row.next(), expert: row.next(), action: row.next(), label: row.next(),
            taskCount: row.next(), note: row.next(), createdAt: row.next(), undoneAt: row.next())
    }
}
