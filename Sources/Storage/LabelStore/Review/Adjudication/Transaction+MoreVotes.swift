internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// How far a request for more votes raises a task's quorum.
struct ExtraVotes {
    enum Refusal: Error {
        case tooFew(asked: Int, min: Int)
        case overLimit
        case cannotSettle

        var error: StoreError {
            switch self {
            case .tooFew(let votes, let minVotes):
                StoreError(.invalid, "\(votes) more answers cannot settle this task; ask for at least \(minVotes).")
            case .overLimit:
                StoreError(
                    .invalid,
                    "A task can have at most \(QuorumPolicy.answerLimit) answers; ask for fewer, or decide it.")
            case .cannotSettle:
                StoreError(.invalid, "This task cannot settle within the answer limit; decide or discard it.")
            }
        }
    }

    /// Added to the number of answers that must match.
    let agree: Int
    /// Added to the answer limit.
    let limit: Int
    /// The fewest further answers that could then settle the task.
    let answers: Int
}

extension ReviewStore.Transaction {
    /// Works out the quorum under which a task gets more answers.
    ///
    /// A contested task gets room for them. An open or settled one would not use that room, so more of its answers must
    /// match too: 2 of 3 becomes 3 of 4. A new answer therefore confirms the label or leads towards an expert.
    ///
    /// - Parameter votes: nil for the fewest that could settle the task.
    func extraVotes(
        _ votes: Int?, for task: LockedTask, in project: Project
    ) throws(StoreError) -> Result<ExtraVotes, ExtraVotes.Refusal> {
        guard votes ?? 0 <= QuorumPolicy.answerLimit else { return .failure(.overLimit) }
        let answers = try answersOnceOpen(to: task.id, in: project.id)
        // The request replaces a label and decisions, and with them their settled part (see `supersede`).
        let hasDecisions = try exists(
            "SELECT 1 FROM adjudication WHERE task = $1 AND undone_at IS NULL AND action <> 'more_votes'", task.id)
        let settled =
            try task.state == .settled || hasDecisions ? nil : settledParts(of: [task.id], in: project.form)[task.id]
        func verdict(raisedBy agree: Int) -> TaskVerdict {
            var history = TaskHistory()
            history.answers = answers
            history.settledPart = settled
            let policy = project.policy.allowing(QuorumPolicy.answerLimit, extraAgree: task.extraAgree + agree)
            return TaskVerdict(history, of: project.question, policy: policy, experts: 1)
        }
        // The answer limit is the project's maximum plus all requested votes. Imported answers may have pushed it
        // higher, so a request includes that excess.
        let allowed =
            try one(
                """
                SELECT CAST(COALESCE(SUM(votes), 0) AS \(dialect.integer)) FROM adjudication
                WHERE task = $1 AND undone_at IS NULL AND action = 'more_votes'
                """, task.id
            ).decode(Int.self) + project.policy.max
            + project.form.extraSlots(after: answers.map { FormAnswer($0.answer) })
        var agree = 0
        var current = verdict(raisedBy: 0)
        let limit: Int
        if task.state == .contested {
            guard current.state != .contested else { return .failure(.cannotSettle) }
            let minVotes = current.state == .open ? max(1, answers.count + current.wanted - task.maxAnswers) : 1
            if let votes, votes < minVotes { return .failure(.tooFew(asked: votes, min: minVotes)) }
            limit = max(task.maxAnswers, allowed) + (votes ?? minVotes)
        } else {
            let wanted = (votes ?? 1) + (task.state == .open ? current.wanted : 0)
            while current.state == .settled || current.state == .open && current.wanted < wanted {
                agree += 1
                guard project.policy.agree + task.extraAgree + agree <= QuorumPolicy.answerLimit else {
                    return .failure(.overLimit)
                }
                current = verdict(raisedBy: agree)
            }
            guard current.state == .open else { return .failure(.cannotSettle) }
            limit = max(allowed + max(agree, 1), answers.count + current.wanted)
        }
        guard limit <= QuorumPolicy.answerLimit else { return .failure(.overLimit) }
        return .success(ExtraVotes(agree: agree, limit: limit - allowed, answers: current.wanted))
    }

    /// Returns the answers that count once a task is open, whichever counted when it settled.
    func answersOnceOpen(to task: TaskID, in project: ProjectID) throws(StoreError) -> [KeyedAnswer] {
        try joinedAnswers(
            where: """
                a.task = $1 AND NOT EXISTS (
                    SELECT 1 FROM pause z WHERE z.project = $2 AND z.annotator = a.annotator AND z.lifted_at IS NULL)
                """, task, project)
    }

    /// Records a request for more votes in place of the task's decisions and label. The caller must then decide it.
    ///
    /// - Parameter isSecondLook: Whether the expert is to answer the task (see `allowsSecondLook`).
    func requestVotes(
        _ extra: ExtraVotes, _ request: AdjudicationInput, of expert: UserID, about task: LockedTask,
        isSecondLook: Bool = false, at: Timestamp
    ) throws(StoreError) -> AdjudicationID {
        let withdrawn = try withdrawDecisions(on: task.id, by: expert, at: at)
        let id = try insert(.moreVotes, request, on: task.id, by: expert, votes: extra.limit, at: at)
        try run(
            "UPDATE adjudication SET extra_agree = $2, is_second_look = $3 WHERE id = $1", id, extra.agree, isSecondLook
        )
        // The expert may have chosen the task by its label.
        if task.state == .settled { try show([task.id]) }
        try supersede(withdrawn, andLabelOf: task, by: id)
        try markStarted(task.id)
        try applyRequestsForVotes(to: task.id)
        if isSecondLook {
            try run(
                "UPDATE assignment SET state = 'expired' WHERE task = $1 AND annotator = $2 AND state = 'skipped'",
                task.id, expert)
        }
        return id
    }

    /// Copies to a task what its standing requests for more votes add up to.
    func applyRequestsForVotes(to task: TaskID) throws(StoreError) {
        let requests = "FROM adjudication WHERE task = $1 AND undone_at IS NULL AND action = 'more_votes'"
        try run(
            """
            UPDATE task SET extra_agree = (SELECT COALESCE(SUM(extra_agree), 0) \(requests)), leases = leases - $2,
                second_look = (SELECT CASE WHEN is_second_look = 1 THEN expert END \(requests) ORDER BY id DESC LIMIT 1)
            WHERE id = $1
            """, task, endSecondLook(at: task))
    }
}
