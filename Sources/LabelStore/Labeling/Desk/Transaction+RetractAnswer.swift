internal import Consensus
internal import QuorumCore

/// How long an author can change an answer even though the quorum has settled its task.
///
/// Undo must also work for the answer that settles a task. Allowing it for every recent answer means that it reveals
/// nothing about the other votes.
private let undoPeriod = Duration.seconds(10 * 60)

extension LabelingStore.Transaction {
    /// Whether an answer can stop counting: no frozen version, expert or accepted prediction depends on it, and its
    /// author can still answer independently.
    func isRetractable(_ annotation: Annotation) throws(StoreError) -> Bool {
        try first(
            """
            SELECT 1 FROM annotation a JOIN task t ON t.id = a.task JOIN chunk c ON c.id = t.chunk
                JOIN source s ON s.id = c.source
            WHERE a.id = $1 AND a.pause IS NULL AND a.knew_others = 0 AND t.discarded = 0
                AND \(VersionExample.hasContent) AND NOT \(LabelingTask.isRevealedToUser)
                AND NOT EXISTS (SELECT 1 FROM version_vote v WHERE v.annotation = a.id)
                AND NOT EXISTS (SELECT 1 FROM adjudication o
                                WHERE o.task = t.id AND o.undone_at IS NULL AND o.action <> 'more_votes')
                AND NOT EXISTS (SELECT 1 FROM spot_check k WHERE k.task = t.id AND k.checked_at IS NOT NULL)
                AND NOT EXISTS (SELECT 1 FROM consensus d WHERE d.task = t.id
                                AND d.method IN ('\(ConsensusLabel.adjudicated)', '\(ConsensusLabel.predicted)'))
            """, annotation.id, annotation.annotator) != nil
    }

    /// Whether the author may correct or withdraw an answer.
    func isChangeable(_ annotation: Annotation, in project: Project, at: Timestamp) throws(StoreError) -> Bool {
        guard try isRetractable(annotation) else { return false }
        let (state, isGold) = try one("SELECT state, gold FROM task WHERE id = $1", annotation.task)
            .decode(TaskState.self, Bool.self)
        if isGold, project.gold.givesFeedback { return false }
        if !isGold, try isBeingFrozen(annotation.task, in: project.id) { return false }
        if at < annotation.submittedAt.advanced(by: undoPeriod) { return true }
        guard isGold else { return state != .settled }
        // A gold task that was always or never open would stand out, so it behaves like the task before it.
        let previous = try first(
            """
            SELECT t.state FROM assignment s CROSS JOIN task t
            WHERE s.project = $1 AND s.annotator = $2 AND s.state = 'answered' AND s.expires_at <= $3
                AND t.id = s.task AND t.gold = 0
            ORDER BY s.expires_at DESC LIMIT 1
            """, project.id, annotation.annotator, annotation.submittedAt)
        return try previous?.decode(TaskState.self) != .settled
    }

    /// Whether the task was settled when a freeze that is still running began. Changing one of its answers would make
    /// that freeze start again, and a busy project would never finish one.
    private func isBeingFrozen(_ task: TaskID, in project: ProjectID) throws(StoreError) -> Bool {
        try first(
            """
            SELECT 1 FROM consensus d CROSS JOIN version v
            WHERE d.task = $1 AND v.project = $2 AND v.unfinished = 1 AND v.created_at >= d.decided_at
            """, task, project) != nil
    }

    /// Whether the task would need another answer without this one. If not, its author could not answer again.
    func isOpen(_ task: LockedTask, without annotation: Annotation, in project: Project) throws(StoreError) -> Bool {
        var history = TaskHistory()
        history.answers = try all(
            "SELECT answer, answer_key FROM annotation WHERE task = $1 AND id <> $2 AND pause IS NULL ORDER BY id",
            task.id, annotation.id
        ).decodeAll { (row) throws(StoreError) in try (answer: row.next(), key: row.next()) }
        let policy = try project.policy(allowing: max(task.maxAnswers, project.policy.max))
        return TaskVerdict(history, policy: policy, experts: project.adjudication.experts).state == .open
    }

    /// Moves an answer to the task's record, leases the task to its author again and decides it without the answer.
    ///
    /// The answer must be retractable. Its row is deleted rather than updated, so that a version that is being frozen
    /// from an earlier snapshot fails its foreign key and starts again.
    func retract(
        _ annotation: Annotation, of locked: LockedAssignment, as reason: UncountedAnswer.Reason, in project: Project,
        by actor: UserID, until expiresAt: Timestamp, events: inout [AuditEntry], at: Timestamp
    ) throws(StoreError) {
        let task = locked.task
        try record(
            UncountedAnswer(
                annotator: annotation.annotator, answer: annotation.answer, reason: reason,
                submittedAt: annotation.submittedAt, recordedAt: at), to: task)
        // The label goes first, because its tally depends on the answers behind it (see `Schema.v33Tallies`).
        if !task.isGold { try run("DELETE FROM consensus WHERE task = $1", task.id) }
        try run("DELETE FROM gold_answer WHERE annotation = $1", annotation.id)
        try run("DELETE FROM annotation WHERE id = $1", annotation.id)
        try run(
            "UPDATE assignment SET state = 'live', place = NULL, expires_at = $2 WHERE id = $1", locked.assignment.id,
            expiresAt)
        events.append(
            AuditEntry(
                "annotation.\(reason.rawValue)", "annotation \(annotation.id)", detail: "task \(task.id)", by: actor))
        guard !task.isGold else { return }
        try run("UPDATE task SET state = 'open', answers = answers - 1, leases = leases + 1 WHERE id = $1", task.id)
        try decide([task], in: project, by: actor, events: &events, at: at)
    }

    func annotation(of assignment: AssignmentID) throws(StoreError) -> Annotation? {
        try first("SELECT \(Annotation.columns) FROM annotation a WHERE a.assignment = $1", assignment)?
            .decode(Annotation.self)
    }
}
