internal import Consensus
internal import QuorumCore
internal import ServiceRecords

extension ReviewStore.Transaction {
    /// Labels the undecided tasks of a confirmed group, recording one adjudication per task.
    ///
    /// If the project requires two experts, only contested tasks are affected, and they settle when the second expert
    /// agrees. Open tasks stay with the annotators.
    ///
    /// - Throws: `.conflict` if the group is not confirmed, or has no task for this expert to decide.
    func settle(
        _ group: TaskGroup, with action: GroupActionID, as label: String, _ request: AdjudicationInput,
        by expert: UserID, at: Timestamp
    ) throws(StoreError) -> GroupChange {
        guard group.state == .confirmed else {
            throw StoreError(
                .conflict, "Nobody has confirmed that these tasks belong together; confirm the group first.")
        }
        let tasks = try lockTasks(members(of: group.id))
        let project = try project(group.project)
        try project.check(request.errors)
        let decided = try decided(by: expert, among: Array(tasks.keys))
        var labeled: [LockedTask] = []
        var unsettledCount = 0
        for task in tasks.values.sorted(by: { $0.id < $1.id }) where task.isUndecided {
            let isOpenToExperts = task.state == .contested || project.adjudication.experts == 1
            guard isOpenToExperts, !decided.contains(task.id), try !isWithheld(task.id) else {
                unsettledCount += 1
                continue
            }
            let canonical: String
            do {
                canonical = try canonicalAnswer(label, as: .label, to: task.id, in: project)
            } catch {
                throw StoreError(
                    error.code, "Task \(task.id) does not accept this label: \(error.message)", field: "label")
            }
            _ = try recordDecision(canonical, request, of: expert, to: task.id, in: project, with: action, at: at)
            labeled.append(task)
        }
        guard !labeled.isEmpty else {
            throw StoreError(.conflict, "No task in this group is waiting for your label.")
        }
        let states = try decide(labeled, in: project, by: expert, detail: "group \(group.id)", at: at)
        unsettledCount += states.values.count { $0 != .settled }
        var change = GroupChange([group])
        if unsettledCount == 0 { change.set(group.id, to: .settled) }
        return change
    }

    /// Returns the tasks on which the expert has an active decision.
    private func decided(by expert: UserID, among tasks: [TaskID]) throws(StoreError) -> Set<TaskID> {
        let rows = try query(tasks.sorted(), after: [expert]) {
            """
            SELECT o.task FROM adjudication o
            WHERE o.expert = $1 AND o.undone_at IS NULL AND o.action <> 'more_votes' AND o.is_partial = 0
            AND o.task IN \($0)
            """
        }
        return try Set(rows.decodeAll(TaskID.self))
    }
}
