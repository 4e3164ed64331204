internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// The one rule for whether a person may answer a task.
///
/// Searches for a task filter by its SQL. Whatever is about one task asks `obstacle(to:asking:for:isHeld:at:)`, which adds
/// what SQL cannot or need not say for each row. The conditions are about `task t` and an expression for an account.
enum Eligibility {
    /// Why a person may not answer a task.
    enum Obstacle: String, ColumnValue {
        case archived, paused, ownUpload, sawAnswers, lacksSkill, noContent
        /// The task is flagged as private, and no expert has decided yet.
        case withheld
        /// The gold answer has a label that can no longer be chosen.
        case outdatedGold
        case allocatedToOthers
    }

    /// SQL condition: user `$2` may answer the task if it has room.
    static let admitsUser = "(\(obstacle(for: "$2"))) IS NULL"
    /// SQL condition: user `$2` may be served the task.
    static let userMayTake = "\(isNew(to: "$2")) AND \(admitsUser)"
    /// SQL condition: the member `m` may be served the task.
    static let memberMayTake = "\(isNew(to: "m.account")) AND (\(obstacle(for: "m.account"))) IS NULL"
    /// Like `memberMayTake`, for the time after any flags that withhold the task are resolved.
    static let memberMayTakeOnceReleased = """
        \(isNew(to: "m.account")) AND COALESCE(\(obstacle(for: "m.account")), '\(Obstacle.withheld)')
            = '\(Obstacle.withheld)'
        """

    /// SQL condition: the task's text or recording has not expired.
    static let hasContent = """
        EXISTS (SELECT 1 FROM chunk c JOIN source s ON s.id = c.source
                WHERE c.id = t.chunk AND \(VersionExample.hasContent) \(Dialect.perRow))
        """

    /// SQL condition: the account has been shown the task's answers or label for one of the questions.
    static func hasSeenAnswers(_ account: String, to questions: String = "t.questions") -> String {
        """
        (EXISTS (SELECT 1 FROM answer_reader r
                 WHERE r.account = \(account) AND r.task = t.id AND (r.questions & \(questions)) <> 0 \(Dialect.perRow))
         OR EXISTS (SELECT 1 FROM version_reader r JOIN version_example e ON e.version = r.version AND e.task = t.id
                    WHERE r.account = \(account) AND (e.questions & \(questions)) <> 0))
        """
    }

    /// SQL condition: the account knows too much to vote on the questions, and has not asked for a second look at them.
    static func isInformed(_ account: String, about questions: String = "t.questions") -> String {
        "(\(hasSeenAnswers(account, to: questions)) AND COALESCE(t.second_look, 0) <> \(account))"
    }

    /// SQL condition: the task permanently requires a skill that the account lacks.
    static func lacksSkill(_ account: String) -> String {
        """
        (t.allocation <> 0 AND EXISTS (
            SELECT 1 FROM allocation l WHERE l.id = t.allocation AND l.permanent = 1 AND l.ended_at IS NULL
            AND NOT EXISTS (SELECT 1 FROM member_skill k
                            WHERE k.project = l.project AND k.account = \(account) AND k.skill = l.skill)))
        """
    }

    /// SQL for the first `Obstacle` that is stored with the task, or null.
    private static func obstacle(for account: String, informedIf informed: String? = nil) -> String {
        """
        CASE WHEN t.barred = \(account) THEN '\(Obstacle.ownUpload)'
             WHEN \(informed ?? isInformed(account)) THEN '\(Obstacle.sawAnswers)'
             WHEN \(lacksSkill(account)) THEN '\(Obstacle.lacksSkill)'
             WHEN NOT \(hasContent) THEN '\(Obstacle.noContent)'
             WHEN \(Privacy.isWithheld) THEN '\(Obstacle.withheld)' END
        """
    }

    /// SQL condition: the account does not hold the task, has skipped none of its open questions, and has not answered
    /// all of them.
    static func isNew(to account: String) -> String {
        // A person's answers cover different questions, so their sum is their union.
        """
        (t.second_look IS NOT NULL AND t.second_look = \(account) AND t.state = 'open' OR t.questions <> (
            SELECT COALESCE(SUM(n.questions & t.questions), 0) FROM annotation n
            WHERE n.task = t.id AND n.annotator = \(account)))
        AND NOT EXISTS (
            SELECT 1 FROM assignment a WHERE a.task = t.id AND a.annotator = \(account)
            AND (a.state = 'live' OR a.state = 'skipped' AND (a.questions & t.questions) <> 0) \(Dialect.perRow))
        """
    }

    /// A query for the obstacle to user `$2` keeping task `$1` for the questions `$3`.
    fileprivate static let toKeeping =
        "SELECT \(obstacle(for: "$2", informedIf: isInformed("$2", about: "$3"))) FROM task t WHERE t.id = $1"

    /// Like `toKeeping`, for a user who has been shown the task's answers.
    fileprivate static let toCorrecting =
        "SELECT \(obstacle(for: "$2", informedIf: hasOthersAnswers)) FROM task t WHERE t.id = $1"

    private static let hasOthersAnswers = """
        EXISTS (SELECT 1 FROM annotation WHERE task = $1 AND annotator <> $2
                UNION ALL SELECT 1 FROM uncounted_answer WHERE task = $1 AND annotator <> $2
                UNION ALL SELECT 1 FROM adjudication WHERE task = $1 AND expert <> $2)
        """

    /// A query for the obstacle to user `$2` taking task `$1` at the time `$3`, for the questions `$4`.
    fileprivate static let toTaking = """
        SELECT COALESCE(\(obstacle(for: "$2", informedIf: isInformed("$2", about: "$4"))),
            CASE WHEN t.gold = 0 AND \(Allocation.reservesTaskForOthers) THEN '\(Obstacle.allocatedToOthers)' END)
        FROM task t WHERE t.id = $1
        """
}

extension Eligibility.Obstacle {
    var error: StoreError {
        // Whole sentences, because the pages translate them.
        let message: Message
        switch self {
        case .archived: return .archived
        case .paused: return .paused
        case .ownUpload:
            message = "This task is from your own upload, so your answer cannot count; take the next one."
        case .sawAnswers:
            message =
                "You have seen what others answered for this task, so your answer cannot count; take the next one."
        case .lacksSkill:
            message =
                "This task requires a skill that you are not listed with, so your answer cannot count; take the next one."
        case .noContent:
            message = "The recording of this task has expired, so your answer cannot count; take the next one."
        case .withheld:
            message =
                "This task is flagged as private, so your answer cannot count; take the next one."
        case .outdatedGold:
            message =
                "The labels have changed since this task was served, so your answer cannot count; take the next one."
        case .allocatedToOthers:
            message = "This task is now allocated to other people, so your answer cannot count; take the next one."
        }
        return StoreError(.taskClosed, message)
    }
}

extension LockedAnnotator {
    /// What keeps the annotator from all tasks of the project.
    var obstacle: Eligibility.Obstacle? { isArchived ? .archived : isPaused ? .paused : nil }

    func requireAtWork() throws(StoreError) {
        if let obstacle { throw obstacle.error }
    }
}

extension Leasing {
    /// Whether nothing keeps the author from a task that they have answered, except having seen their own answer.
    func mayCorrect(_ questions: QuestionSet, of task: LockedTask, _ author: LockedAnnotator, at: Timestamp)
        throws(StoreError) -> Bool
    {
        guard let obstacle = try obstacle(to: task, asking: questions, for: author, isHeld: true, at: at) else {
            return true
        }
        guard obstacle == .sawAnswers, !task.isGold else { return false }
        return try one(Eligibility.toCorrecting, task.id, author.id).decode(Eligibility.Obstacle?.self) == nil
    }

    /// Returns why the annotator may not answer the task, or nil if they may. Whether the task has room for another
    /// answer is a separate question.
    ///
    /// - Parameters:
    ///   - questions: nil for those that the task is asking now.
    ///   - isHeld: Whether they already have the task, which a later allocation does not take from them.
    func obstacle(
        to task: LockedTask, asking questions: QuestionSet? = nil, for annotator: LockedAnnotator, isHeld: Bool,
        at: Timestamp
    ) throws(StoreError) -> Eligibility.Obstacle? {
        if let obstacle = annotator.obstacle { return obstacle }
        let questions = questions ?? task.questions
        let row =
            try isHeld
            ? one(Eligibility.toKeeping, task.id, annotator.id, questions)
            : one(Eligibility.toTaking, task.id, annotator.id, at, questions)
        if let obstacle = try row.decode(Eligibility.Obstacle?.self) { return obstacle }
        guard task.isGold, annotator.hasLabels else { return nil }
        let gold: String = try fetchOne("SELECT \(LabelingTask.goldAnswer) FROM task t WHERE t.id = $1", task.id)
        return try projectLabels(of: task.project).areCurrent(in: gold, of: annotator.question) ? nil : .outdatedGold
    }
}
