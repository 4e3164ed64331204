package import QuorumCore
package import ServiceRecords

extension LabelingStore {
    /// Flags a task. Flagging it again for the same reason reopens the first flag, so clients can safely retry.
    ///
    /// - Parameter note: Becomes a comment.
    package func flag(
        _ task: TaskID, as reason: TaskFlag.Reason, note: String?, in project: ProjectID, by author: UserID,
        at: Timestamp
    ) async throws(StoreError) -> TaskFlag {
        try await write { (db) throws(StoreError) in
            let id: FlagID = try db.one(
                """
                INSERT INTO flag (project, task, author, reason, created_at) VALUES ($1, $2, $3, $4, $5)
                ON CONFLICT (task, author, reason) DO UPDATE SET resolved_at = NULL RETURNING id
                """, project, task, author, reason.rawValue, at
            ).decode()
            if let note { try db.add(note, to: db.flag(id, in: project), isShared: false, by: author, at: at) }
            db.audit("task.flagged", "task \(task)", detail: reason.rawValue, by: author, at: at)
            return try db.flag(id, in: project)
        }
    }

    package func flag(_ id: FlagID, in project: ProjectID) async throws(StoreError) -> TaskFlag {
        try await read { (db) throws(StoreError) in try db.flag(id, in: project) }
    }

    /// Returns a page of flags, newest first.
    ///
    /// - Parameters:
    ///   - author: Limits the list to this user's flags.
    ///   - isResolved: Limits the list to resolved or to open flags.
    ///   - before: The last flag of the previous page.
    package func flags(
        in project: ProjectID, by author: UserID?, isResolved: Bool?, before: Int64, limit: Int
    ) async throws(StoreError) -> [TaskFlag] {
        try await read { (db) throws(StoreError) in
            var condition = "f.project = $1 AND f.id < $2"
            var arguments: [any SQLConvertible] = [project, before]
            if let isResolved { condition += " AND f.resolved_at IS \(isResolved ? "NOT NULL" : "NULL")" }
            if let author {
                condition += " AND f.author = $3"
                arguments.append(author)
            }
            return try db.flags(where: condition, arguments, limit: limit)
        }
    }

    /// Adds a comment. One by the flag's author reopens the flag.
    package func comment(
        _ text: String, on id: FlagID, isShared: Bool, in project: ProjectID, by author: UserID, at: Timestamp
    ) async throws(StoreError) -> TaskFlag {
        try await write { (db) throws(StoreError) in
            let flag = try db.flag(id, in: project)
            try db.add(text, to: flag, isShared: isShared, by: author, at: at)
            if author == flag.author { try db.run("UPDATE flag SET resolved_at = NULL WHERE id = $1", id) }
            db.audit("flag.commented", "flag \(id)", detail: isShared ? "shared" : "", by: author, at: at)
            return try db.flag(id, in: project)
        }
    }

    package func setFlag(
        _ id: FlagID, isResolved: Bool, in project: ProjectID, by expert: UserID, at: Timestamp
    ) async throws(StoreError) -> TaskFlag {
        try await write { (db) throws(StoreError) in
            let flag = try db.flag(id, in: project)
            guard isResolved != (flag.resolvedAt != nil) else { return flag }
            let task = try flag.reason == .privateDetails ? db.lockTask(flag.task, db.dialect.forUpdate) : nil
            try db.run("UPDATE flag SET resolved_at = $2 WHERE id = $1", id, isResolved ? at : nil)
            if isResolved, let task {
                // Annotators have passed over the task while it was withheld.
                try db.set(task, to: task.counters, requeues: true)
            }
            db.audit(isResolved ? "flag.resolved" : "flag.reopened", "flag \(id)", by: expert, at: at)
            return try db.flag(id, in: project)
        }
    }

    /// The comments that experts have shared with everybody who answers the task, oldest first.
    package func sharedComments(on task: TaskID) async throws(StoreError) -> [TaskFlag.Comment] {
        try await read { (db) throws(StoreError) in
            try db.all(
                """
                SELECT \(TaskFlag.Comment.columns) FROM flag f JOIN flag_comment m ON m.flag = f.id
                WHERE f.task = $1 AND m.shared = 1 ORDER BY m.id
                """, task
            ).decodeAll(TaskFlag.Comment.self)
        }
    }
}

extension LabelingStore.Transaction {
    fileprivate func flag(_ id: FlagID, in project: ProjectID) throws(StoreError) -> TaskFlag {
        guard let flag = try flags(where: "f.project = $1 AND f.id = $2", [project, id], limit: 1).first else {
            throw StoreError(.notFound, "There is no flag \(id).")
        }
        return flag
    }

    private func comments(on flags: [FlagID]) throws(StoreError) -> [FlagID: [TaskFlag.Comment]] {
        var comments: [FlagID: [TaskFlag.Comment]] = [:]
        for row in try query(
            flags, after: [],
            { "SELECT m.flag, \(TaskFlag.Comment.columns) FROM flag_comment m WHERE m.flag IN \($0) ORDER BY m.id" })
        {
            let (flag, comment) = try row.decode(FlagID.self, TaskFlag.Comment.self)
            comments[flag, default: []].append(comment)
        }
        return comments
    }

    fileprivate func flags(
        where condition: String, _ arguments: [any SQLConvertible], limit: Int
    ) throws(StoreError) -> [TaskFlag] {
        var flags = try query(
            """
            SELECT \(TaskFlag.columns) FROM flag f JOIN task t ON t.id = f.task JOIN chunk c ON c.id = t.chunk
            WHERE \(condition) ORDER BY f.id DESC LIMIT $\(arguments.count + 1)
            """, arguments + [limit]
        ).decodeAll(TaskFlag.self)
        let comments = try comments(on: flags.map(\.id))
        for index in flags.indices { flags[index].comments = comments[flags[index].id] ?? [] }
        return flags
    }

    /// Adds a comment, unless it repeats the last one.
    fileprivate func add(
        _ text: String, to flag: TaskFlag, isShared: Bool, by author: UserID, at: Timestamp
    ) throws(StoreError) {
        if let last = flag.comments.last, (last.author, last.text, last.isShared) == (author, text, isShared) { return }
        guard flag.comments.count < TaskFlag.maxComments else {
            throw StoreError(.conflict, "This flag has \(TaskFlag.maxComments) comments, which is the limit.")
        }
        try run(
            "INSERT INTO flag_comment (flag, author, text, shared, created_at) VALUES ($1, $2, $3, $4, $5)", flag.id,
            author, text, isShared, at)
    }
}
