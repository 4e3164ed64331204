internal import QuorumCore
internal import ServiceRecords

/// A column that stores answers to tasks, and so must follow when labels are renamed.
struct AnswerColumn: Hashable {
    let table: String
    let name: String
    /// The table's primary key.
    var id = "id"
    /// The column with the answer's key.
    var key: String? = "answer_key"
    /// The table through which versions refer to the rows. Its column for them is named after `table`.
    var versionTable: String?

    static let answers = AnswerColumn(table: "annotation", name: "answer", versionTable: "version_vote")
    static let decisions = AnswerColumn(table: "adjudication", name: "label", versionTable: "version_adjudication")
    static let predictions = AnswerColumn(table: "prediction", name: "label", versionTable: "version_prediction")
    static let gold = AnswerColumn(table: "gold", name: "answer")
    static let labels = AnswerColumn(table: "consensus", name: "label", id: "task")
    static let settledParts = AnswerColumn(table: "settled_part", name: "label", id: "task")
    static let replacedLabels = AnswerColumn(table: "replaced_label", name: "label", id: "correction")

    static let all = [
        answers, decisions, predictions, gold, labels, settledParts, replacedLabels,
        AnswerColumn(table: "uncounted_answer", name: "answer", key: nil),
        AnswerColumn(table: "answer_return", name: "answer", key: nil),
    ]
}

/// The rows of an `AnswerColumn` that have the same answer.
struct EqualAnswers {
    var ids: [Int64] = []
    var tasks: [TaskID] = []
}

extension ProjectStore.Transaction {
    /// Returns the rows of some tasks, grouped by their answer.
    func rows(of column: AnswerColumn, in range: TaskRange) throws(StoreError) -> [String: EqualAnswers] {
        var rows: [String: EqualAnswers] = [:]
        for row in try query("SELECT x.\(column.name), x.\(column.id), x.task \(column.rowsInRange)", range.arguments) {
            let (answer, id, task) = try row.decode(String.self, Int64.self, TaskID.self)
            rows[answer, default: EqualAnswers()].ids.append(id)
            rows[answer, default: EqualAnswers()].tasks.append(task)
        }
        return rows
    }

    /// Returns how often each answer occurs among some tasks. Unsettled and gold tasks are left out, because they may
    /// still be served, and watching the counts would reveal their answers.
    func counts(of column: AnswerColumn, in range: TaskRange) throws(StoreError) -> [String: Int] {
        try query(
            """
            SELECT x.\(column.name), COUNT(*) \(column.rowsInRange) AND t.state = 'settled' AND t.gold = 0
            GROUP BY x.\(column.name)
            """, range.arguments
        ).decodeDictionary()
    }

}

extension ProjectReading {
    /// Replaces the answer of some rows. Versions that refer to them keep the answer that they were frozen with.
    func replace(
        _ old: String, by new: String, in column: AnswerColumn, rows ids: [Int64], of project: Project
    ) throws(StoreError) {
        if column == .answers {
            _ = try query(ids) {
                """
                UPDATE version_vote SET frozen_key = (
                    SELECT NULLIF(a.answer_key, a.answer) FROM annotation a WHERE a.id = version_vote.annotation)
                WHERE annotation IN \($0) AND frozen_answer IS NULL
                """
            }
        }
        if let versionTable = column.versionTable {
            _ = try query(ids, after: [old]) {
                """
                UPDATE \(versionTable) SET frozen_answer = $1
                WHERE \(column.table) IN \($0) AND frozen_answer IS NULL
                """
            }
        }
        if column == .predictions { try preservePredictions(ids) }
        var assignments = "\(column.name) = $1"
        var values: [any SQLConvertible] = [new]
        if let key = column.key {
            assignments += ", \(key) = $2"
            values.append(project.key(of: new))
        }
        _ = try query(ids, after: values) { "UPDATE \(column.table) SET \(assignments) WHERE \(column.id) IN \($0)" }
    }
}

extension AnswerColumn {
    /// SQL that selects the rows `x` of a `TaskRange`. CROSS JOIN makes SQLite start from the tasks.
    fileprivate var rowsInRange: String {
        "FROM task t CROSS JOIN \(table) x WHERE \(TaskRange.condition) AND x.task = t.id AND x.\(name) IS NOT NULL"
    }
}
