package import QuorumCore
package import ServiceRecords

extension ProjectStore {
    /// Changes a project's settings and applies them to its undecided tasks.
    ///
    /// Changing the quorum or the number of experts decides unlabeled tasks again; settled tasks are not affected.
    /// A question that is added for the earlier tasks too reopens those that people have settled.
    /// Operations apply a changed form, and this waits for them.
    /// Changing the order repositions unstarted tasks.
    ///
    /// - Parameters:
    ///   - wording: nil leaves it as it is.
    ///   - detail: A description of the change for the audit log.
    /// - Throws: `.stale` if the project differs from `before`, `.invalid` with the field for a setting that can no
    ///   longer change, or `.conflict` if the name is taken.
    /// - Complexity: O(*n*) for *n* tasks if the quorum, the order or `own_uploads` changes.
    package func editProject(
        from before: Project, to after: Project, wording: (before: QuestionWording, after: QuestionWording)? = nil,
        detail: String, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> Project {
        let edited = try await write { (db) throws(StoreError) -> Project in
            try db.lockProject(before.id)
            let stored = try db.wording(of: before.id)
            let wording = wording ?? (stored, stored)
            guard try db.project(before.id) == before, stored == wording.before else { throw .staleSettings }
            var after = after
            let hasAnswers = try after.form == before.form ? false : db.hasLabelingData(before.id)
            after.form = try db.form(after.form, growing: before.form, of: before.id, hasAnswers: hasAnswers, at: at)
            guard after != before || wording.after != stored else { return before }
            try db.checkEdit(from: before, to: after, hasAnswers: hasAnswers)
            if after.form.encoding != before.form.encoding { try db.startConversion(from: before, to: after) }
            try db.write(after, over: before)
            try db.write(wording.after, over: stored, of: after.id)
            db.audit("project.changed", "project \(after.id)", detail: detail, by: manager, at: at)
            try db.apply(after, after: before, at: at)
            return try db.project(after.id)
        }
        try await OperationStore(database: database).finish(
            in: before.id, through: .conversion, .deciding, .ordering, at: at)
        return edited
    }
}

extension ProjectReading {
    /// Fetches a project under a shared lock, so that its settings cannot change while tasks are created or decided.
    func lockProjectSettings(_ id: ProjectID) throws(StoreError) -> Project {
        _ = try first("SELECT 1 FROM project WHERE id = $1 \(dialect.forShare)", id)
        return try project(id)
    }
}

extension ProjectStore.Transaction {
    fileprivate func checkEdit(from before: Project, to after: Project, hasAnswers: Bool) throws(StoreError) {
        if after.name != before.name,
            try exists("SELECT 1 FROM project WHERE name = $1 AND id <> $2", after.name, after.id)
        {
            throw StoreError(
                .conflict, "A project named \"\(after.name)\" already exists; choose another name.", field: "name")
        }
        if after.dispatch.holdout != before.dispatch.holdout, try randomSample(of: after.id) != nil {
            throw StoreError(
                .invalid, "This is the share of the project's sample; change the sample instead.",
                field: "dispatch.holdout")
        }
        if after.labels != before.labels || after.form.storedJSON != before.form.storedJSON {
            try requireNoRelabeling(in: after.id)
        }
        if hasAnswers, let change = LockedSettingChange.first(from: before.form, to: after.form) {
            throw StoreError(.invalid, change.message, field: change.field)
        }
        try checkTasks(of: after.id, fill: after.form, after: before.form)
    }

    /// Whether the project has data whose stored form depends on its settings: answers, predictions, gold or
    /// adjudications.
    fileprivate func hasLabelingData(_ project: ProjectID) throws(StoreError) -> Bool {
        for table in ["annotation", "prediction", "gold", "adjudication"] {
            let isFound = try exists(
                "SELECT 1 FROM \(table) x JOIN task t ON t.id = x.task WHERE t.project = $1 LIMIT 1", project)
            if isFound { return true }
        }
        return false
    }

    fileprivate func write(_ new: Project, over old: Project) throws(StoreError) {
        try run(
            """
            UPDATE project SET name = $2, guidelines = $3, agree = $4, max_answers = $5, normalisation = $6,
                min_chunk = $7, max_chunk = $8, pause = $9, task_order = $10, order_seed = $11, own_uploads = $12,
                experts = $13, match_rule = $14, scale_lowest = $15, scale_highest = $16, tolerance = $17,
                overlap = $18, prefill = $19, gold_rate = $20, gold_feedback = $21, gold_accuracy = $22,
                gold_answers = $23, holdout = $24, form = $25, similarity = $26, kind = $27,
                holdout_is_implied = CASE WHEN holdout = $24 THEN holdout_is_implied ELSE 0 END
            WHERE id = $1
            """,
            new.id, new.name, new.guidelines, new.policy.agree, new.policy.max, new.policy.normalisation.rawValue,
            new.chunking.minimum, new.chunking.maximum, new.chunking.pause, new.dispatch.order.rawValue,
            String(new.dispatch.seed), new.dispatch.servesOwnUploads, new.adjudication.experts,
            new.policy.match.rawValue, new.scale?.lowest, new.scale?.highest, new.policy.tolerance,
            new.policy.overlap, new.dispatch.showsPredictions, new.gold.rate, new.gold.givesFeedback,
            new.gold.minAccuracy, new.gold.minAnswers, new.dispatch.holdout, new.form.storedJSON, new.policy.similarity,
            new.kind.rawValue)
        if new.labels != old.labels { try setLabels(new.labels, of: new.id) }
        // A former name that a form uses again is a new label.
        for label in Set(new.form.labels).subtracting(old.form.labels) {
            try run("DELETE FROM former_label WHERE project = $1 AND label = $2", new.id, label)
        }
        if new.adjudication.errorKinds != old.adjudication.errorKinds {
            try setErrorKinds(new.adjudication.errorKinds, of: new.id)
        }
    }

    /// Applies changed settings to the tasks. All tasks are locked before the turn counter (see `nextTurn`).
    fileprivate func apply(_ new: Project, after old: Project, at: Timestamp) throws(StoreError) {
        let formChanged = new.form.withoutWording.storedJSON != old.form.withoutWording.storedJSON
        let needsDeciding =
            !formChanged && (new.policy != old.policy || new.adjudication.experts != old.adjudication.experts)
        let ownUploadsChanged = new.dispatch.servesOwnUploads != old.dispatch.servesOwnUploads
        if (new.dispatch.order, new.dispatch.seed) != (old.dispatch.order, old.dispatch.seed) {
            try reorder(new, after: old.dispatch)
        }
        if formChanged { try enqueue(.deciding, 0, in: new.id) }
        if formChanged || new.policy != old.policy { try setQuorumOfFreshTasks(of: new) }
        guard needsDeciding || ownUploadsChanged else { return }
        let undecided = try lockUndecidedTasks(of: new.id)
        let unrestricted = ownUploadsChanged ? try updateUploaderExclusions(new) : []
        if needsDeciding {
            try decide(undecided.values, in: new, at: at)
        } else {
            for task in undecided.values.sorted(by: { $0.id < $1.id }) where unrestricted.contains(task.id) {
                try set(task, to: task.counters, requeues: true)
            }
        }
    }
}

extension StoreError {
    static let staleSettings = StoreError(
        .stale, "Someone else changed the settings in the meantime; reload and try again.")
}
