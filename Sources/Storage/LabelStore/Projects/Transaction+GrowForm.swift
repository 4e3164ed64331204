internal import Consensus
internal import QuorumCore

/// Adding questions to a project that has answers.
extension ProjectStore.Transaction {
    /// The new form, with what becomes of the earlier tasks recorded in each added question.
    ///
    /// - Throws: `.invalid` for a question that cannot be asked on its own.
    func form(_ new: Form, growing old: Form, of project: ProjectID, hasAnswers: Bool, at: Timestamp) throws(StoreError)
        -> Form
    {
        var form = new
        form.formerFields = old.formerFields
        form.hasPair =
            old.hasPair && new.fields[0].name == old.fields[0].name
            && old.fields.filter(old.isInChunk).allSatisfy { new[field: $0.name]?.holdsValues(of: $0) == true }
        if case let names = old.named.fields.map(\.name), Set(names) != Set(new.named.fields.map(\.name)),
            try exists("SELECT 1 FROM task WHERE project = $1 LIMIT 1", project)
        {
            form.formerFields.append(names)
        }
        for (index, question) in new.questions.enumerated() {
            let known = old[question: question.name]
            let isAdded = known == nil ? hasAnswers : known?.earlierTasks != nil
            form.questions[index].earlierTasks = isAdded ? question.earlierTasks ?? known?.earlierTasks ?? .blank : nil
            form.questions[index].addedAt = isAdded ? known?.addedAt ?? at : nil
            guard case let added = form.questions[index], added.earlierTasks == .ask else { continue }
            let needsOthers = form.parents(of: added).contains {
                $0.earlierTasks != .ask || $0.addedAt != added.addedAt
            }
            guard question.isVoted, !needsOthers else {
                throw StoreError(
                    .invalid,
                    "A comment, or a question that depends on an earlier one, cannot be asked on its own; leave it blank "
                        + "in the earlier tasks.", field: "form.questions.\(index).earlier_tasks")
            }
        }
        return form
    }

    /// Stores the answers of a project of one kind as those to a form. Versions keep what they were frozen with.
    func convertAnswers(of old: Project, to new: Project) throws(StoreError) {
        let question = old.questions[0]
        func converted(_ answer: String) -> String { old.form.values(in: answer).json }
        var last: Int64 = 0
        while let range = try taskRange(in: old.id, after: last, limit: 500) {
            _ = try lockTasks(
                query("SELECT t.id FROM task t WHERE \(TaskRange.condition)", range.arguments).decodeAll())
            for column in AnswerColumn.all {
                for (answer, rows) in try rows(of: column, in: range) {
                    try replace(answer, by: converted(answer), in: column, rows: rows.ids, of: new, formerly: old)
                }
            }
            last = range.last
        }
        try replaceGroupLabels(in: old.id, by: converted)
        let prefix = new.form[question: question.name]?.qualified("") ?? ""
        try run(
            """
            UPDATE former_label SET label = CAST($2 AS TEXT) || label, successor = CAST($2 AS TEXT) || successor
            WHERE project = $1
            """, old.id, prefix)
    }

    /// Lets annotators and experts work again on the tasks whose labels or decisions lack an added question.
    ///
    /// - Returns: The settled ones among them, which the caller must decide again.
    func prepareFollowUps(in project: Project) throws(StoreError) -> [TaskID: LockedTask] {
        let ids = try tasksWithPartialLabels(
            among: fetchAll(
                "SELECT t.id FROM task t JOIN consensus d ON d.task = t.id WHERE t.project = $1", project.id),
            in: project.form)
        let tasks = try lockTasks(ids)
        let partial = try all(
            "SELECT o.id, o.label FROM adjudication o JOIN task t ON t.id = o.task WHERE t.project = $1 AND o.action = 'decide'",
            project.id
        ).decodeAll(AdjudicationID.self, String.self).filter {
            !project.form.followUps(missingFrom: FormAnswer($1)).isEmpty
        }
        _ = try query(partial.map(\.0)) { "UPDATE adjudication SET is_partial = 1 WHERE id IN \($0)" }

        let version: Int64 = try fetchOne("SELECT COALESCE(MAX(id), 0) FROM version WHERE project = $1", project.id)
        // Nobody has seen an answer to the new questions, and no other question is asked again.
        _ = try query(ids) { "DELETE FROM answer_reader WHERE task IN \($0)" }
        _ = try query(ids, after: [version]) {
            "UPDATE task SET reopened_after = $1, second_look = NULL WHERE id IN \($0)"
        }
        return tasks
    }
}
