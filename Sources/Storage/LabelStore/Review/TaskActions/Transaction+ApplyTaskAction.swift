internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// What an action did to a task, or why it did nothing.
private typealias Change = Result<(outcome: TaskAction.Outcome, adjudication: AdjudicationID?), TaskAction.Reason>

extension ReviewStore.Transaction {
    /// Applies an action to some of its tasks, and decides them.
    func apply(
        _ action: RunningTaskAction, to tasks: [LockedTask], in project: Project, at: Timestamp
    ) throws(StoreError) -> [TaskActionItem] {
        var changes: [(task: LockedTask, change: Change)] = []
        for task in tasks { changes.append((task, try apply(action, to: task, in: project, at: at))) }
        let changed = changes.filter { (try? $0.change.get()) != nil }.map(\.task)
        let states = try decide(changed, in: project, by: action.actor, isAudited: false, at: at)
        var items: [TaskActionItem] = []
        for (task, change) in changes {
            switch change {
            case .failure(let reason):
                items.append(TaskActionItem(task: task.id, outcome: reason.rawValue, adjudication: nil))
            case .success(let (outcome, adjudication)):
                if states[task.id] == .discarded { try resolvePrivateFlags(of: task.id, at: at) }
                let awaitsExpert = states[task.id] == .contested && (action.kind == .discard || action.kind == .label)
                let outcome = awaitsExpert ? .awaitsExpert : outcome
                items.append(TaskActionItem(task: task.id, outcome: outcome.rawValue, adjudication: adjudication))
            }
        }
        return items
    }

    private func apply(
        _ action: RunningTaskAction, to task: LockedTask, in project: Project, at: Timestamp
    ) throws(StoreError) -> Change {
        if task.isGold { return .failure(.gold) }
        if task.state == .discarded { return .failure(.discarded) }
        let request = AdjudicationInput(.discard, note: action.note)
        switch action.kind {
        case .serveAgain: return try serveAgain(task, with: action.id)
        case .moreVotes: return try sendBack(task, action, in: project, at: at)
        case .replaceSpelling: return try replaceSpelling(in: task, action, in: project, at: at)
        case .reopen:
            return try reopen(task, by: action.actor, note: action.note, in: project, at: at).map { (.changed, $0) }
        case .discard, .label:
            if task.state != .settled, try hasOpinion(action.actor, on: task.id) { return .failure(.alreadyDecided) }
            if action.kind == .label { return try label(task, as: action.label, action, in: project, at: at) }
            return .success((.changed, try discard(task, request, by: action.actor, in: project, at: at)))
        }
    }

    private func replaceSpelling(
        in task: LockedTask, _ action: RunningTaskAction, in project: Project, at: Timestamp
    ) throws(StoreError) -> Change {
        try convertPendingAnswers(to: [task.id], in: project)
        guard let current = try storedLabel(of: task.id), let change = SpellingChange(json: action.label),
            let text = change.applied(toLabel: current.text, of: project.form)
        else { return .failure(.noMatch) }
        if let reason = try SpellingChange.obstacle(method: current.method, isWithheld: isWithheld(task.id)) {
            return .failure(reason)
        }
        guard let label = try validLabel(text, for: task, in: project) else { return .failure(.invalidLabel) }
        let respelling = Respelling(change, from: current.text, to: label, of: project.form)
        guard respelling.applied(to: current.text) != current.text else { return .failure(.noMatch) }
        try respell(current, by: respelling, with: action.id, in: project, at: at)
        return .success((.changed, nil))
    }

    /// Returns the canonical form of a label, or nil if the label does not fit the task.
    private func validLabel(_ text: String, for task: LockedTask, in project: Project) throws(StoreError) -> String? {
        do {
            let label = try canonicalAnswer(text, as: .label, to: task.id, in: project)
            _ = try project.key(ofLabel: label)
            return label
        } catch {
            guard error.code == .invalid else { throw error }
            return nil
        }
    }

    private func label(
        _ task: LockedTask, as text: String, _ action: RunningTaskAction, in project: Project, at: Timestamp
    ) throws(StoreError) -> Change {
        guard try !isWithheld(task.id) else { return .failure(.withheld) }
        guard let label = try validLabel(text, for: task, in: project) else { return .failure(.invalidLabel) }
        let request = AdjudicationInput(.write(label), note: action.note)
        guard let current = try storedLabel(of: task.id) else {
            if project.adjudication.experts > 1 { try markStarted(task.id) }
            return .success(
                (.changed, try recordDecision(label, request, of: action.actor, to: task.id, in: project, at: at)))
        }
        guard current.text != label else { return .failure(.sameLabel) }
        return .success((.changed, try replace(current, by: label, request, of: action.actor, in: project, at: at)))
    }

    private func sendBack(
        _ task: LockedTask, _ action: RunningTaskAction, in project: Project, at: Timestamp
    ) throws(StoreError) -> Change {
        guard try exists("SELECT 1 FROM task t WHERE t.id = $1 AND \(Eligibility.hasContent)", task.id) else {
            return .failure(.noContent)
        }
        let expert = action.actor
        let others = try membersWhoMayTake(task, except: expert)
        let isSecondLook = try others == 0 ? allowsSecondLook(at: task.id, by: expert, in: project) : false
        if isSecondLook, task.state == .open, task.secondLook == expert { return .failure(.alreadyOpen) }
        let extra: ExtraVotes
        switch try extraVotes(isSecondLook ? nil : action.votes, for: task, in: project) {
        case .success(let votes): extra = votes
        case .failure(.tooFew): return .failure(.tooFewVotes)
        case .failure: return .failure(.answerLimit)
        }
        // A task that nobody can answer would lose its label, or leave the experts' queue, for nothing.
        guard isSecondLook || task.state == .open || others >= extra.answers else { return .failure(.nobodyLeft) }
        let request = AdjudicationInput(.moreVotes(action.votes), note: action.note)
        let id = try requestVotes(extra, request, of: expert, about: task, isSecondLook: isSecondLook, at: at)
        return .success((isSecondLook ? .secondLook : .changed, id))
    }

    /// Counts the members who hold the task or could be served it.
    private func membersWhoMayTake(_ task: LockedTask, except expert: UserID) throws(StoreError) -> Int {
        try task.leases
            + one(
                """
                SELECT COUNT(*) FROM task t CROSS JOIN membership m
                WHERE t.id = $1 AND m.project = t.project AND m.account <> $2 AND m.role <> 'viewer'
                    AND NOT \(Membership.isPaused) AND \(Eligibility.memberMayTakeOnceReleased)
                    AND (t.state = 'open' OR NOT EXISTS (
                        SELECT 1 FROM annotation n
                        WHERE n.task = t.id AND n.annotator = m.account AND (n.questions & t.questions) <> 0))
                """, task.id, expert
            ).decode(Int.self)
            - one(
                "SELECT COUNT(*) FROM assignment WHERE task = $1 AND annotator = $2 AND state = 'live'", task.id, expert
            ).decode(Int.self)
    }

    private func serveAgain(_ task: LockedTask, with action: TaskActionID) throws(StoreError) -> Change {
        guard task.state == .open else { return .failure(.notOpen) }
        // Seeing a task's answers also counts as skipping it, and that is final.
        let people: [UserID] = try fetchAll(
            """
            SELECT DISTINCT m.annotator FROM assignment m JOIN task t ON t.id = m.task
            WHERE m.task = $1 AND m.state = 'skipped' AND NOT \(Eligibility.isInformed("m.annotator"))
            """, task.id
        )
        for person in people {
            try run(
                "UPDATE assignment SET state = 'expired' WHERE task = $1 AND annotator = $2 AND state = 'skipped'",
                task.id, person)
            try run(
                "INSERT INTO task_action_skip (task, task_action, annotator) VALUES ($1, $2, $3)", task.id, action,
                person)
        }
        return people.isEmpty ? .failure(.notSkipped) : .success((.changed, nil))
    }
}
