internal import QuorumCore
internal import ServiceRecords

extension Annotation: RowRecord {
    /// Columns of `annotation a`.
    static let columns = columnList(answerAndKey: "a.answer, a.answer_key", pause: "a.pause")
    /// `columns` for the votes of a version. They counted when it was frozen, so later pauses do not set them aside.
    /// It also needs `version_vote o`, which has the answer as it was before any change of labels.
    static let frozenColumns = columnList(answerAndKey: VersionVote.answerAndKey, pause: "NULL")

    private static func columnList(answerAndKey: String, pause: String) -> ColumnList {
        """
        a.id, a.task, a.annotator, \(answerAndKey), a.submitted_at, \
        (SELECT p.answer_key FROM prediction p WHERE p.id = a.prediction), \(pause)
        """
    }

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), task: row.next(), annotator: row.next(), answer: row.next(), key: row.next(),
            submittedAt: row.next(), suggestedKey: row.next(), isSetAside: row.next(PauseID?.self) != nil)
    }
}
