internal import QuorumCore
internal import ServiceRecords

// A second look: an expert sends a task back that nobody else can answer, as when they work alone, and is served it
// themselves. They know its label, and their first answer may be part of a version, so the new answer is no vote. It is
// stored as their decision.

extension TaskDeciding {
    /// Whether one person's answer is enough in this project, and nothing but having seen the task bars the expert.
    func allowsSecondLook(at task: TaskID, by expert: UserID, in project: Project) throws(StoreError) -> Bool {
        guard project.policy.agree == 1, project.adjudication.experts == 1 else { return false }
        return try exists(
            "SELECT 1 FROM task t WHERE t.id = $1 AND t.barred <> $2 AND NOT \(Eligibility.lacksSkill("$2"))", task,
            expert
        )
    }

    /// Lets an open task be served to its second looker although they have answered it.
    func offerSecondLook(at task: TaskID, to expert: UserID) throws(StoreError) {
        try run(
            "UPDATE assignment SET state = 'expired' WHERE id = \(Annotation.firstAssignment) AND state = 'answered'",
            task,
            expert)
    }

    /// Reverses `offerSecondLook`.
    ///
    /// - Returns: The number of leases that ended, which the caller must take off the task's count.
    func endSecondLook(at task: TaskID) throws(StoreError) -> Int {
        var leases = 0
        for row in try all(
            """
            SELECT s.id, s.state, a.submitted_at FROM annotation a JOIN assignment s ON s.id = a.assignment
            WHERE a.task = $1 AND s.state <> 'answered'
            """, task)
        {
            let (id, state, answeredAt) = try row.decode(AssignmentID.self, AssignmentState.self, Timestamp.self)
            try run("UPDATE assignment SET state = 'answered', expires_at = $2 WHERE id = $1", id, answeredAt)
            if state == .live { leases += 1 }
        }
        return leases
    }

    /// Whether the expert has a decision on the task that stands.
    func hasOpinion(_ expert: UserID, on task: TaskID) throws(StoreError) -> Bool {
        try exists(
            """
            SELECT 1 FROM adjudication
            WHERE task = $1 AND expert = $2 AND undone_at IS NULL AND action <> 'more_votes' AND is_partial = 0
            """, task, expert)
    }
}

/// The decision that a second look led to.
struct SecondAnswer {
    let id: AdjudicationID
    let answer: String
    let submittedAt: Timestamp
    /// False once a later decision or a version depends on it.
    let isChangeable: Bool
}

extension LabelingStore.Transaction {
    func secondAnswer(to task: LockedTask, by expert: UserID) throws(StoreError) -> SecondAnswer? {
        guard task.secondLook == expert, !task.isGold else { return nil }
        let row = try first(
            """
            SELECT o.id, o.label, o.created_at,
                (SELECT COUNT(*) FROM adjudication l WHERE l.task = $1 AND l.id > o.id AND l.undone_at IS NULL)
                + (SELECT COUNT(*) FROM version_adjudication v WHERE v.adjudication = o.id)
            FROM adjudication o
            WHERE o.task = $1 AND o.expert = $2 AND o.undone_at IS NULL AND o.action = 'decide' AND o.is_second_look = 1
            """, task.id, expert)
        guard
            let (id, answer, at, dependents) = try row?.decode(
                AdjudicationID.self, String.self, Timestamp.self, Int.self)
        else { return nil }
        let isChangeable = dependents == 0 && task.state == .settled && task.answers < task.maxAnswers
        return SecondAnswer(id: id, answer: answer, submittedAt: at, isChangeable: isChangeable)
    }

    /// Stores the answer of a second look, and decides the task.
    func addSecondAnswer(
        _ answer: String, to locked: LockedAssignment, in project: Project, at: Timestamp
    ) throws(StoreError) -> (Annotation, TaskState) {
        let task = locked.task
        let expert = locked.assignment.annotator
        guard try !hasOpinion(expert, on: task.id) else {
            throw StoreError(.taskClosed, "This task has been decided in the meantime; take the next one.")
        }
        let id: AdjudicationID = try fetchOne(
            """
            INSERT INTO adjudication (task, expert, action, label, answer_key, note, created_at, is_second_look)
            VALUES ($1, $2, 'decide', $3, $4, '', $5, 1) RETURNING id
            """, task.id, expert, project.label(from: answer), project.key(ofLabel: answer), at
        )
        audit("task.adjudicated", "task \(task.id)", detail: "adjudication \(id) decide", by: expert, at: at)
        let earlier = try answers(to: task.id, by: expert)
        guard let first = earlier.first?.annotation else {
            let (annotation, state) = try add(answer, to: locked, in: project, submittedAt: at, at: at)
            try run("UPDATE annotation SET knew_others = 1 WHERE id = $1", annotation.id)
            return (annotation, state)
        }
        let state: AssignmentState = earlier.contains { $0.assignment == locked.assignment.id } ? .answered : .expired
        try run(
            "UPDATE assignment SET state = $3, expires_at = $2 WHERE id = $1", locked.assignment.id, at, state.rawValue)
        if locked.state == .live { try endLease(of: task.id) }
        return (first.saying(answer), try decide([task], in: project, by: expert, at: at)[task.id] ?? task.state)
    }

    /// Takes back the answer of a second look, and leases the task to its author again.
    func withdraw(
        _ second: SecondAnswer, to locked: LockedAssignment, in project: Project, until expiresAt: Timestamp,
        at: Timestamp
    ) throws(StoreError) {
        let task = locked.task
        let expert = locked.assignment.annotator
        guard second.isChangeable else { throw .unchangeable }
        try run("UPDATE adjudication SET undone_at = $2, undone_by = $3 WHERE id = $1", second.id, at, expert)
        audit("adjudication.undone", "adjudication \(second.id)", detail: "task \(task.id)", by: expert, at: at)
        if let annotation = try annotation(of: locked.assignment.id), annotation.submittedAt == second.submittedAt {
            return try retract(
                annotation, of: locked, as: .withdrawn, in: project, by: expert, until: expiresAt, at: at)
        }
        try run("DELETE FROM consensus WHERE task = $1", task.id)
        try run(
            "UPDATE assignment SET state = 'live', place = NULL, expires_at = $2 WHERE id = $1", locked.assignment.id,
            expiresAt)
        try run("UPDATE task SET state = 'open', leases = leases + 1 WHERE id = $1", task.id)
        try decide([task], in: project, by: expert, at: at)
    }
}

extension LockedAssignment {
    /// Whether an answer to it would be that of a second look.
    var isSecondLook: Bool {
        task.secondLook == assignment.annotator && !task.isGold && (task.state == .open || task.state == .contested)
    }
}

extension Annotation {
    /// SQL for the first assignment that user `$2` has answered for task `$1`. A second look uses it again.
    static let firstAssignment = "(SELECT MIN(a.assignment) FROM annotation a WHERE a.task = $1 AND a.annotator = $2)"

    /// A first answer's record with the text of the second, for the reply to its author.
    func saying(_ answer: String) -> Annotation {
        Annotation(id: id, task: task, annotator: annotator, answer: answer, key: key, submittedAt: submittedAt)
    }
}
