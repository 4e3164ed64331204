internal import Consensus
internal import QuorumCore
internal import ServiceRecords

// A label outlasts changes of the rules and of the quorum. Reopening its task withdraws the label as a request for more
// votes does, but asks for none, so the answers that the task has decide it again.
extension ReviewStore.Transaction {
    /// Withdraws a voted label that the task's answers no longer give. The caller must then decide the task.
    func reopen(
        _ task: LockedTask, by expert: UserID, note: String, in project: Project, at: Timestamp
    ) throws(StoreError) -> Result<AdjudicationID, TaskAction.Reason> {
        let hasDecisions = try exists(
            "SELECT 1 FROM adjudication WHERE task = $1 AND undone_at IS NULL AND action <> 'more_votes'", task.id)
        guard !hasDecisions, let label = try storedLabel(of: task.id), LabelOrigin(method: label.method) == .quorum
        else { return .failure(.notVoted) }
        guard try exists("SELECT 1 FROM task t WHERE t.id = $1 AND \(Eligibility.hasContent)", task.id) else {
            return .failure(.noContent)
        }
        var history = TaskHistory()
        history.answers = try answersOnceOpen(to: task.id, in: project.id)
        let policy = project.policy.allowing(max(task.maxAnswers, project.policy.max), extraAgree: task.extraAgree)
        let recounted = TaskVerdict(history, of: project.question, policy: policy, experts: 1).label
        guard recounted?.key != label.key else { return .failure(.sameLabel) }
        let request = AdjudicationInput(.moreVotes(0), note: note)
        let id = try requestVotes(ExtraVotes(agree: 0, limit: 0, answers: 0), request, of: expert, about: task, at: at)
        // `decide` only reports a change of state.
        if recounted != nil { try enqueueWebhookEvent(.settled, of: task.id, in: project.id, at: at) }
        return .success(id)
    }

    /// Returns whether an adjudication reopened a task, which then settled at once and still has that label.
    func isRecounted(_ task: TaskID, by id: AdjudicationID) throws(StoreError) -> Bool {
        try exists(
            """
            SELECT 1 FROM adjudication o JOIN consensus d ON d.task = o.task
            WHERE o.id = $1 AND o.task = $2 AND o.votes = 0 AND d.decided_at = o.created_at
            """, id, task)
    }
}
