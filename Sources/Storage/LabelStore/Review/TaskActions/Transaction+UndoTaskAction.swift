internal import QuorumCore
internal import ServiceRecords

extension ReviewStore.Transaction {
    /// Takes back what an action did to some of its tasks, and decides them. Later work on a task is never lost: such
    /// a task stays as it is.
    ///
    /// - Returns: The items whose outcome changed.
    func undo(
        _ action: RunningTaskAction, _ items: [TaskActionItem], of tasks: [TaskID: LockedTask], in project: Project,
        at: Timestamp
    ) throws(StoreError) -> [TaskActionItem] {
        var results: [TaskActionItem] = []
        var changed: [LockedTask] = []
        for item in items {
            let wasLeft = item.outcome == TaskAction.Reason.changedSince.rawValue
            guard let task = tasks[item.task],
                let outcome = wasLeft ? .changed : TaskAction.Outcome(rawValue: item.outcome), outcome != .undone,
                outcome != .cancelled
            else { continue }
            var result = TaskAction.Outcome.cancelled.rawValue
            if outcome != .pending {
                let isUndone = try undo(item, of: action, on: task, in: project, at: at)
                if isUndone { changed.append(task) }
                result = isUndone ? TaskAction.Outcome.undone.rawValue : TaskAction.Reason.changedSince.rawValue
            }
            results.append(TaskActionItem(task: item.task, outcome: result, adjudication: item.adjudication))
        }
        try decide(changed, in: project, by: action.actor, isAudited: false, at: at)
        return results
    }

    private func undo(
        _ item: TaskActionItem, of action: RunningTaskAction, on task: LockedTask, in project: Project, at: Timestamp
    ) throws(StoreError) -> Bool {
        // Quorum 1.2.0 stored a respelling as a correction, so such an item has an adjudication.
        guard let id = item.adjudication else {
            return try action.kind == .replaceSpelling
                ? undoRespelling(of: task.id, by: action.id, in: project, at: at)
                : restoreSkips(of: task, endedBy: action.id)
        }
        let (kind, undoneAt, withdrawnBy) = try one(
            "SELECT action, undone_at, taken_back_by FROM adjudication WHERE id = $1", id
        ).decode(Adjudication.Action.self, Timestamp?.self, AdjudicationID?.self)
        // Somebody may have undone this task's decision singly.
        guard undoneAt == nil else { return withdrawnBy == nil }
        guard try obstacle(toUndoing: id, kind, on: task) == nil else { return false }
        try takeBack(id, kind, on: task, by: action.actor, at: at)
        if kind == .decide { try forgetViewing(ofOwnLabel: id, on: task.id) }
        return true
    }

    /// Lets an expert answer a task again if all that it could have shown them is what they wrote themselves.
    private func forgetViewing(ofOwnLabel decision: AdjudicationID, on task: TaskID) throws(StoreError) {
        let others = [("annotation", "annotator"), ("uncounted_answer", "annotator"), ("adjudication", "expert")].map {
            "AND NOT EXISTS (SELECT 1 FROM \($0) WHERE task = $1 AND \($1) <> answer_reader.account)"
        }
        try run(
            """
            DELETE FROM answer_reader WHERE task = $1 AND account = (SELECT expert FROM adjudication WHERE id = $2)
            \(others.joined(separator: " ")) AND NOT EXISTS (SELECT 1 FROM acceptance_task WHERE task = $1)
            AND NOT EXISTS (SELECT 1 FROM consensus WHERE task = $1)
            AND (SELECT c.original_ordinal FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.id = $1) IS NULL
            """, task, decision)
    }

    /// - Returns: False if somebody has answered the task, or holds it now.
    private func restoreSkips(of task: LockedTask, endedBy action: TaskActionID) throws(StoreError) -> Bool {
        let skippers =
            """
            task = $1 AND annotator IN (SELECT annotator FROM task_action_skip WHERE task = $1 AND task_action = $2)
            AND (questions & (SELECT t.questions FROM task t WHERE t.id = $1)) <> 0
            """
        try run("UPDATE assignment SET state = 'skipped' WHERE \(skippers) AND state = 'expired'", task.id, action)
        return try first("SELECT 1 FROM assignment WHERE \(skippers) AND state <> 'skipped'", task.id, action) == nil
    }
}
