internal import Consensus
internal import QuorumCore
internal import ServiceRecords

extension Schema {
    /// Gives each round of questions its own assignment, answer and readers. `questions` is a `QuestionSet`.
    ///
    /// An answer that a follow-up has joined stays one row, which covers both.
    static func v83Rounds(_ db: any Connection) throws(StoreError) {
        let integer = db.dialect.integer
        let tables = [
            "task", "assignment", "annotation", "uncounted_answer", "answer_return", "answer_reader", "version_example",
        ]
        let statements =
            tables.map { "ALTER TABLE \($0) ADD COLUMN questions \(integer) NOT NULL DEFAULT 1" } + [
                "ALTER TABLE task DROP COLUMN reopened_after",
                "ALTER TABLE task ADD COLUMN conversion \(integer) NOT NULL DEFAULT 0",
                "DROP INDEX answer_return_open",
                """
                CREATE UNIQUE INDEX answer_return_open ON answer_return (project, annotator, task, questions)
                WHERE closed_at IS NULL
                """,
                """
                CREATE TABLE settled_part (
                    task \(integer) PRIMARY KEY REFERENCES task (id),
                    questions \(integer) NOT NULL,
                    label TEXT NOT NULL,
                    answer_key TEXT NOT NULL,
                    support \(integer) NOT NULL,
                    votes \(integer) NOT NULL,
                    method TEXT NOT NULL,
                    decided_at \(integer) NOT NULL
                )
                """,
            ]
        for statement in statements { try db.run(statement) }
        for table in ["assignment", "annotation"] {
            try replaceConstraint(
                "UNIQUE (task, annotator)", named: "\(table)_task_annotator_key", of: table,
                by: "UNIQUE (task, annotator, questions)", db)
        }
        let kinds = "'action', 'relabeling', 'copy', 'erasure', 'sampling', 'ordering'"
        try replaceConstraint(
            "CHECK (kind IN (\(kinds)))", named: "operation_kind_check", of: "operation",
            by: "CHECK (kind IN (\(kinds), 'conversion', 'deciding'))", db)
        let forms = try db.all("SELECT id, form FROM project WHERE form IS NOT NULL ORDER BY id").decodeAll(
            ProjectID.self, String.self)
        for (project, json) in forms {
            guard let form = try Form.stored(json), form.hasGrown else { continue }
            let tasks: [TaskID] = try db.fetchAll("SELECT id FROM task WHERE project = $1 ORDER BY id", project)
            for task in tasks { try separateRounds(of: task, in: form, db) }
            try db.run("INSERT INTO operation (project, kind, subject) VALUES ($1, 'deciding', 0)", project)
        }
    }

    private static func separateRounds(of task: TaskID, in form: Form, _ db: any Connection) throws(StoreError) {
        try estimateUnansweredRounds(of: task, in: form, db)
        let labels: [String] = try db.fetchAll("SELECT label FROM consensus WHERE task = $1", task)
        var answered = QuestionSet(labels.map(form.set(coveredBy:))).union(.originals)
        let answers = try db.all(
            """
            SELECT s.id, a.answer, CASE WHEN s.state <> 'answered' AND t.second_look IS NULL THEN 1 ELSE 0 END
            FROM annotation a JOIN assignment s ON s.id = a.assignment JOIN task t ON t.id = a.task WHERE a.task = $1
            """, task)
        for row in answers {
            let (assignment, answer, isOffered) = try row.decode(AssignmentID.self, String.self, Bool.self)
            let covered = form.set(coveredBy: answer)
            answered.formUnion(covered)
            try db.run("UPDATE annotation SET questions = $2 WHERE assignment = $1", assignment, covered)
            try db.run("UPDATE assignment SET questions = $2 WHERE id = $1", assignment, covered)
            guard isOffered else { continue }
            let followUps = form.set(of: form.followUps).subtracting(covered)
            let round = followUps.isEmpty ? form.set(of: form.questions).subtracting(covered) : followUps
            try separate(round, from: assignment, db)
            try db.run("UPDATE task SET questions = $2 WHERE id = $1", task, round)
        }
        try db.run("UPDATE answer_reader SET questions = $2 WHERE task = $1", task, answered)
        for table in ["uncounted_answer", "answer_return"] {
            try db.run(
                """
                UPDATE \(table) SET questions = COALESCE((
                    SELECT s.questions FROM assignment s WHERE s.task = $1 AND s.annotator = \(table).annotator
                    ORDER BY s.id DESC LIMIT 1), 1)
                WHERE task = $1
                """, task)
        }
        let examples = try db.all("SELECT version, label FROM version_example WHERE task = $1", task)
        for (version, label) in try examples.decodeAll(VersionID.self, String.self) {
            try db.run(
                "UPDATE version_example SET questions = $3 WHERE version = $1 AND task = $2", version, task,
                form.set(coveredBy: label).union(.originals))
        }
    }

    /// What an assignment asked was not stored. It gets the least that it can have asked, since an answer may have more.
    private static func estimateUnansweredRounds(of task: TaskID, in form: Form, _ db: any Connection)
        throws(StoreError)
    {
        let begunAt: Timestamp? = try db.fetchOne("SELECT MIN(submitted_at) FROM annotation WHERE task = $1", task)
        let rows = try db.all("SELECT id, created_at FROM assignment WHERE task = $1 AND state <> 'answered'", task)
        for (id, servedAt) in try rows.decodeAll(AssignmentID.self, Timestamp.self) {
            let begunAt = min(begunAt ?? servedAt, servedAt)
            let latest = form.followUps.compactMap(\.addedAt).filter { begunAt < $0 && $0 <= servedAt }.max()
            let asked =
                latest == nil
                ? form.questions.filter { $0.addedAt ?? begunAt <= begunAt }
                : form.followUps.filter { $0.addedAt == latest }
            try db.run("UPDATE assignment SET questions = $2 WHERE id = $1", id, form.set(of: asked))
        }
    }

    /// The follow-up keeps the assignment, because a client may hold it. The earlier answer gets a copy.
    private static func separate(_ round: QuestionSet, from assignment: AssignmentID, _ db: any Connection)
        throws(StoreError)
    {
        try db.run("UPDATE assignment SET questions = $2 WHERE id = $1", assignment, round)
        let copy: AssignmentID = try db.fetchOne(
            """
            INSERT INTO assignment (project, task, annotator, questions, state, created_at, expires_at, prediction, swapped,
                holdout, withheld, committed)
            SELECT s.project, s.task, s.annotator, a.questions, 'answered', s.created_at, a.submitted_at, s.prediction,
                s.swapped, s.holdout, s.withheld, s.committed
            FROM assignment s JOIN annotation a ON a.assignment = s.id WHERE s.id = $1 RETURNING id
            """, assignment)
        try db.run("UPDATE annotation SET assignment = $2 WHERE assignment = $1", assignment, copy)
    }
}
