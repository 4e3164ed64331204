internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// An annotator with the project settings needed to serve them. The account is locked until the transaction ends, so
/// that concurrent requests cannot each take a lease.
struct LockedAnnotator {
    let id: UserID
    let project: ProjectID
    /// That of a project of one kind has no more than its kind.
    let form: Form
    /// Whether the project bars users from labeling their own uploads.
    let hasBarredTasks: Bool
    /// Whether answers are prefilled with model predictions.
    let seesPredictions: Bool
    /// The share of tasks that are served without their prediction.
    let holdout: Double
    /// Only the rate is loaded. `goldSecret` seeds the random draws.
    let gold: GoldPolicy
    let goldSecret: Int64
    let isPaused: Bool
    let isArchived: Bool

    /// Enough of the project's question to find the labels in an answer.
    var question: any Question { form.question(agree: 1) }

    /// Whether the project's answers may name labels.
    var hasLabels: Bool { form.questions.contains(where: \.kind.hasLabels) }
}

extension LockedAnnotator {
    /// Columns of `project p`, for annotator `$2`.
    static let columns: ColumnList = """
        p.id, p.form, p.kind, p.own_uploads, p.prefill, p.holdout, p.gold_rate, p.gold_secret, \
        (SELECT COUNT(*) FROM pause z WHERE z.project = p.id AND z.annotator = $2 AND z.lifted_at IS NULL), p.archived_at
        """

    fileprivate init(row: inout Row, id: UserID) throws(StoreError) {
        let project: ProjectID = try row.next()
        let json: String? = try row.next()
        let kind: TaskKind = try row.next()
        try self.init(
            id: id, project: project, form: Form.stored(json) ?? Form(asking: QuestionSettings(kind: kind)),
            hasBarredTasks: !row.next(Bool.self),
            seesPredictions: row.next(), holdout: row.next(), gold: GoldPolicy(rate: row.next()),
            goldSecret: row.next(), isPaused: row.next(), isArchived: row.next(Timestamp?.self) != nil)
    }
}

extension Leasing {
    func lockAnnotator(_ annotator: UserID, in project: ProjectID) throws(StoreError) -> LockedAnnotator {
        guard try exists("SELECT 1 FROM account WHERE id = $1 \(dialect.forUpdate)", annotator) else {
            throw StoreError(.notFound, "There is no user \(annotator).")
        }
        // Use a separate statement: rows joined to the locking query could be stale after a wait.
        return try self.annotator(annotator, in: project)
    }

    /// Reads the annotator without the lock, for transactions that assign nothing.
    func annotator(_ annotator: UserID, in project: ProjectID) throws(StoreError) -> LockedAnnotator {
        let row = try one(
            "SELECT \(LockedAnnotator.columns) FROM project p WHERE p.id = $1", project, annotator,
            or: StoreError(.notFound, "There is no project \(project)."))
        return try row.decode { (row) throws(StoreError) in try LockedAnnotator(row: &row, id: annotator) }
    }
}

extension LabelingStore.Transaction {
    /// - Throws: `.notFound` when there is no such assignment.
    func lockAnnotator(_ annotator: UserID, ofAssignment id: AssignmentID) throws(StoreError) -> LockedAnnotator {
        var missing: StoreError { StoreError(.notFound, "There is no assignment \(id).") }
        guard dialect.hasSingleWriter else {
            let project: ProjectID = try fetchOne("SELECT project FROM assignment WHERE id = $1", id, or: missing)
            return try lockAnnotator(annotator, in: project)
        }
        // A single writer needs no lock, and a missing account has no assignment.
        let row = try one(
            "SELECT \(LockedAnnotator.columns) FROM assignment a JOIN project p ON p.id = a.project WHERE a.id = $1",
            id, annotator, or: missing)
        return try row.decode { (row) throws(StoreError) in try LockedAnnotator(row: &row, id: annotator) }
    }
}
