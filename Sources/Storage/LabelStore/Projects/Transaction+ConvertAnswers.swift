internal import Consensus
internal import QuorumCore
internal import ServiceRecords

// When a project of one kind becomes a form, its answers change from `yes` to `{"label":"yes"}`. An operation converts
// them task by task. Labeling does not wait for it, but first converts the tasks that it touches.

extension ProjectStore.Transaction {
    func startConversion(from old: Project, to new: Project) throws(StoreError) {
        try enqueue(.conversion, fetchOne("SELECT COALESCE(MAX(id), 0) FROM task"), in: old.id)
        try replaceGroupLabels(in: old.id, by: new.form.wrapping)
        let prefix = new.form[question: old.questions[0].name]?.qualified("") ?? ""
        try run(
            """
            UPDATE former_label SET label = CAST($2 AS TEXT) || label, successor = CAST($2 AS TEXT) || successor
            WHERE project = $1
            """, old.id, prefix)
    }
}

extension ProjectReading {
    /// The unfinished conversion, and the last task that existed when it began.
    func conversion(in project: ProjectID) throws(StoreError) -> (id: Int64, lastTask: TaskID)? {
        try first("SELECT id, subject FROM operation WHERE project = $1 AND kind = 'conversion'", project)?
            .decode(Int64.self, TaskID.self)
    }

    /// Converts those of the tasks that are waiting for it. Versions keep what they were frozen with.
    func convertPendingAnswers(to tasks: [TaskID], in project: Project) throws(StoreError) {
        guard project.form.encoding == .object, let conversion = try conversion(in: project.id) else { return }
        let pending: [TaskID] = try query(
            Set(tasks).filter { $0 <= conversion.lastTask }.sorted(), after: [conversion.id]
        ) {
            "SELECT id FROM task WHERE id IN \($0) AND conversion <> $1 ORDER BY id \(dialect.forUpdate)"
        }.decodeAll()
        _ = try query(pending, after: [conversion.id]) { "UPDATE task SET conversion = $1 WHERE id IN \($0)" }
        for column in AnswerColumn.all {
            let rows: [String: [Int64]] = try query(pending) {
                "SELECT \(column.name), \(column.id) FROM \(column.table) WHERE task IN \($0) AND \(column.name) IS NOT NULL"
            }.decodeGroups()
            for (answer, ids) in rows {
                try replace(answer, by: project.form.wrapping(answer), in: column, rows: ids, of: project)
            }
        }
    }
}

extension LabelingStore.Transaction {
    /// Converts the task if it is waiting for that, and an answer that was given as the task was served before.
    func inPresentForm(_ answer: String, to locked: LockedAssignment, in project: Project) throws(StoreError) -> String
    {
        let form = project.form
        guard form.encoding == .object else { return answer }
        try convertPendingAnswers(to: [locked.task.id], in: project)
        let isAnswerToForm = JSONTree(answer)?.members?.keys.contains { form[question: $0] != nil } ?? false
        guard !isAnswerToForm, answer != "{}", locked.questions == .originals,
            try exists("SELECT 1 FROM task WHERE id = $1 AND conversion <> 0", locked.task.id)
        else { return answer }
        return form.wrapping(answer)
    }
}

extension LabelingStore {
    /// Converts what an annotator's desk shows.
    func convertRecentAnswers(of annotator: UserID, in project: ProjectID, limit: Int) async throws(StoreError) {
        guard try await read({ (db) throws(StoreError) in try db.conversion(in: project) != nil }) else { return }
        try await writeUnmarked { (db) throws(StoreError) in
            let tasks: [TaskID] = try db.fetchAll(
                """
                SELECT task FROM (SELECT task FROM assignment WHERE project = $1 AND annotator = $2 AND state = 'answered'
                                  ORDER BY expires_at DESC LIMIT $3) answered
                UNION SELECT task FROM uncounted_answer WHERE project = $1 AND annotator = $2 AND reason = 'late'
                UNION SELECT task FROM answer_return WHERE project = $1 AND annotator = $2 AND closed_at IS NULL
                """, project, annotator, limit)
            try db.convertPendingAnswers(to: tasks, in: db.project(project))
        }
    }
}

extension Form {
    /// The answer that consists of a value for the question that the project had when it was of one kind.
    fileprivate func wrapping(_ value: String) -> String {
        var answer = FormAnswer()
        answer[questions.first { $0.addedAt == nil && $0.isVoted } ?? questions[0]] = [value]
        return answer.json
    }
}
