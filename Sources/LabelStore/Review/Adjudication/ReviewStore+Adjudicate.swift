internal import Consensus
package import QuorumCore

extension ReviewStore {
    /// Records an expert's decision on a contested task. It takes effect once the required number of experts agree.
    ///
    /// A request for more votes needs only one expert, and it withdraws any decisions that await a second opinion.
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
            guard locked.state == .contested else {
                throw StoreError(
                    .taskClosed, "This task is \(locked.state.rawValue), not contested; take the next one.")
            }
            let project = try db.project(locked.project)
            try project.check(request.errors)
            let id =
                switch request.verdict {
                case .choose(let annotation):
                    try db.recordDecision(
                        db.answer(annotation, to: task), request, of: expert, to: task, in: project, at: at)
                case .write(let label):
                    try db.recordDecision(
                        db.canonicalAnswer(label, to: task, in: project), request, of: expert, to: task, in: project,
                        at: at)
                case .moreVotes(let votes):
                    try db.requestMoreVotes(votes, request, of: expert, about: locked, in: project, at: at)
                case .discard:
                    try db.insert(.discard, request, on: task, by: expert, at: at)
                }
            let adjudication = try db.adjudication(id)
            db.audit(
                "task.adjudicated", "task \(task)", detail: "adjudication \(id) \(adjudication.action)", by: expert,
                at: at)
            let states = try db.decide([locked], in: project, by: expert, at: at)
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
                    + adjudication.errorKinds.joined(separator: ", ") + ".", field: "errors")
        }
    }
}

extension ReviewStore.Transaction {
    fileprivate func answer(_ annotation: AnnotationID, to task: TaskID) throws(StoreError) -> String {
        guard let row = try first("SELECT answer FROM annotation WHERE id = $1 AND task = $2", annotation, task) else {
            throw StoreError(.invalid, "Answer \(annotation) is not one of this task's answers; choose another.")
        }
        return try row.decode(String.self)
    }

    /// Records an expert's label for a task.
    ///
    /// - Parameter group: The group action that this decision is part of.
    func recordDecision(
        _ label: String, _ request: AdjudicationInput, of expert: UserID, to task: TaskID, in project: Project,
        with group: GroupActionID? = nil, isCorrection: Bool = false, at: Timestamp
    ) throws(StoreError) -> AdjudicationID {
        let key = project.key(of: label)
        guard !key.isEmpty else { throw StoreError(.invalid, "The label has no visible characters; enter it again.") }
        return try insert(
            .decide, request, on: task, by: expert, label: label, key: key, with: group, isCorrection: isCorrection,
            at: at)
    }

    /// Records a request that raises the task's answer limit, and withdraws the decisions that await a second opinion.
    fileprivate func requestMoreVotes(
        _ votes: Int?, _ request: AdjudicationInput, of expert: UserID, about task: LockedTask, in project: Project,
        at: Timestamp
    ) throws(StoreError) -> AdjudicationID {
        let answers = try countedAnswers(to: task.id)
        let minVotes = try minExtraVotes(answers, for: task, in: project)
        let votes = votes ?? minVotes
        guard votes >= minVotes else {
            throw StoreError(.invalid, "\(votes) more answers cannot settle this task; ask for at least \(minVotes).")
        }
        guard votes <= QuorumPolicy.answerLimit - task.maxAnswers else {
            throw StoreError(
                .invalid, "A task can have at most \(QuorumPolicy.answerLimit) answers; ask for fewer, or decide it.")
        }
        let pendingDecisions = try all(
            "SELECT id FROM adjudication WHERE task = $1 AND undone_at IS NULL AND action <> 'more_votes'", task.id
        ).decodeAll(AdjudicationID.self)
        for decision in pendingDecisions {
            try run(
                "UPDATE adjudication SET undone_at = $2, undone_by = $3 WHERE id = $1", decision, at, expert)
        }
        // The answer limit is the project's maximum plus all requested votes. Imported answers may have pushed it
        // higher, so add that excess to this request.
        let allowed =
            try one(
                """
                SELECT CAST(COALESCE(SUM(votes), 0) AS \(dialect.integer)) FROM adjudication
                WHERE task = $1 AND undone_at IS NULL AND action = 'more_votes'
                """, task.id
            ).decode(Int.self) + project.policy.max
        let excess = max(task.maxAnswers - allowed, 0)
        let id = try insert(.moreVotes, request, on: task.id, by: expert, votes: votes + excess, at: at)
        for decision in pendingDecisions {
            try run("UPDATE adjudication SET taken_back_by = $2 WHERE id = $1", decision, id)
        }
        return id
    }

    /// Returns the smallest increase of the task's answer limit that would let it settle.
    private func minExtraVotes(
        _ answers: [(answer: String, key: String)], for task: LockedTask, in project: Project
    ) throws(StoreError) -> Int {
        let unlimited: QuorumPolicy
        do {
            unlimited = try project.policy.allowing(QuorumPolicy.answerLimit)
        } catch {
            throw StoreError(.corrupt, "The stored policy of project \(project.id) is invalid: \(error)")
        }
        switch QuorumDecision(answers, policy: unlimited).outcome {
        case .open(let wanted): return max(1, answers.count + wanted - task.maxAnswers)
        case .settled: return 1
        case .contested:
            throw StoreError(
                .invalid, "This task cannot settle within the answer limit; decide or discard it.")
        }
    }

    fileprivate func insert(
        _ action: Adjudication.Action, _ request: AdjudicationInput, on task: TaskID, by expert: UserID,
        label: String? = nil, key: String? = nil, votes: Int? = nil, with group: GroupActionID? = nil,
        isCorrection: Bool = false, at: Timestamp
    ) throws(StoreError) -> AdjudicationID {
        let existing = try first(
            """
            SELECT 1 FROM adjudication
            WHERE task = $1 AND expert = $2 AND undone_at IS NULL AND action <> 'more_votes'
            """, task, expert)
        guard existing == nil || isCorrection else {
            throw StoreError(
                .conflict, "You have already decided this task; undo that first, or wait for the other expert.")
        }
        let id: AdjudicationID = try one(
            """
            INSERT INTO adjudication
                (task, expert, action, label, answer_key, votes, note, created_at, group_act, is_correction)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10) RETURNING id
            """, task, expert, action.rawValue, label, key, votes, request.note, at, group, isCorrection
        ).decode()
        for error in Set(request.errors) {
            try run("INSERT INTO adjudication_error (adjudication, name) VALUES ($1, $2)", id, error)
        }
        return id
    }
}
