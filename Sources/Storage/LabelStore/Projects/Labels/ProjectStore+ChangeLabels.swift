internal import Consensus
package import QuorumCore
package import ServiceRecords

/// The number of tasks that are relabeled per transaction.
private let batchSize = ProjectOperation.batchSize(usually: 500)

extension ProjectStore {
    /// Changes the labels that can be chosen. After a rename or a merge, an operation rewrites the stored
    /// answers.
    ///
    /// - Throws: `.invalid` for an impossible change, or `.conflict` while an earlier one is being applied.
    package func apply(
        _ change: LabelChange, to question: String? = nil, in id: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            try db.lockProject(id)
            try db.requireNoRelabeling(in: id)
            let before = try db.projectLabels(of: id)
            let project = try db.project(id)
            let plan = try PlannedLabelChange(change, to: question, of: project, from: before, at: at)
            guard plan.labels != before else { return }
            try db.save(plan, over: project, at: at)
            if !change.successors.isEmpty {
                let relabeling: Int64 = try db.fetchOne(
                    "INSERT INTO relabeling (project, manager, merges) VALUES ($1, $2, $3) RETURNING id", id, manager,
                    plan.merges)
                try db.enqueue(.relabeling, relabeling, in: id)
            }
            let (action, detail) = plan.change.auditEntry
            db.audit(action, "project \(id)", detail: detail, by: manager, at: at)
        }
    }

    /// Rewrites the answers, decisions, predictions and labels of the next batch of tasks. After a merge, it also
    /// decides these tasks anew. Frozen versions are not affected.
    func relabelNextTasks(of operation: ProjectOperation, at: Timestamp) async throws(StoreError) {
        let (id, relabeling) = (operation.project, operation.subject)
        try await writeUnmarked { (db) throws(StoreError) in
            let project = try db.lockProjectSettings(id)
            try db.step(operation) { () throws(StoreError) in
                let (manager, merges, last) = try db.one(
                    "SELECT manager, merges, last_chunk FROM relabeling WHERE id = $1", relabeling
                ).decode(UserID.self, Bool.self, Int64.self)
                let successors = try db.projectLabels(of: id).successors
                guard let range = try db.taskRange(in: id, after: last, limit: batchSize) else {
                    try db.replaceGroupLabels(in: id) { project.question.replacingLabels(in: $0, by: successors) }
                    try db.run("UPDATE relabeling SET finished_at = $2 WHERE id = $1", relabeling, at)
                    return false
                }
                let tasks = try db.relabel(range, in: project, successors)
                try db.run("UPDATE relabeling SET last_chunk = $2 WHERE id = $1", relabeling, range.last)
                if merges { try db.decideMerged(tasks, in: project, by: manager, at: at) }
                return true
            }
        }
    }
}

extension ProjectReading {
    func isRelabeling(_ project: ProjectID) throws(StoreError) -> Bool {
        try exists("SELECT 1 FROM relabeling WHERE project = $1 AND finished_at IS NULL", project)
    }

    /// - Throws: `.conflict` while the stored answers are a mix of former and present labels.
    func requireNoRelabeling(in project: ProjectID) throws(StoreError) {
        guard try isRelabeling(project) else { return }
        throw StoreError(
            .conflict, "A change of labels is still being applied to the answers; try again when it is done.",
            field: "labels")
    }

    /// Records a finished relabeling for answers that something else has rewritten in place. A freeze that is under way
    /// then starts again, and cached statistics are computed anew.
    func recordRewrittenAnswers(in project: ProjectID, by actor: UserID, at: Timestamp) throws(StoreError) {
        try run(
            "INSERT INTO relabeling (project, manager, merges, finished_at) VALUES ($1, $2, 0, $3)", project, actor, at)
    }

    func lastRelabeling(in project: ProjectID) throws(StoreError) -> Int64 {
        try fetchOne("SELECT COALESCE(MAX(id), 0) FROM relabeling WHERE project = $1", project)
    }
}

extension ProjectStore.Transaction {
    fileprivate func save(_ plan: PlannedLabelChange, over old: Project, at: Timestamp) throws(StoreError) {
        let (project, labels) = (old.id, plan.labels)
        try run("DELETE FROM former_label WHERE project = $1", project)
        var form = plan.project.form
        if form.encoding == .object {
            try moveDescriptions(from: old.form, to: &form, by: plan.successors, in: project)
            try run("UPDATE project SET form = $2 WHERE id = $1", project, form.json)
        } else {
            try setLabels(labels.current, of: project)
            try moveDescriptions(by: plan.successors, in: project)
        }
        let retired = labels.retired.map { [project.sql, $0.key.sql, String?.none.sql, $0.value.sql] }
        let renamed = labels.successors.map { [project.sql, $0.key.sql, $0.value.sql, at.sql] }
        try insert(retired + renamed, into: "former_label", ["project", "label", "successor", "since"])
    }

    /// - Returns: The locked tasks whose answers, decisions or label changed.
    fileprivate func relabel(
        _ range: TaskRange, in project: Project, _ successors: [String: String]
    ) throws(StoreError) -> [LockedTask] {
        // Locking all tasks waits for the answers that were validated against the former labels.
        let tasks = try lockTasks(
            query("SELECT t.id FROM task t WHERE \(TaskRange.condition)", range.arguments).decodeAll())
        var changed: Set<TaskID> = []
        for column in AnswerColumn.all {
            for (answer, rows) in try rows(of: column, in: range) {
                let renamed = project.question.replacingLabels(in: answer, by: successors)
                guard renamed != answer else { continue }
                try replace(answer, by: renamed, in: column, rows: rows.ids, of: project)
                if column != .predictions { changed.formUnion(rows.tasks) }
            }
        }
        return changed.sorted().compactMap { tasks[$0] }
    }

    /// A settled task stays settled: it keeps its merged label if its votes do not reach the present quorum.
    fileprivate func decideMerged(
        _ tasks: [LockedTask], in project: Project, by manager: UserID, at: Timestamp
    ) throws(StoreError) {
        let settled = tasks.filter { $0.state == .settled }.map(\.id)
        for outcome in try mergeOutcomes(of: settled, in: project, successors: [:]) {
            guard let label = outcome.label else { continue }
            try run(
                """
                UPDATE consensus SET label = $2, answer_key = $3, support = $4, votes = $5, method = $6 WHERE task = $1
                """, outcome.task, label.text, label.key, label.support, label.votes, label.method)
            guard label.text != outcome.previousLabel else { continue }
            audit("task.settled", "task \(outcome.task)", detail: "labels merged", by: manager, at: at)
            try enqueueWebhookEvent(.settled, of: outcome.task, in: project.id, at: at)
        }
        for task in tasks where task.isGold { try gradeAnswers(to: task.id, in: project, keepingRight: true) }
        try decide(tasks.filter(\.isUndecided), in: project, by: manager, detail: "labels merged", at: at)
    }

    func replaceGroupLabels(in project: ProjectID, by replacement: (String) -> String) throws(StoreError) {
        let labels: [Int64: String] = try fetchDictionary(
            "SELECT id, label FROM group_act WHERE project = $1 AND label IS NOT NULL", project)
        for (id, label) in labels where replacement(label) != label {
            try run("UPDATE group_act SET label = $2 WHERE id = $1", id, replacement(label))
        }
    }
}
