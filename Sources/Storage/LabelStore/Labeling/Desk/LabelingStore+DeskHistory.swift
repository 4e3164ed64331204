package import QuorumCore
package import ServiceRecords

/// What an annotator has done lately. It contains nothing about other people's answers.
package struct DeskHistory: Sendable {
    package struct Answer: Sendable {
        package let assignment: AssignmentID
        package let task: LabelingTask
        package let chunk: Chunk
        package let answer: String
        package let submittedAt: Timestamp
        /// False for a late answer.
        package let isCounted: Bool
        package let allowedChange: AnswerChange
    }

    package let form: Form
    /// The number of counted answers since the requested time.
    package let answerCount: Int
    /// Newest first.
    package let answers: [Answer]
    /// Unread remarks that do not come with a leased task, oldest first.
    package let remarks: [(remark: AnswerReturn, task: LabelingTask, chunk: Chunk)]
}

extension LabelingStore {
    /// - Complexity: O(`limit` + answers since `start`), regardless of the project's size.
    package func deskHistory(
        of annotator: UserID, in id: ProjectID, countingSince start: Timestamp, limit: Int, at: Timestamp
    ) async throws(StoreError) -> DeskHistory {
        try await convertRecentAnswers(of: annotator, in: id, limit: limit)
        return try await read { (db) throws(StoreError) in
            let project = try db.project(id)
            let count: Int = try db.fetchOne(
                """
                SELECT COUNT(*) FROM assignment
                WHERE project = $1 AND annotator = $2 AND state = 'answered' AND expires_at >= $3
                """, id, annotator, start)
            var answers =
                try db.countedAnswers(of: annotator, in: project, limit: limit, at: at)
                + db.lateAnswers(of: annotator, in: id, limit: limit)
            for index in answers.indices.reversed() where try db.isHidden(answers[index].task.id, from: annotator) {
                answers.remove(at: index)
            }
            var remarks: [(remark: AnswerReturn, task: LabelingTask, chunk: Chunk)] = []
            for remark in try db.all(
                "SELECT \(AnswerReturn.columns) \(AnswerReturn.pending) AND s.state <> 'live' ORDER BY r.id LIMIT $3",
                id, annotator, limit
            ).decodeAll(AnswerReturn.self) where try !db.isHidden(remark.task, from: annotator) {
                let (task, chunk) = try db.content(of: remark.task)
                remarks.append((remark, task, chunk))
            }
            return DeskHistory(
                form: project.form, answerCount: count,
                answers: Array(answers.sorted { $0.submittedAt > $1.submittedAt }.prefix(limit)), remarks: remarks)
        }
    }

    /// Returns what a task asks about.
    package func chunk(of task: TaskID) async throws(StoreError) -> Chunk {
        try await read { (db) throws(StoreError) in try db.content(of: task).1 }
    }
}

extension LabelingStore.Transaction {
    fileprivate func countedAnswers(
        of annotator: UserID, in project: Project, limit: Int, at: Timestamp
    ) throws(StoreError) -> [DeskHistory.Answer] {
        let author = try self.annotator(annotator, in: project.id)
        var answers: [DeskHistory.Answer] = []
        for row in try all(
            """
            SELECT s.id, \(Annotation.columns), \(LockedTask.columns)
            FROM assignment s CROSS JOIN annotation a CROSS JOIN task t
            WHERE s.project = $1 AND s.annotator = $2 AND s.state = 'answered' AND a.assignment = s.id AND t.id = s.task
            ORDER BY s.expires_at DESC LIMIT $3
            """, project.id, annotator, limit)
        {
            let (assignment, annotation, locked) = try row.decode(AssignmentID.self, Annotation.self, LockedTask.self)
            let (task, chunk) = try content(of: annotation.task)
            let second = try secondAnswer(to: locked, by: annotator)
            let change = try allowedChange(of: annotation, to: locked, by: author, in: project, at: at)
            answers.append(
                DeskHistory.Answer(
                    assignment: assignment, task: task, chunk: chunk, answer: second?.answer ?? annotation.answer,
                    submittedAt: second?.submittedAt ?? annotation.submittedAt, isCounted: true,
                    allowedChange: second.map { $0.isChangeable ? .correctionOrWithdrawal : .nothing } ?? change))
        }
        return answers
    }

    fileprivate func lateAnswers(
        of annotator: UserID, in project: ProjectID, limit: Int
    ) throws(StoreError) -> [DeskHistory.Answer] {
        var answers: [DeskHistory.Answer] = []
        for row in try all(
            """
            SELECT s.id, u.task, \(UncountedAnswer.columns)
            FROM uncounted_answer u JOIN assignment s ON s.task = u.task AND s.annotator = u.annotator
                AND s.questions = u.questions
            WHERE u.project = $1 AND u.annotator = $2 AND u.reason = 'late' ORDER BY u.id DESC LIMIT $3
            """, project, annotator, limit)
        {
            let (assignment, id, late) = try row.decode(AssignmentID.self, TaskID.self, UncountedAnswer.self)
            let (task, chunk) = try content(of: id)
            answers.append(
                DeskHistory.Answer(
                    assignment: assignment, task: task, chunk: chunk, answer: late.answer,
                    submittedAt: late.submittedAt, isCounted: false, allowedChange: .nothing))
        }
        return answers
    }

    fileprivate func content(of task: TaskID) throws(StoreError) -> (LabelingTask, Chunk) {
        let row = try one(
            """
            SELECT \(LabelingTask.columns), \(Chunk.columns) FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.id = $1
            """, task, or: StoreError(.notFound, "There is no task \(task)."))
        return try row.decode(LabelingTask.self, Chunk.self)
    }
}
