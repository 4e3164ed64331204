internal import Consensus
internal import QuorumCore
internal import ServiceRecords

// Replacing a spelling is no verdict on a task. Like renaming a label, it rewrites the label together with the answers and
// decisions behind it, so the label keeps its method, support and time. `former_spelling` keeps the earlier transcripts,
// for undoing the change and for showing answers as they were typed.

/// A row of `former_spelling`.
private struct FormerSpelling {
    let table: String
    let row: Int64
    let transcripts: String
}

extension FormerSpelling: RowRecord {
    /// Columns of `former_spelling f`.
    static let columns: ColumnList = "f.table_name, f.row_id, f.transcripts"

    init(row: inout Row) throws(StoreError) {
        try self.init(table: row.next(), row: row.next(), transcripts: row.next())
    }
}

extension Respelling {
    /// The columns whose texts make up a label, or may do so again after an undo.
    fileprivate static let columns: [AnswerColumn] = [.answers, .decisions, .labels, .settledParts, .replacedLabels]

    /// SQL condition: the present label of `task t` has been respelled.
    static let hasChangedLabel = """
        EXISTS (SELECT 1 FROM former_spelling f JOIN consensus d ON d.task = f.task
                WHERE f.task = t.id AND d.decided_at = f.label_decided_at)
        """
}

extension ReviewStore.Transaction {
    /// Respells a locked task's label, answers and decisions. Versions keep what they were frozen with.
    func respell(
        _ label: StoredLabel, by respelling: Respelling, with action: TaskActionID, in project: Project, at: Timestamp
    ) throws(StoreError) {
        for column in Respelling.columns {
            for (id, text) in try texts(in: column, of: label.task) {
                let respelled = respelling.applied(to: text)
                guard respelled != text else { continue }
                try run(
                    """
                    INSERT INTO former_spelling (task, task_action, table_name, row_id, transcripts, label_decided_at)
                    VALUES ($1, $2, $3, $4, $5, $6)
                    """, label.task, action, column.table, id, project.form.transcripts(in: text), label.decidedAt)
                try replace(text, by: respelled, in: column, rows: [id], of: project)
            }
        }
        try enqueueWebhookEvent(.settled, of: label.task, in: project.id, at: at)
    }

    /// Gives a locked task the spelling that it had before an action.
    ///
    /// - Returns: False, without a change, if the task has been decided or respelled again since.
    func undoRespelling(of task: TaskID, by action: TaskActionID, in project: Project, at: Timestamp)
        throws(StoreError) -> Bool
    {
        let former: [FormerSpelling] = try fetchAll(
            """
            SELECT \(FormerSpelling.columns) FROM former_spelling f JOIN consensus d ON d.task = f.task
            WHERE f.task = $1 AND f.task_action = $2 AND d.decided_at = f.label_decided_at
            AND NOT EXISTS (SELECT 1 FROM former_spelling l WHERE l.task = $1 AND l.task_action > $2)
            """, task, action)
        guard !former.isEmpty else { return false }
        for column in Respelling.columns {
            for (id, text) in try texts(in: column, of: task) {
                guard let entry = former.first(where: { $0.table == column.table && $0.row == id }) else { continue }
                let restored = project.form.restoring(transcripts: entry.transcripts, in: text)
                try replace(text, by: restored, in: column, rows: [id], of: project)
            }
        }
        try run("DELETE FROM former_spelling WHERE task = $1 AND task_action = $2", task, action)
        try enqueueWebhookEvent(.settled, of: task, in: project.id, at: at)
        return true
    }

    /// Puts the transcripts that their authors typed into the answers to settled tasks. Their keys stay respelled.
    ///
    /// An undecided task shows its answers as they are voted on.
    func asTyped(_ annotations: [Annotation]) throws(StoreError) -> [Annotation] {
        let rows = try query(Set(annotations.map(\.task)).sorted(), after: [AnswerColumn.answers.table]) {
            """
            SELECT t.project, \(FormerSpelling.columns) FROM former_spelling f JOIN task t ON t.id = f.task
            WHERE f.task IN \($0) AND f.table_name = $1 AND t.state = 'settled' ORDER BY f.task_action
            """
        }.decodeAll(ProjectID.self, FormerSpelling.self)
        guard let (id, _) = rows.first else { return annotations }
        let form = try project(id).form
        let typed = Dictionary(rows.map { ($1.row, $1.transcripts) }) { earliest, _ in earliest }
        return annotations.map { annotation in
            guard let transcripts = typed[annotation.id.value] else { return annotation }
            return Annotation(
                id: annotation.id, task: annotation.task, annotator: annotation.annotator,
                answer: form.restoring(transcripts: transcripts, in: annotation.answer), key: annotation.key,
                submittedAt: annotation.submittedAt, suggestedKey: annotation.suggestedKey,
                isSetAside: annotation.isSetAside)
        }
    }

    private func texts(in column: AnswerColumn, of task: TaskID) throws(StoreError) -> [(id: Int64, text: String)] {
        try all(
            "SELECT \(column.id), \(column.name) FROM \(column.table) WHERE task = $1 AND \(column.name) IS NOT NULL",
            task
        ).decodeAll(Int64.self, String.self)
    }
}

extension LabelingStore.Transaction {
    /// Forgets how an answer was spelled, because its author replaces or withdraws it.
    func forgetFormerSpellings(of annotation: Annotation) throws(StoreError) {
        try run(
            "DELETE FROM former_spelling WHERE task = $1 AND table_name = $2 AND row_id = $3", annotation.task,
            AnswerColumn.answers.table, annotation.id)
    }
}
