internal import Consensus
package import QuorumCore
package import ServiceRecords

/// Other people's texts, which a person may accept instead of writing their own.
package struct OfferedDrafts: Sendable, Hashable {
    /// By question and element.
    package let texts: [String: [[String]]]
    /// The questions whose texts are offered only once the person has committed their other answers.
    package let deferred: [String]
    /// Those answers, as a JSON object.
    package let committed: String?
}

extension LabelingStore {
    /// Fixes a person's answers to the questions that are answered blind, and returns the texts that waited for that.
    ///
    /// - Throws: `.invalid` if one of those answers is missing, or differs from what they committed before.
    package func commit(_ answer: String, to id: AssignmentID, by user: UserID, at: Timestamp) async throws(StoreError)
        -> (drafts: OfferedDrafts, task: TaskID, form: Form)
    {
        try await write { (db) throws(StoreError) in
            let annotator = try db.lockAnnotator(user, ofAssignment: id)
            let locked = try db.lockAssignment(id, of: user)
            let project = try db.project(locked.task.project)
            guard locked.state != .answered else { throw StoreError.unchangeable }
            try db.requireAnswerable(locked, by: annotator, at: at)
            if project.form.showsDrafts { try db.commit(answer, to: locked, in: project) }
            let suggestion = try annotator.seesPredictions ? db.suggestion(with: id, in: project.form) : nil
            guard let drafts = try db.drafts(with: locked.assignment, for: annotator, suggestion: suggestion) else {
                throw StoreError(.invalid, "This project has no texts to verify; submit the whole answer.")
            }
            return (drafts, locked.task.id, project.form)
        }
    }
}

extension LabelingStore.Transaction {
    func drafts(with assignment: Assignment, for annotator: LockedAnnotator, suggestion: Suggestion?) throws(StoreError)
        -> OfferedDrafts?
    {
        let form = annotator.form
        guard form.showsDrafts else { return nil }
        let committed = try committedAnswer(to: assignment.id, in: annotator.project, form: form)
        let own = committed.map(FormAnswer.init)
        let deferred = form.deferredDrafts(servesGold: annotator.gold.rate > 0)
        var answers = try offeredAnswers(with: assignment, in: annotator.project).map(FormAnswer.init)
        for question in deferred {
            for index in answers.indices {
                answers[index][question] = answers[index][question].enumerated().map { element, text in
                    own?.asks(question, about: element, of: form) == true ? text : nil
                }
            }
        }
        let texts = FormQuestion(form, agree: 1).drafts(
            in: answers.map(\.json) + [suggestion?.label].compactMap(\.self))
        return OfferedDrafts(texts: texts, deferred: own == nil ? deferred.map(\.name) : [], committed: committed)
    }

    /// - Throws: `.invalid` if a canonical answer departs from what its author committed.
    func requireAsCommitted(_ answer: String, to locked: LockedAssignment, in project: Project) throws(StoreError) {
        let form = project.form
        guard form.showsDrafts, !locked.isSecondLook,
            let committed = try committedAnswer(to: locked.assignment.id, in: project.id, form: form)
        else { return }
        let (fixed, given) = (FormAnswer(project.key(of: committed)), FormAnswer(project.key(of: answer)))
        for name in (JSONTree(committed)?.members ?? [:]).keys.sorted() where fixed.members[name] != given.members[name]
        {
            guard let question = form[question: name], !form.hasGrown || given.covers(question, of: form) else {
                continue
            }
            throw StoreError(
                .invalid, "You have seen other people's texts, so only your own text can still change.",
                field: "answer.\(name)")
        }
    }

    fileprivate func commit(_ answer: String, to locked: LockedAssignment, in project: Project) throws(StoreError) {
        let asked = try requiredQuestions(of: locked, in: project)
        var blind = project
        blind.form.questions.removeAll { !$0.isIndependent }
        // A name that the form lacks stays, for validation to refuse.
        let members = JSONTree(answer)?.members?.filter { project.form[question: $0.key]?.isIndependent ?? true }
        let canonical = try canonicalAnswer(
            members.map { JSONTree.object($0).json } ?? answer, to: locked.task.id, in: blind, asked: asked)
        try requireAsCommitted(canonical, to: locked, in: project)
        var values = FormAnswer(canonical).members
        for question in blind.questions where values[question.name] == nil && asked?.contains(question.name) ?? true {
            values[question.name] = .null
        }
        try run(
            "UPDATE assignment SET committed = COALESCE(committed, $2) WHERE id = $1", locked.assignment.id,
            JSONTree.object(values).json)
    }

    /// With the present names of its labels. A null is a question that was left blank.
    private func committedAnswer(to id: AssignmentID, in project: ProjectID, form: Form) throws(StoreError) -> String? {
        guard
            let stored: String = try fetchFirst(
                "SELECT committed FROM assignment WHERE id = $1 AND committed IS NOT NULL", id)
        else { return nil }
        let renamed = try FormQuestion(form, agree: 1).replacingLabels(
            in: stored, by: projectLabels(of: project).successors)
        return JSONTree.object((JSONTree(stored)?.members ?? [:]).merging(FormAnswer(renamed).members) { $1 }).json
    }

    /// Everybody answers a gold task, so it offers only as many answers as the person's last ordinary task had.
    private func offeredAnswers(with assignment: Assignment, in project: ProjectID) throws(StoreError) -> [String] {
        var limit = QuorumPolicy.answerLimit
        if try exists("SELECT 1 FROM task WHERE id = $1 AND gold = 1", assignment.task) {
            limit = try fetchOne(
                """
                SELECT COUNT(*) FROM annotation a JOIN (
                    SELECT s.task, s.expires_at FROM assignment s JOIN task t ON t.id = s.task
                    WHERE s.project = $1 AND s.annotator = $2 AND s.state = 'answered' AND t.gold = 0
                    ORDER BY s.expires_at DESC LIMIT 1) own ON own.task = a.task
                WHERE a.annotator <> $2 AND a.submitted_at <= own.expires_at
                """, project, assignment.annotator)
        }
        return try fetchAll(
            "SELECT answer FROM annotation WHERE task = $1 AND pause IS NULL ORDER BY id LIMIT $2", assignment.task,
            limit)
    }
}
