internal import Consensus
package import QuorumCore
package import ServiceRecords

extension ReviewStore {
    package func task(_ id: TaskID, for viewer: Viewer?) async throws(StoreError) -> TaskDetail {
        try await read(for: viewer) { (db) throws(StoreError) in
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
        in project: ProjectID, state: TaskState?, after: TaskID?, limit: Int, for viewer: Viewer?
    ) async throws(StoreError) -> [TaskDetail] {
        try await read(for: viewer) { (db) throws(StoreError) in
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

    /// What is already decided in the tasks that wait for a follow-up. It reveals nothing about a question that is still asked.
    package func partialLabels(of tasks: [TaskDetail], in project: Project, for viewer: Viewer) async throws(StoreError)
        -> [TaskID: String]
    {
        guard project.form.hasGrown else { return [:] }
        let labels = try await read { (db) throws(StoreError) in
            var labels: [TaskID: String] = [:]
            for detail in tasks where detail.task.state == .open || detail.task.state == .contested {
                let task = detail.task
                // A decision may still need another expert's confirmation.
                if task.state == .contested, project.adjudication.experts > 1,
                    try db.exists(
                        "SELECT 1 FROM adjudication WHERE task = $1 AND action = 'decide' AND undone_at IS NULL",
                        task.id)
                {
                    continue
                }
                let policy = project.policy.allowing(task.maxAnswers, extraAgree: detail.extraAgree)
                let settled = try db.rounds(of: task.id, in: project, policy: policy).settled
                if let settled, !settled.members.isEmpty { labels[task.id] = settled.json }
            }
            return labels
        }
        try await recordViewing(of: labels.mapValues(project.form.set(coveredBy:)), by: viewer)
        return labels
    }

    /// Returns a task's uncounted answers and the remarks on its answers, oldest first.
    package func answerRecord(
        of task: TaskID, for viewer: Viewer
    ) async throws(StoreError) -> (answers: [UncountedAnswer], returns: [AnswerReturn]) {
        try await read(for: viewer) { (db) throws(StoreError) in
            let answers: [UncountedAnswer] = try db.fetchAll(
                "SELECT \(UncountedAnswer.columns) FROM uncounted_answer u WHERE u.task = $1 ORDER BY u.id", task)
            let returns: [AnswerReturn] = try db.fetchAll(
                "SELECT \(AnswerReturn.columns) FROM answer_return r WHERE r.task = $1 ORDER BY r.id", task)
            let authors = answers.map(\.annotator) + returns.map(\.annotator)
            if authors.contains(where: { $0 != viewer.id }) { try db.show([task]) }
            return (answers, returns)
        }
    }
}

extension ReviewStore.Transaction {
    /// - Parameters:
    ///   - condition: A condition on `task t`, with placeholders for `arguments`.
    ///   - hides: Selects tasks whose answers and label are blanked, and so are not recorded as seen.
    func details(
        _ condition: String, _ arguments: [any SQLConvertible], limit: Int = 1,
        hiding hides: (TaskDetail) -> Bool = { _ in false }
    ) throws(StoreError) -> [TaskDetail] {
        let page = "SELECT t.id FROM task t WHERE \(condition) ORDER BY t.id LIMIT $\(arguments.count + 1)"
        let arguments = arguments + [limit]
        let rows = try query(
            "SELECT \(Annotation.columns) FROM annotation a WHERE a.task IN (\(page)) ORDER BY a.id", arguments)
        let annotations = Dictionary(grouping: try joiningRounds(asTyped(rows.decodeAll(Annotation.self))), by: \.task)
        let reopened = try query("SELECT task FROM settled_part WHERE task IN (\(page))", arguments)
        let earlierLabels = try earlierLabels(of: reopened.decodeAll())
        var details: [TaskDetail] = []
        var shown: [TaskID] = []
        for var row in try query(
            """
            SELECT \(Chunk.isReplaced), t.extra_agree, t.number, \(LabelingTask.columns), \(Chunk.columns),
                \(Source.columns), \(StoredLabel.columns)
            FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
            LEFT JOIN consensus d ON d.task = t.id
            WHERE t.id IN (\(page)) ORDER BY t.id
            """, arguments)
        {
            let isReplaced: Bool = try row.next()
            let extraAgree: Int = try row.next()
            let number: Int = try row.next()
            let (task, chunk, source, label) = try row.decode(
                LabelingTask.self, Chunk.self, Source.self, StoredLabel?.self)
            let answers = annotations[task.id] ?? []
            let detail = TaskDetail(
                task: task, number: number, chunk: chunk, source: source, annotations: answers,
                consensus: label?.consensus(among: answers), earlierLabel: earlierLabels[task.id],
                isReplaced: isReplaced, extraAgree: extraAgree)
            let isConcealed = detail.showsAnswers && hides(detail)
            if detail.showsAnswers, !isConcealed { shown.append(task.id) }
            details.append(isConcealed ? detail.hidden(from: viewing?.viewer) : detail)
        }
        try show(shown)
        guard let answered = details.first(where: { !$0.annotations.isEmpty }) else { return details }
        let form = try storedForm(ofTask: answered.task.id)
        guard answered.chunk.content.pair != nil || form?.shuffledQuestion != nil else { return details }
        let presentations = try presentations(of: Array(annotations.keys))
        for index in details.indices { details[index].presentations = presentations[details[index].task.id] ?? [:] }
        return details
    }
}
