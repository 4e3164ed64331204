internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// The feedback that an annotator sees after answering a gold task.
package struct GoldFeedback: Sendable, Hashable {
    package let isCorrect: Bool
    /// The correct answer in canonical form.
    package let answer: String
}

extension TaskDeciding {
    /// - Parameter keepingRight: Whether answers that were right stay so. Unless the gold has changed, they must, because
    ///   an earlier release may have graded them more leniently.
    func gradeAnswers(to task: TaskID, in project: Project, keepingRight: Bool = false) throws(StoreError) {
        let isRight = "EXISTS (SELECT 1 FROM gold_answer g WHERE g.annotation = a.id AND g.matches = 1)"
        let right: [AnnotationID] =
            try keepingRight ? fetchAll("SELECT a.id FROM annotation a WHERE a.task = $1 AND \(isRight)", task) : []
        let answers: [Annotation] = try fetchAll(
            "SELECT \(Annotation.columns) FROM annotation a WHERE a.task = $1 ORDER BY a.id", task)
        for answer in try joiningRounds(answers) where !right.contains(answer.id) {
            try recordGrade(answer, in: project)
        }
    }

    fileprivate func recordGrade(_ annotation: Annotation, in project: Project) throws(StoreError) {
        let gold: String = try fetchOne(
            "SELECT answer_key FROM gold WHERE task = $1 ORDER BY id DESC LIMIT 1", annotation.task)
        let matches = project.formQuestion.passes(annotation.key, gold: gold)
        try run(
            """
            INSERT INTO gold_answer (annotation, project, annotator, matches) VALUES ($1, $2, $3, $4)
            ON CONFLICT (annotation) DO UPDATE SET matches = excluded.matches
            """, annotation.id, project.id, annotation.annotator, matches)
    }
}

extension LabelingStore.Transaction {
    /// Grades an answer to a gold task, and pauses the annotator if their accuracy since their last pause is too low.
    func grade(_ annotation: Annotation, in project: Project, at: Timestamp) throws(StoreError) {
        try recordGrade(annotation, in: project)
        guard let minAccuracy = project.gold.minAccuracy else { return }
        let row = try one(
            """
            SELECT COUNT(*), COALESCE(SUM(g.matches), 0) FROM gold_answer g
            WHERE g.project = $1 AND g.annotator = $2 AND g.annotation > COALESCE(
                (SELECT MAX(z.last_annotation) FROM pause z WHERE z.project = $1 AND z.annotator = $2), 0)
            """, project.id, annotation.annotator)
        let (answers, correct) = try row.decode(Int.self, Int.self)
        guard answers >= project.gold.minAnswers, Double(correct) < minAccuracy * Double(answers) else { return }
        try pause(annotation.annotator, in: project.id, for: .gold, by: nil, at: at)
    }

    func feedback(on annotation: AnnotationID) throws(StoreError) -> GoldFeedback {
        let row = try one(
            """
            SELECT g.matches, (SELECT d.answer FROM gold d WHERE d.task = a.task ORDER BY d.id DESC LIMIT 1)
            FROM gold_answer g JOIN annotation a ON a.id = g.annotation WHERE g.annotation = $1
            """, annotation)
        let (isCorrect, answer) = try row.decode(Bool.self, String.self)
        return GoldFeedback(isCorrect: isCorrect, answer: answer)
    }

    /// Records that the author of an answer to a gold task may know the correct one, so that they cannot change theirs.
    func recordViewing(ofGold annotation: Annotation) throws(StoreError) {
        try recordReading(of: .all, in: [annotation.task], by: annotation.annotator)
    }
}
