package import Consensus
package import QuorumCore
import ServiceRecords

// A task that is opened again for an added question keeps its label in `settled_part`. Like any label, it outlasts pauses
// and changes of the quorum, and ends when something that it rests on is taken back.

/// A row of `settled_part`.
package struct EarlierLabel: Sendable, Hashable {
    let label: TaskVerdict.Label
    let questions: QuestionSet

    package func part(of form: Form) -> SettledPart { SettledPart(label, for: questions, of: form) }
}

extension TaskDeciding {
    /// The tasks whose label lacks a follow-up, with the questions that it settles. Gold answers and accepted predictions
    /// need none.
    func partialLabels(among tasks: [TaskID], in form: Form) throws(StoreError) -> [TaskID: QuestionSet] {
        guard !form.followUps.isEmpty else { return [:] }
        let labels: [TaskID: String] = try query(tasks, after: [ConsensusLabel.predicted]) {
            """
            SELECT t.id, d.label FROM task t JOIN consensus d ON d.task = t.id
            WHERE t.id IN \($0) AND t.gold = 0 AND d.method <> $1 AND \(Eligibility.hasContent)
            """
        }.decodeDictionary()
        return labels.compactMapValues { label in
            let missing = form.followUps(missingFrom: FormAnswer(label))
            return missing.isEmpty ? nil : form.set(of: form.questions).subtracting(form.set(of: missing))
        }
    }

    /// Lets annotators and experts work again on those of the locked tasks whose labels or decisions lack a follow-up.
    func reopenForFollowUps(_ tasks: [TaskID], in form: Form) throws(StoreError) {
        guard !form.followUps.isEmpty else { return }
        for (questions, labels) in Dictionary(grouping: try partialLabels(among: tasks, in: form), by: \.value) {
            let ids = labels.map(\.key).sorted()
            _ = try query(ids) { "DELETE FROM settled_part WHERE task IN \($0)" }
            _ = try query(ids, after: [questions]) {
                """
                INSERT INTO settled_part (questions, task, label, answer_key, support, votes, method, decided_at)
                SELECT CAST($1 AS BIGINT), \(StoredLabel.columns) FROM consensus d WHERE d.task IN \($0)
                """
            }
            _ = try query(ids) { "DELETE FROM consensus WHERE task IN \($0)" }
        }
        let decisions = try query(tasks) {
            "SELECT id, task, label FROM adjudication WHERE task IN \($0) AND action = 'decide' AND undone_at IS NULL"
        }
        for row in decisions {
            let (id, task, label) = try row.decode(AdjudicationID.self, TaskID.self, String.self)
            guard !form.followUps(missingFrom: FormAnswer(label)).isEmpty else { continue }
            try run("UPDATE adjudication SET is_partial = 1 WHERE id = $1", id)
            // An expert may have labeled a task that nobody was served.
            try markStarted(task)
            try run(
                "UPDATE task SET second_look = NULL, leases = leases - $2 WHERE id = $1", task, endSecondLook(at: task))
        }
    }

    func settledParts(of tasks: [TaskID], in form: Form) throws(StoreError) -> [TaskID: SettledPart] {
        guard form.hasGrown else { return [:] }
        return try earlierLabels(of: tasks).mapValues { $0.part(of: form) }
    }

    func earlierLabels(of tasks: [TaskID]) throws(StoreError) -> [TaskID: EarlierLabel] {
        let rows = try query(tasks) {
            "SELECT d.questions, \(StoredLabel.columns) FROM settled_part d WHERE d.task IN \($0)"
        }
        return try rows.decodeAll(QuestionSet.self, StoredLabel.self).reduce(into: [:]) { parts, row in
            let (questions, stored) = row
            let label = TaskVerdict.Label(
                text: stored.text, key: stored.key, support: stored.support, votes: stored.votes, method: stored.method)
            parts[stored.task] = EarlierLabel(label: label, questions: questions)
        }
    }

    /// Has the questions voted on again. The caller must then decide the task.
    func unsettle(_ questions: QuestionSet, of task: TaskID) throws(StoreError) {
        try run(
            "UPDATE settled_part SET questions = questions & $2 WHERE task = $1", task,
            QuestionSet.all.subtracting(questions))
        try run("DELETE FROM settled_part WHERE task = $1 AND questions = 0", task)
    }

    /// A new label, with what the present one says to the retired questions that it does not mention.
    func withRetiredValues(_ label: String, of task: TaskID, in form: Form) throws(StoreError) -> String {
        guard form.questions.contains(where: \.isRetired) else { return label }
        var present: String? = try fetchFirst("SELECT label FROM consensus WHERE task = $1", task)
        if present == nil { present = try settledParts(of: [task], in: form)[task]?.values.json }
        return present.map { form.withRetiredValues(label, from: $0) } ?? label
    }
}
