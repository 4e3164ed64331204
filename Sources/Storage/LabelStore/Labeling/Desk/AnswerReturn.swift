package import QuorumCore
package import ServiceRecords

/// An expert's remark on an answer, for the answer's author.
package struct AnswerReturn: Sendable, Hashable {
    package typealias ID = Identifier<AnswerReturn>

    /// How long a reopened task is reserved for the author. It lasts over a weekend.
    static let reservation = Duration.seconds(3 * 24 * 3600)

    package let id: ID
    package let task: TaskID
    package let annotator: UserID
    package let reviewer: UserID
    package let answer: String
    package let remark: String
    /// Whether the answer stopped counting, so that its author answers again.
    package let isReopened: Bool
    package let createdAt: Timestamp
}

extension AnswerReturn: RowRecord {
    /// Columns of `answer_return r`.
    static let columns: ColumnList = """
        r.id, r.task, r.annotator, r.reviewer, r.answer, r.remark, r.reopened, r.created_at
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), task: row.next(), annotator: row.next(), reviewer: row.next(), answer: row.next(),
            remark: row.next(), isReopened: row.next(), createdAt: row.next())
    }

    /// SQL from `FROM` on: the returns in project `$1` that annotator `$2` has yet to answer again or to read.
    static let pending = """
        FROM answer_return r JOIN assignment s ON s.task = r.task AND s.annotator = r.annotator AND s.questions = r.questions
        WHERE r.project = $1 AND r.annotator = $2 AND r.closed_at IS NULL
            AND (r.reopened = 0 OR r.served_at IS NULL OR s.state IN ('live', 'expired'))
        """
}

extension LabelingStore {
    /// Sends an answer back to its author with a remark.
    ///
    /// The answer stops counting, the task is decided again, and its slot is reserved for the author. If the answer
    /// must stay (see `isRetractable`) or the other answers decide the task by themselves, the author only gets the
    /// remark. Each round in which the author answered the task is treated so.
    ///
    /// - Throws: `.notFound` if the project has no such answer, or `.conflict` if its author has left the project.
    package func returnAnswer(
        _ id: AnnotationID, in project: ProjectID, remark: String, by reviewer: UserID, at: Timestamp
    ) async throws(StoreError) -> AnswerReturn {
        let returned = try await write { (db) throws(StoreError) in
            let missing = StoreError(.notFound, "This answer was changed or returned in the meantime; reload the task.")
            let row = try db.first(
                """
                SELECT s.id, s.annotator FROM annotation a JOIN assignment s ON s.id = a.assignment
                WHERE a.id = $1 AND s.project = $2
                """, id, project)
            guard let (assignment, author) = try row?.decode(AssignmentID.self, UserID.self) else { throw missing }
            let lockedAuthor = try db.lockAnnotator(author, in: project)
            guard try db.isAllowed(author, to: .label, in: project) else {
                throw StoreError(.conflict, "The author of this answer no longer works in this project.")
            }
            let locked = try db.lockAssignment(assignment, of: author)
            let rounds = try db.answers(to: locked.task.id, by: author)
            guard rounds.contains(where: { $0.annotation.id == id }) else { throw missing }
            let settings = try db.project(project)
            try db.run(
                """
                UPDATE answer_return SET closed_at = $4
                WHERE project = $1 AND annotator = $2 AND task = $3 AND closed_at IS NULL
                """, project, author, locked.task.id, at)
            try db.run(
                "UPDATE assignment SET committed = NULL WHERE task = $1 AND annotator = $2", locked.task.id, author)
            var returns: [AnswerReturn] = []
            // A graded answer stays as it is, because the remark may give the gold answer away.
            for (assignment, annotation) in rounds where !locked.task.isGold {
                let round = try db.lockAssignment(assignment, of: author)
                guard try db.isRetractable(annotation, to: round.task, by: lockedAuthor, at: at),
                    try db.isOpen(round.task, without: annotation, in: settings)
                else { continue }
                try db.retract(
                    annotation, of: round, as: .returned, in: settings, by: reviewer,
                    until: at.advanced(by: AnswerReturn.reservation), at: at)
                returns.append(
                    try db.insertRemark(remark, on: annotation, of: round, reopens: true, by: reviewer, at: at))
            }
            if let first = returns.first { return first }
            let whole = try db.joiningRounds(rounds.map(\.annotation))[0]
            if locked.task.isGold { try db.recordViewing(ofGold: whole) }
            db.audit("annotation.remarked", "annotation \(id)", detail: "task \(locked.task.id)", by: reviewer, at: at)
            return try db.insertRemark(remark, on: whole, of: locked, reopens: false, by: reviewer, at: at)
        }
        // The result quotes the answer.
        if returned.annotator != reviewer {
            try await ReviewStore(database: database).recordViewing(of: [returned.task], by: Viewer(reviewer, at: at))
        }
        return returned
    }

    /// Records that the author has read a remark.
    ///
    /// - Throws: `.notFound` if the remark is not theirs.
    package func closeReturn(
        _ id: AnswerReturn.ID, in project: ProjectID, by annotator: UserID, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            let changed = try db.run(
                """
                UPDATE answer_return SET closed_at = COALESCE(closed_at, $4)
                WHERE id = $1 AND project = $2 AND annotator = $3
                """, id, project, annotator, at)
            guard changed == 1 else { throw StoreError(.notFound, "There is no remark \(id) for you.") }
        }
    }
}

extension Leasing {
    /// Lets the tasks that came back to somebody who can no longer answer go to others now, instead of in days.
    func endReservations(of annotator: UserID, in project: ProjectID, at: Timestamp) throws(StoreError) {
        try run(
            """
            UPDATE assignment SET expires_at = $3
            WHERE project = $1 AND annotator = $2 AND state = 'live' AND place IS NULL
            """, project, annotator, at)
    }
}

extension LabelingStore.Transaction {
    fileprivate func insertRemark(
        _ remark: String, on annotation: Annotation, of locked: LockedAssignment, reopens: Bool, by reviewer: UserID,
        at: Timestamp
    ) throws(StoreError) -> AnswerReturn {
        let id: AnswerReturn.ID = try fetchOne(
            """
            INSERT INTO answer_return (project, task, annotator, questions, reviewer, answer, remark, reopened, created_at)
            VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9) RETURNING id
            """, locked.task.project, annotation.task, annotation.annotator, locked.questions, reviewer,
            annotation.answer, remark, reopens, at)
        return AnswerReturn(
            id: id, task: annotation.task, annotator: annotation.annotator, reviewer: reviewer,
            answer: annotation.answer,
            remark: remark, isReopened: reopens, createdAt: at)
    }

    /// Refuses an answer that was sent back if its author cannot know that yet, as when a client repeats a request.
    func rejectRepeat(ofReturned answer: String, to locked: LockedAssignment) throws(StoreError) {
        // A returned answer's reservation has no slot until it is served anew.
        guard locked.slot == nil else { return }
        let isUnseen = try exists(
            """
            SELECT 1 FROM answer_return WHERE project = $1 AND annotator = $2 AND task = $3 AND answer = $4
            AND reopened = 1 AND closed_at IS NULL AND served_at IS NULL
            """, locked.task.project, locked.assignment.annotator, locked.task.id, answer)
        guard isUnseen else { return }
        throw StoreError(
            .conflict, "A reviewer has sent this answer back with a remark; take the next task to read it.")
    }
}
