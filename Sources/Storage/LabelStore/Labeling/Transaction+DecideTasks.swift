internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// The number of tasks decided per batch.
private let batchSize = 512

extension TaskDeciding {
    /// Recomputes the state and label of tasks from their answers, adjudications and project settings (see
    /// `TaskVerdict`).
    ///
    /// Call this after changing any of those inputs. An existing label is kept, so delete it first if its basis was
    /// undone. `submit` applies the same rule through a fast path.
    ///
    /// - Parameters:
    ///   - tasks: The locked tasks, as they were before the change.
    ///   - project: The project, read after the tasks were locked.
    ///   - actor: The user who caused the change, or nil if it results from annotators' answers.
    ///   - detail: Context for the audit events.
    /// - Returns: The new state of every task.
    @discardableResult
    func decide(
        _ tasks: some Sequence<LockedTask>, in project: Project, by actor: UserID? = nil, detail: String = "",
        isAudited: Bool = true, at: Timestamp
    ) throws(StoreError) -> [TaskID: TaskState] {
        let previousStates = Dictionary(tasks.map { ($0.id, $0.state) }, uniquingKeysWith: { first, _ in first })
        var states: [TaskID: TaskState] = [:]
        for ids in previousStates.keys.sorted().batches(of: batchSize) {
            var current = try lockTasks(ids)
            try convertPendingAnswers(to: ids, in: project)
            if !project.form.followUps.isEmpty {
                // An undo may also have brought back a label that lacks one.
                try reopenForFollowUps(ids, in: project.form)
                current = try lockTasks(ids)
            }
            let records = try records(of: current, in: project)
            for id in ids {
                guard let task = current[id], let record = records[id] else { continue }
                let state = try decide(task, by: record, in: project, at: at)
                states[id] = state
                guard state != previousStates[id], !task.isGold else { continue }
                if isAudited { audit("task.\(state.rawValue)", "task \(id)", detail: detail, by: actor, at: at) }
                try enqueueWebhookEvent(state, of: id, in: project.id, at: at)
            }
        }
        return states
    }

    private func decide(
        _ task: LockedTask, by record: TaskRecord, in project: Project, at: Timestamp
    ) throws(StoreError) -> TaskState {
        var counters = task.counters
        // Answers to a gold task are not votes.
        if !task.isGold { counters.answers = record.history.answers.count }
        // `retainedState` is set for a task that is already settled or discarded, and stays so.
        if record.history.retainedState == nil {
            let followUps =
                project.form.hasGrown
                ? project.form.extraSlots(after: record.history.answers.map { FormAnswer($0.answer) }) : 0
            let allowed = min(project.policy.max + record.extraAnswers + followUps, QuorumPolicy.answerLimit)
            // Leave room for all existing answers and active leases.
            counters.maxAnswers = max(allowed, counters.answers + counters.leases)
        }
        counters.maxAnswers = max(counters.maxAnswers, counters.answers)
        var history = record.history
        history.answers = try withPresentLabels(history.answers, in: project)
        let policy = project.policy.allowing(counters.maxAnswers, extraAgree: task.extraAgree)
        let verdict = try DeferredVote.verdict(on: history, in: project, policy: policy, deferringTo: open.deferredVote)
        counters.state = verdict.state
        counters.wanted = verdict.wanted
        if let expert = task.secondLook {
            if verdict.state == .open {
                try offerSecondLook(at: task.id, to: expert)
            } else {
                counters.leases = max(counters.leases - (try endSecondLook(at: task.id)), 0)
            }
        }
        if project.form.hasGrown {
            let isUndecided = verdict.state == .open || verdict.state == .contested
            let open = try isUndecided ? rounds(of: task.id, in: project, policy: policy).open : project.questions
            try setOpenQuestions(open, of: task, in: project.form)
        }
        try endLeases(of: task.id, &counters)
        try set(task, to: counters, requeues: true)
        try insertLabel(verdict.label, of: task.id, at: at)
        return verdict.state
    }

    /// Takes a task out of those that were never assigned, to which changed settings apply without deciding them.
    func markStarted(_ task: TaskID) throws(StoreError) {
        try run("UPDATE task SET turn = 0 WHERE id = $1 AND turn IS NULL", task)
    }

    /// Expires the remaining leases of a settled or discarded task.
    func endLeases(of task: TaskID, _ counters: inout TaskCounters) throws(StoreError) {
        guard counters.leases > 0, counters.state == .settled || counters.state == .discarded else { return }
        try run("UPDATE assignment SET state = 'expired' WHERE task = $1 AND state = 'live'", task)
        counters.leases = 0
    }

    func insertLabel(_ label: TaskVerdict.Label?, of task: TaskID, at: Timestamp) throws(StoreError) {
        guard let label else { return }
        try insert(
            StoredLabel(
                task: task, text: label.text, key: label.key, support: label.support, votes: label.votes,
                method: label.method, decidedAt: at))
    }
}

/// The stored inputs for deciding a task.
private struct TaskRecord {
    var history = TaskHistory()
    /// The number of extra answers that experts have requested.
    var extraAnswers = 0
}

extension TaskDeciding {
    /// Sets aside the answers of paused annotators and restores those of resumed ones. Answers to questions that have
    /// settled stay as they are.
    private func setAsideAnswersOfPaused(
        to tasks: [TaskID], in project: ProjectID, sparing settled: [TaskID: SettledPart]
    ) throws(StoreError) {
        guard try exists("SELECT 1 FROM pause WHERE project = $1 LIMIT 1", project) else { return }
        let pause = """
            (SELECT z.id FROM pause z
             WHERE z.project = $1 AND z.annotator = annotation.annotator AND z.lifted_at IS NULL)
            """
        for task in tasks {
            try run(
                """
                UPDATE annotation SET pause = \(pause) WHERE task = $2 AND COALESCE(pause, 0) <> COALESCE(\(pause), 0)
                    AND (questions & $3) <> questions
                """, project, task, settled[task]?.questions ?? QuestionSet())
        }
    }

    /// Loads the inputs for deciding the tasks. This also writes: it updates which answers to undecided tasks are set
    /// aside because their annotator is paused.
    private func records(
        of tasks: [TaskID: LockedTask], in project: Project
    ) throws(StoreError) -> [TaskID: TaskRecord] {
        let ids = tasks.keys.sorted()
        var records: [TaskID: TaskRecord] = [:]
        for (id, task) in tasks {
            records[id] = TaskRecord()
            if task.state == .discarded { records[id]?.history.retainedState = .discarded }
        }
        let labeled: [TaskID] = try query(ids) { "SELECT task FROM consensus WHERE task IN \($0)" }.decodeAll()
        for id in labeled { records[id]?.history.retainedState = .settled }
        // A task whose cut was moved stays discarded and without a label, whatever is undone later.
        for id in try replacedTasks(among: ids) {
            try run("DELETE FROM consensus WHERE task = $1", id)
            records[id]?.history.retainedState = .discarded
        }
        let undecided = ids.filter { records[$0]?.history.retainedState == nil }
        let settled = try settledParts(of: undecided, in: project.form)
        for (id, part) in settled { records[id]?.history.settledPart = part }
        try setAsideAnswersOfPaused(
            to: undecided.filter { tasks[$0]?.isGold == false }, in: project.id, sparing: settled)
        for vote in try countedVotes(on: ids) { records[vote.task]?.history.answers.append((vote.answer, vote.key)) }
        try readDecisions(of: undecided, into: &records)
        let withoutContent = try query(undecided) {
            """
            SELECT t.id FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
            WHERE t.id IN \($0) AND NOT \(VersionExample.hasContent)
            """
        }
        for id in try withoutContent.decodeAll(TaskID.self) { records[id]?.history.hasContent = false }
        for id in undecided where tasks[id]?.isGold == true {
            let gold = try one("SELECT answer, answer_key FROM gold WHERE task = $1 ORDER BY id DESC LIMIT 1", id)
            records[id]?.history.gold = try gold.decode(String.self, String.self)
        }
        return records
    }

    /// Adds the adjudications that are not undone to `records`.
    private func readDecisions(of tasks: [TaskID], into records: inout [TaskID: TaskRecord]) throws(StoreError) {
        let rows = try query(tasks) {
            """
            SELECT o.task, \(StoredDecision.columns) FROM adjudication o
            WHERE o.task IN \($0) AND o.undone_at IS NULL ORDER BY o.id
            """
        }
        for row in rows {
            let (task, decision) = try row.decode(TaskID.self, StoredDecision.self)
            switch decision.action {
            case .moreVotes: records[task]?.extraAnswers += decision.votes
            case .discard: records[task]?.history.decisions.append(.discard)
            case .decide: records[task]?.history.decisions.append(.label(decision.label, key: decision.key))
            }
        }
    }
}

/// The parts of an adjudication that affect a task's verdict. Fields that do not apply to the action are empty or zero.
private struct StoredDecision {
    let action: Adjudication.Action
    let label: String
    let key: String
    let votes: Int
}

extension StoredDecision: RowRecord {
    /// Columns of `adjudication o`.
    static let columns: ColumnList = """
        o.action, COALESCE(o.label, ''), COALESCE(o.answer_key, ''), COALESCE(o.votes, 0)
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(action: row.next(), label: row.next(), key: row.next(), votes: row.next())
    }
}
