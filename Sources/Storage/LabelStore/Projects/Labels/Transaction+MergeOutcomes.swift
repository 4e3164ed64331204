internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// How a task stands once labels are merged.
struct MergeOutcome {
    let task: TaskID
    /// The label that the task was settled with, after the merge. nil for an open or contested task.
    let previousLabel: String?
    /// The label that follows from the merged answers and decisions, or nil if they do not settle the task.
    let label: TaskVerdict.Label?
}

extension ProjectStore.Transaction {
    /// Decides tasks anew, as if some labels had been one from the start. Nothing is written.
    ///
    /// Gold and discarded tasks are left out, and so are those that were settled by a prediction. Settled tasks keep a
    /// label that experts gave them.
    func mergeOutcomes(
        of ids: [TaskID], in project: Project, successors: [String: String]
    ) throws(StoreError) -> [MergeOutcome] {
        let merged = { project.question.replacingLabels(in: $0, by: successors) }
        let histories = try histories(of: ids, in: project, mapping: merged)
        var outcomes: [MergeOutcome] = []
        let rows = try query(ids) {
            """
            SELECT t.extra_agree, t.id, t.max_answers, d.label, d.method
            FROM task t LEFT JOIN consensus d ON d.task = t.id
            WHERE t.id IN \($0) AND t.gold = 0 AND t.discarded = 0
            """
        }
        for var row in rows {
            let extraAgree: Int = try row.next()
            let (task, maxAnswers, label, method) = try row.decode(TaskID.self, Int.self, String?.self, String?.self)
            var history = histories[task] ?? TaskHistory()
            var experts = project.adjudication.experts
            let previousLabel = label.map(merged)
            if let previousLabel, let method {
                if method == ConsensusLabel.adjudicated {
                    history.decisions = [.label(previousLabel, key: project.key(of: previousLabel))]
                    experts = 1
                } else if QuorumDecision.Method(rawValue: method) != nil {
                    history.decisions = []
                } else {
                    continue
                }
            }
            let policy = project.policy.allowing(maxAnswers, extraAgree: extraAgree)
            let verdict = TaskVerdict(history, of: project.question, policy: policy, experts: experts)
            outcomes.append(MergeOutcome(task: task, previousLabel: previousLabel, label: verdict.label))
        }
        return outcomes
    }

    private func histories(
        of ids: [TaskID], in project: Project, mapping merged: (String) -> String
    ) throws(StoreError) -> [TaskID: TaskHistory] {
        var histories: [TaskID: TaskHistory] = [:]
        for vote in try countedVotes(on: ids) {
            let answer = merged(vote.answer)
            histories[vote.task, default: TaskHistory()].answers.append((answer, project.key(of: answer)))
        }
        let decisionRows = try query(ids) {
            """
            SELECT task, label FROM adjudication
            WHERE task IN \($0) AND undone_at IS NULL AND action <> 'more_votes' ORDER BY id
            """
        }
        for row in decisionRows {
            let (task, label) = try row.decode(TaskID.self, String?.self)
            let decision: TaskHistory.ExpertDecision =
                label.map(merged).map { .label($0, key: project.key(of: $0)) } ?? .discard
            histories[task, default: TaskHistory()].decisions.append(decision)
        }
        return histories
    }
}
