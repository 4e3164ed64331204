internal import QuorumCore
internal import ServiceRecords

/// The changes that an action makes to groups, stored so that it can be undone.
struct GroupChange {
    struct State {
        let group: TaskGroupID
        /// nil if the action creates the group.
        let before: TaskGroup.State?
        var after: TaskGroup.State
    }

    struct Move {
        let task: TaskID
        /// nil for no group.
        let before: TaskGroupID?
        let after: TaskGroupID?
    }

    /// One for every group involved, even if its state does not change.
    var states: [State] = []
    var moves: [Move] = []
    var newGroup: TaskGroupID?

    init(_ groups: [TaskGroup]) {
        states = groups.map { State(group: $0.id, before: $0.state, after: $0.state) }
    }

    mutating func set(_ group: TaskGroupID, to state: TaskGroup.State) {
        guard let index = states.firstIndex(where: { $0.group == group }) else { return }
        states[index].after = state
    }
}

extension GroupChange.State: RowRecord {
    /// Columns of `group_act_state`.
    static let columns: ColumnList = "task_group, before_act, after_act"

    init(row: inout Row) throws(StoreError) {
        try self.init(group: row.next(), before: row.next(), after: row.next())
    }
}

extension GroupChange.Move: RowRecord {
    /// Columns of `group_act_move`.
    static let columns: ColumnList = "task, before_act, after_act"

    init(row: inout Row) throws(StoreError) {
        try self.init(task: row.next(), before: row.next(), after: row.next())
    }
}
