internal import QuorumCore

extension TaskQuery {
    /// Finds the next matches in an order.
    ///
    /// - Complexity: In ID order, O(*m*) in the tasks up to the last one returned. In any other order, O(*n*) in the
    ///   project's tasks, however deep the page is.
    consuming func page(
        in order: TaskOrder, after cursor: TaskCursor?, limit: Int, db: any ProjectReading
    ) throws(StoreError) -> [TaskCursor] {
        let (direction, follows) = order.isDescending ? ("DESC", "<") : ("ASC", ">")
        guard let (value, isText) = try sortValue(order) else {
            if let cursor { require("t.id \(follows) \(bind(cursor.task))") }
            return try db.queryOnce("SELECT t.id \(clauses) ORDER BY t.id \(direction) LIMIT \(limit)", arguments)
                .decodeAll(TaskID.self).map { TaskCursor(task: $0, value: .null) }
        }
        if let cursor {
            switch try lastValue(at: cursor, in: order, isText: isText, db: db) {
            case .null: require("t.id > \(bind(cursor.task)) AND \(value) IS NULL")
            case let last:
                let bound = order.key == .column && !dialect.isSQLite ? "CAST(\(bind(last)) AS JSONB)" : bind(last)
                // One comparison computes the value only once. It is null for a task without a value, which follows.
                let (id, lastID) = order.isDescending ? ("-t.id", -cursor.task.value) : ("t.id", cursor.task.value)
                require("COALESCE((\(value), \(id)) \(follows) (\(bound), \(bind(lastID))), TRUE)")
            }
        }
        return try db.queryOnce(
            "SELECT t.id, \(value) \(clauses) ORDER BY 2 \(direction) NULLS LAST, t.id LIMIT \(limit)", arguments
        ).decodeAll { (row) throws(StoreError) in
            let (task, value) = try (row.next(TaskID.self), row.next(SQLValue.self))
            return TaskCursor(task: task, value: order.key == .column ? .null : value)
        }
    }

    /// The expression to sort by, or nil for ID order.
    private mutating func sortValue(_ order: TaskOrder) throws(StoreError) -> (sql: String, isText: Bool)? {
        switch order.key {
        case .id: return nil
        case .text:
            join(.chunk)
            let transcript = "SELECT d.label FROM consensus d WHERE d.task = t.id AND \(Self.isNotGoldLabel)"
            return (dialect.sortable("COALESCE(c.text, (\(transcript)))"), true)
        case .label:
            join(.consensus)
            let question = try project.votedQuestion(named: order.question)
            let label = member(question, of: "d.label")
            let isNumber = question.scale != nil && question.each == nil
            return (isNumber ? "CAST(\(label) AS BIGINT)" : dialect.sortable(label), !isNumber)
        case .state:
            let rank = "CASE t.state WHEN 'open' THEN 0 WHEN 'settled' THEN 2 ELSE 1 + 2 * t.discarded END"
            return ("CAST(\(rank) AS BIGINT)", false)
        case .source:
            join(.chunk, .source)
            return (dialect.sortable("s.filename"), true)
        case .group:
            join(.chunk, .source)
            return (dialect.sortable(Self.group), true)
        case .agreement:
            join(.consensus)
            return (Self.agreement, false)
        case .annotator:
            join(.annotator)
            return ("u.name_key", true)
        case .answered: return ("t.answered_at", false)
        case .column: return (value(ofColumn: order.column), true)
        }
    }

    /// The sort value of the cursor's task. That of an imported column can be long and never changes, so it is read
    /// from the task instead of the cursor.
    private func lastValue(
        at cursor: TaskCursor, in order: TaskOrder, isText: Bool, db: any ProjectReading
    ) throws(StoreError) -> SQLValue {
        let invalid = StoreError(.invalid, "This page no longer follows from the search; search again.", field: "after")
        guard order.key == .column else {
            switch cursor.value {
            case .null: return .null
            case .text where isText, .integer where !isText: return cursor.value
            default: throw invalid
            }
        }
        var query = try TaskQuery(TaskFilter(), in: project, db: db)
        let value = query.value(ofColumn: order.column)
        query.require("t.id = \(query.bind(cursor.task))")
        guard let row = try db.query("SELECT \(value) \(query.clauses)", query.arguments).first else { throw invalid }
        return try row.decode()
    }
}
