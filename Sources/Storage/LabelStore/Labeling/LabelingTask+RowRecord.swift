internal import QuorumCore
internal import ServiceRecords

extension LabelingTask: RowRecord {
    /// Columns of `task t`.
    static let columns: ColumnList = "t.id, t.project, t.chunk, \(stateColumn), t.max_answers"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), project: row.next(), chunk: row.next(), state: row.next(), maxAnswers: row.next())
    }

    /// SQL for the state of `task t`. A discarded task is stored as contested, with a flag.
    static let stateColumn = "CASE WHEN t.discarded = 1 THEN 'discarded' ELSE t.state END"

    /// SQL for the correct answer to the gold `task t`.
    static let goldAnswer = "(SELECT g.answer FROM gold g WHERE g.task = t.id ORDER BY g.id DESC LIMIT 1)"
}
