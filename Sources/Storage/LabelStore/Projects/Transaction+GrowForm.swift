internal import Consensus
internal import QuorumCore
internal import ServiceRecords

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
        // `QuestionSet` numbers the questions by this time, so it must rise even if the clock does not.
        let addedAt = max(at, old.questions.compactMap(\.addedAt).max()?.advanced(by: .milliseconds(1)) ?? at)
        // Somebody may be about to give the first answer.
        let isInUse =
            try hasAnswers
            ? true : old.questions.allSatisfy { new[question: $0.name] != nil } ? hasHeldTasks(project, at: at) : false
        for (index, question) in new.questions.enumerated() {
            let known = old[question: question.name]
            let isAdded = known == nil ? isInUse : known?.earlierTasks != nil
            form.questions[index].earlierTasks = isAdded ? question.earlierTasks ?? known?.earlierTasks ?? .blank : nil
            form.questions[index].addedAt = isAdded ? known?.addedAt ?? addedAt : nil
            let isRestored = known?.isRetired == true && !question.isRetired
            form.questions[index].restoredAt = isRestored ? at : known?.restoredAt
            if isRestored, hasAnswers, !isAdded, question.earlierTasks == .ask {
                throw StoreError(
                    .invalid,
                    "One of the original questions cannot be asked on its own; restore it without this setting, and send "
                        + "the tasks that lack it to people again.", field: "form.questions.\(index).earlier_tasks")
            }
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

    private func hasHeldTasks(_ project: ProjectID, at: Timestamp) throws(StoreError) -> Bool {
        try exists(
            "SELECT 1 FROM assignment WHERE project = $1 AND state = 'live' AND expires_at > $2 LIMIT 1", project, at)
    }
}

extension ProjectStore {
    /// Applies a changed form to the next batch of tasks: it decides those without a label again, and reopens those whose
    /// label lacks a follow-up.
    func decideNextTasks(of operation: ProjectOperation, at: Timestamp) async throws(StoreError) {
        try await changeNextTasks(of: operation) { (db, project, ids) throws(StoreError) in
            let tasks = try db.lockTasks(ids).values
            let partial = try db.partialLabels(among: ids, in: project.form)
            let affected = tasks.filter { $0.isUndecided && $0.isStarted || partial[$0.id] != nil }
            try db.decide(affected, in: project, at: at)
        }
    }

    func convertNextTasks(of operation: ProjectOperation) async throws(StoreError) {
        try await changeNextTasks(of: operation) { (db, project, ids) throws(StoreError) in
            try db.convertPendingAnswers(to: ids, in: project)
        }
    }
}
