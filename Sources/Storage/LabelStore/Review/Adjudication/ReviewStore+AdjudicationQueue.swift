package import QuorumCore
package import ServiceRecords

extension ReviewStore {
    /// Returns a page of the contested tasks that this expert has not decided, in ID order.
    ///
    /// If two experts must agree, neither sees the other's decisions, even undone ones.
    ///
    /// - Parameters:
    ///   - after: The last task of the previous page.
    ///   - last: The last task that may be returned.
    package func contestedTasks(
        in project: ProjectID, for viewer: Viewer, after: TaskID?, through last: TaskID? = nil, limit: Int
    ) async throws(StoreError) -> [ContestedTask] {
        let expert = viewer.id
        return try await read(for: viewer) { (db) throws(StoreError) in
            let details = try db.details(
                "t.project = $1 AND t.id > $2 AND t.id <= $4 AND \(ContestedTask.awaits("$3"))",
                [project, after?.value ?? 0, expert, last?.value ?? Int64.max], limit: limit)
            let isBlind = try db.project(project).adjudication.experts > 1
            var tasks: [ContestedTask] = []
            for detail in details {
                let history = try db.adjudications("d.task = $1 ORDER BY d.id", [detail.task.id])
                let activeDecisions = history.filter { $0.undoneAt == nil && $0.action != .moreVotes }
                let visibleHistory = history.filter { entry in
                    let revealsOtherOpinion = isBlind && entry.expert != expert && entry.action != .moreVotes
                    return !activeDecisions.contains(entry) && !revealsOtherOpinion
                }
                let context = try db.context(of: detail.task.id)
                tasks.append(
                    ContestedTask(
                        detail: detail, history: visibleHistory, opinions: activeDecisions.count,
                        before: try db.settledRecording(context.before),
                        after: try db.settledRecording(context.after)))
            }
            return tasks
        }
    }

    package func contestedCount(in project: ProjectID) async throws(StoreError) -> Int {
        try await read { (db) throws(StoreError) in
            try db.one(
                "SELECT COUNT(*) FROM task WHERE project = $1 AND state = 'contested' AND discarded = 0", project
            ).decode(Int.self)
        }
    }

    /// Returns an expert's adjudications in a project, newest first.
    package func adjudications(
        in project: ProjectID, by expert: Viewer, limit: Int
    ) async throws(StoreError) -> [Adjudication] {
        try await read(for: expert) { (db) throws(StoreError) in
            try db.adjudications(
                "t.project = $1 AND d.expert = $2 ORDER BY d.id DESC LIMIT $3", [project, expert.id, limit])
        }
    }
}

extension ContestedTask {
    /// SQL condition: `task t` is contested, and this expert has not decided it.
    static func awaits(_ expert: String) -> String {
        """
        t.state = 'contested' AND t.discarded = 0
        AND NOT EXISTS (SELECT 1 FROM adjudication o WHERE o.task = t.id AND o.expert = \(expert)
                        AND o.undone_at IS NULL AND o.action <> 'more_votes' AND o.is_partial = 0)
        """
    }
}

extension ReviewStore.Transaction {
    /// The task of an adjacent chunk, if it is a settled recording.
    fileprivate func settledRecording(_ neighbour: ChunkTask?) throws(StoreError) -> TaskDetail? {
        guard let neighbour, neighbour.audio != nil else { return nil }
        return try details("t.id = $1 AND t.state = 'settled' AND t.gold = 0", [neighbour.task]).first
    }

    func adjudication(_ id: AdjudicationID) throws(StoreError) -> Adjudication {
        guard let adjudication = try adjudications("d.id = $1", [id]).first else {
            throw StoreError(.notFound, "There is no adjudication \(id).")
        }
        return adjudication
    }

    /// - Parameter condition: A `WHERE` clause on `adjudication d` and `task t`, including any ordering.
    func adjudications(
        _ condition: String, _ arguments: [any SQLConvertible]
    ) throws(StoreError) -> [Adjudication] {
        let found = try Adjudication.all(where: condition, arguments, in: self)
        // One's own decision may quote an answer, unless it was written for a whole group.
        try show(
            found.filter { $0.expert != viewing?.viewer || ($0.label != nil && $0.groupAction == nil) }.map(\.task))
        return found
    }
}

extension Adjudication {
    /// Columns of `adjudication d`.
    static let columns: ColumnList = """
        d.id, d.task, d.expert, d.action, d.label, d.votes, d.note, d.created_at, d.undone_at, d.group_act
        """

    /// Reads `columns` and fetches the error kinds from `db`.
    fileprivate init(row: inout Row, in db: any Connection) throws(StoreError) {
        let id: AdjudicationID = try row.next()
        let errors = try db.all("SELECT name FROM adjudication_error WHERE adjudication = $1 ORDER BY name", id)
        try self.init(
            id: id, task: row.next(), expert: row.next(), action: row.next(), label: row.next(), votes: row.next(),
            errors: errors.decodeAll(), note: row.next(), createdAt: row.next(), undoneAt: row.next(),
            groupAction: row.next())
    }

    /// - Parameter condition: A `WHERE` clause on `adjudication d` and `task t`, including any ordering.
    static func all(
        where condition: String, _ arguments: [any SQLConvertible], in db: any Connection
    ) throws(StoreError) -> [Adjudication] {
        try db.query("SELECT \(columns) FROM adjudication d JOIN task t ON t.id = d.task WHERE \(condition)", arguments)
            .decodeAll { (row) throws(StoreError) in try Adjudication(row: &row, in: db) }
    }
}
