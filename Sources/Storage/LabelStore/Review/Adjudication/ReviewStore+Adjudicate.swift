internal import Consensus
package import QuorumCore
internal import ServiceRecords

extension ReviewStore {
    /// Records an expert's decision on a contested task. It takes effect once the required number of experts agree.
    ///
    /// A request for more votes needs only one expert, and it withdraws any decisions that await a second opinion.
    /// Open and settled tasks can be discarded too.
    ///
    /// - Throws: `.taskClosed` if the task is not contested, `.conflict` if this expert has already decided it, or
    ///   `.invalid` for an unknown label or error kind, or too few votes to change the outcome.
    package func adjudicate(
        _ task: TaskID, by expert: UserID, _ request: AdjudicationInput, at: Timestamp
    ) async throws(StoreError) -> AdjudicationOutcome {
        try await write(by: expert, at: at) { (db) throws(StoreError) in
            guard let locked = try db.lockTask(task, db.dialect.forUpdate) else {
                throw StoreError(.notFound, "There is no task \(task).")
            }
            let isDiscard = if case .discard = request.verdict { true } else { false }
            guard !(isDiscard && locked.isGold) else {
                throw StoreError(.conflict, "This is a gold task, so it cannot be discarded.")
            }
            guard locked.state == .contested || isDiscard && locked.state != .discarded else {
                throw StoreError(
                    .taskClosed, "This task is \(locked.state.rawValue), not contested; take the next one.")
            }
            let project = try db.project(locked.project)
            try project.check(request.errors)
            let id =
                switch request.verdict {
                case .choose(let annotation):
                    try db.recordDecision(
                        db.label(choosing: annotation, of: locked, in: project), request, of: expert, to: task,
                        in: project, at: at)
                case .write(let label):
                    try db.recordDecision(
                        db.canonicalAnswer(label, as: .label, to: task, in: project), request, of: expert, to: task,
                        in: project,
                        at: at)
                case .moreVotes(let votes):
                    try db.requestVotes(
                        db.extraVotes(votes, for: locked, in: project).mapError(\.error).get(), request, of: expert,
                        about: locked, at: at)
                case .discard:
                    try db.discard(locked, request, by: expert, in: project, at: at)
                }
            let adjudication = try db.adjudication(id)
            db.audit(
                "task.adjudicated", "task \(task)", detail: "adjudication \(id) \(adjudication.action)", by: expert,
                at: at)
            let states = try db.decide([locked], in: project, by: expert, at: at)
            if states[task] == .discarded { try db.resolvePrivateFlags(of: task, at: at) }
            return AdjudicationOutcome(adjudication: adjudication, taskState: states[task] ?? locked.state)
        }
    }
}

extension Project {
    /// - Throws: `.invalid` for an error kind that the project does not define.
    func check(_ errors: [String]) throws(StoreError) {
        for error in errors where !adjudication.errorKinds.contains(error) {
            throw StoreError(
                .invalid,
                "\"\(error)\" is not a kind of error in this project; choose from: "
                    + "\(adjudication.errorKinds.joined(separator: ", ")).", field: "errors")
        }
    }
}

extension ReviewStore.Transaction {
    /// The answer with all its rounds. What its author was not asked must have settled.
    fileprivate func label(choosing annotation: AnnotationID, of task: LockedTask, in project: Project)
        throws(StoreError) -> String
    {
        let chosen = try joinedAnswers(
            where: "a.task = $2 AND a.annotator = (SELECT annotator FROM annotation WHERE id = $1 AND task = $2)",
            annotation, task.id)
        guard let answer = chosen.first?.answer else {
            throw StoreError(.invalid, "Answer \(annotation) is not one of this task's answers; choose another.")
        }
        let form = project.form
        guard form.hasGrown else { return answer }
        let policy = project.policy.allowing(task.maxAnswers, extraAgree: task.extraAgree)
        let settled = try rounds(of: task.id, in: project, policy: policy).settled
        guard settled != nil || !form.followUps.isEmpty else { return answer }
        let rest = (settled ?? FormAnswer()).without(form.questions(in: form.set(coveredBy: answer)))
        return try canonicalAnswer(
            FormAnswer(answer).joined(with: rest, in: form).json, as: .label, to: task.id, in: project)
    }

    /// Records an expert's label for a task.
    ///
    /// - Parameter group: The group action that this decision is part of.
    func recordDecision(
        _ label: String, _ request: AdjudicationInput, of expert: UserID, to task: TaskID, in project: Project,
        with group: GroupActionID? = nil, isCorrection: Bool = false, at: Timestamp
    ) throws(StoreError) -> AdjudicationID {
        try insert(
            .decide, request, on: task, by: expert, label: project.label(from: label), key: project.key(ofLabel: label),
            with: group,
            isCorrection: isCorrection,
            at: at)
    }

    func insert(
        _ action: Adjudication.Action, _ request: AdjudicationInput, on task: TaskID, by expert: UserID,
        label: String? = nil, key: String? = nil, votes: Int? = nil, with group: GroupActionID? = nil,
        isCorrection: Bool = false, at: Timestamp
    ) throws(StoreError) -> AdjudicationID {
        if !isCorrection, try hasOpinion(expert, on: task) {
            throw StoreError(
                .conflict, "You have already decided this task; undo that first, or wait for the other reviewer.")
        }
        let id: AdjudicationID = try fetchOne(
            """
            INSERT INTO adjudication
                (task, expert, action, label, answer_key, votes, note, created_at, group_act, is_correction)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10) RETURNING id
            """, task, expert, action.rawValue, label, key, votes, request.note, at, group, isCorrection
        )
        for error in Set(request.errors) {
            try run("INSERT INTO adjudication_error (adjudication, name) VALUES ($1, $2)", id, error)
        }
        return id
    }
}
