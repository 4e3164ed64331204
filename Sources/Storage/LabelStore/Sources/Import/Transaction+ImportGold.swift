internal import QuorumCore
internal import ServiceRecords

extension SourceStore.Transaction {
    /// Turns tasks into gold tasks. The gold answer replaces any label, the tasks leave normal dispatch, and existing
    /// answers are graded.
    ///
    /// Importing a different gold answer for a task replaces the previous one.
    func addGold(
        of items: [ValidatedItem], in project: Project, _ counts: inout ImportCounts, at: Timestamp
    ) throws(StoreError) {
        let goldItems = items.filter { $0.gold != nil }
        let tasks = try lockTasks(goldItems.compactMap(\.task))
        if let task = try replacedTasks(among: Array(tasks.keys)).first {
            throw StoreError(
                .invalid, "A cut of task \(task) was moved, so it cannot be gold; use the task that replaced it.")
        }
        var changed: [LockedTask] = []
        for item in goldItems {
            guard let gold = item.gold, let id = item.task, let task = tasks[id] else { continue }
            let currentAnswer: String? = try fetchFirst(
                "SELECT answer FROM gold WHERE task = $1 ORDER BY id DESC LIMIT 1", id)
            guard currentAnswer != gold.answer else {
                counts.goldPresent += 1
                continue
            }
            try run(
                "INSERT INTO gold (task, answer, answer_key, created_at) VALUES ($1, $2, $3, $4)", id, gold.answer,
                gold.key, at)
            counts.gold += 1
            // A non-null `turn` marks the task as started, so that it is not served as a new task.
            if !task.isGold {
                try run("UPDATE task SET gold = 1, discarded = 0, turn = COALESCE(turn, 0) WHERE id = $1", id)
            }
            try run("DELETE FROM consensus WHERE task = $1", id)
            changed.append(task)
        }
        try excludeFromSample(goldItems.filter(\.isNew).compactMap(\.task), in: project.id)
        // Audit events would reveal which tasks are gold.
        try decide(changed, in: project, isAudited: false, at: at)
        for task in changed { try gradeAnswers(to: task.id, in: project) }
    }
}
