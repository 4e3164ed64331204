package import QuorumCore

extension ReviewStore {
    package func task(_ id: TaskID) async throws(StoreError) -> TaskDetail {
        try await read { (db) throws(StoreError) in
            guard let detail = try db.details("t.id = $1", [id]).first else {
                throw StoreError(.notFound, "There is no task \(id).")
            }
            return detail
        }
    }

    /// Returns a page of a project's tasks in ID order.
    ///
    /// - Parameter after: The last task of the previous page.
    package func tasks(
        in project: ProjectID, state: TaskState?, after: TaskID?, limit: Int
    ) async throws(StoreError) -> [TaskDetail] {
        try await read { (db) throws(StoreError) in
            let last = after?.value ?? 0
            guard let state else {
                return try db.details("t.project = $1 AND t.id > $2", [project, last], limit: limit)
            }
            // A discarded task is stored as contested, with a flag.
            return try db.details(
                "t.project = $1 AND t.id > $2 AND t.state = $3 AND t.discarded = $4",
                [project, last, (state == .discarded ? .contested : state).rawValue, state == .discarded], limit: limit)
        }
    }
}

extension ReviewStore.Transaction {
    /// - Parameter condition: A condition on `task t`, with placeholders for `arguments`.
    func details(
        _ condition: String, _ arguments: [any SQLConvertible], limit: Int = 1
    ) throws(StoreError) -> [TaskDetail] {
        let page = "SELECT t.id FROM task t WHERE \(condition) ORDER BY t.id LIMIT $\(arguments.count + 1)"
        let arguments = arguments + [limit]
        let annotations = try annotations(ofTasks: page, arguments)
        var details: [TaskDetail] = []
        for var row in try query(
            """
            SELECT \(Chunk.isReplaced), \(LabelingTask.columns), \(Chunk.columns), \(Source.columns),
                \(StoredLabel.columns)
            FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
            LEFT JOIN consensus d ON d.task = t.id
            WHERE t.id IN (\(page)) ORDER BY t.id
            """, arguments)
        {
            let isReplaced: Bool = try row.next()
            let (task, chunk, source, label) = try row.decode(
                LabelingTask.self, Chunk.self, Source.self, StoredLabel?.self)
            let answers = annotations[task.id] ?? []
            details.append(
                TaskDetail(
                    task: task, chunk: chunk, source: source, annotations: answers,
                    consensus: label?.consensus(among: answers), isReplaced: isReplaced))
        }
        guard details.contains(where: \.chunk.isPair) else { return details }
        let swapped = try swappedAnswers(ofTasks: page, arguments)
        for index in details.indices where details[index].chunk.isPair {
            details[index].swappedAnswers = swapped.intersection(details[index].annotations.map(\.id))
        }
        return details
    }

    private func annotations(
        ofTasks page: String, _ arguments: [any SQLConvertible]
    ) throws(StoreError) -> [TaskID: [Annotation]] {
        var annotations: [TaskID: [Annotation]] = [:]
        for row in try query(
            "SELECT \(Annotation.columns) FROM annotation a WHERE a.task IN (\(page)) ORDER BY a.id", arguments)
        {
            let annotation = try row.decode(Annotation.self)
            annotations[annotation.task, default: []].append(annotation)
        }
        return annotations
    }

    /// Returns the answers that were given to swapped sides.
    ///
    /// - Parameter page: A query for task IDs, with placeholders for `arguments`.
    private func swappedAnswers(
        ofTasks page: String, _ arguments: [any SQLConvertible]
    ) throws(StoreError) -> Set<AnnotationID> {
        let rows = try query(
            """
            SELECT a.id FROM annotation a JOIN assignment g ON g.id = a.assignment
            WHERE a.task IN (\(page)) AND g.swapped = 1
            """, arguments)
        return Set(try rows.decodeAll(AnnotationID.self))
    }
}

extension Chunk {
    fileprivate var isPair: Bool {
        if case .text(let span) = content { span.pair != nil } else { false }
    }
}
