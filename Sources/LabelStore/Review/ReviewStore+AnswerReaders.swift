package import QuorumCore

extension ReviewStore {
    /// Records that a user has seen other annotators' answers to these tasks. To keep answers independent, the user can
    /// no longer answer them, even under a current lease.
    ///
    /// - Parameter tasks: Tasks from one project. Those without answers or a label are ignored.
    package func recordViewing(of tasks: [TaskDetail], by reader: UserID, at: Timestamp) async throws(StoreError) {
        let revealed = tasks.filter { !$0.annotations.isEmpty || $0.consensus != nil }.map(\.task)
        guard let project = revealed.first?.project else { return }
        try await recordViewing(of: revealed.map(\.id), in: project, by: reader, at: at)
    }

    /// Records that a user has seen the labels of the examples that a diff lists.
    package func recordViewing(of diff: VersionDiff, by reader: UserID, at: Timestamp) async throws(StoreError) {
        let revealed = diff.examples.values.joined().map(\.task)
        try await recordViewing(of: revealed, in: diff.version.project, by: reader, at: at)
    }

    /// Records that a user has seen an answer or a label of each of these tasks.
    package func recordViewing(
        of revealed: [TaskID], in project: ProjectID, by reader: UserID, at: Timestamp
    ) async throws(StoreError) {
        let unrecorded = try await read { (db) throws(StoreError) in
            let recorded = try Set(
                db.query(
                    revealed, after: [reader],
                    { "SELECT r.task FROM answer_reader r WHERE r.account = $1 AND r.task IN \($0)" }
                ).decodeAll(TaskID.self))
            return revealed.filter { !recorded.contains($0) }
        }
        guard !unrecorded.isEmpty else { return }
        try await write { (db) throws(StoreError) in
            // Wait for any submission in progress.
            _ = try db.lockAnnotator(reader, in: project)
            _ = try db.query(unrecorded, after: [reader]) {
                """
                INSERT INTO answer_reader (account, task) SELECT $1, t.id FROM task t WHERE t.id IN \($0)
                ON CONFLICT DO NOTHING
                """
            }
            try db.releaseRevealedTasks(of: reader, in: project, at: at)
        }
    }

    /// Records that a user has viewed a version, which reveals the answers to all of its tasks.
    package func recordViewing(of version: DatasetVersion, by reader: UserID, at: Timestamp) async throws(StoreError) {
        let isRecorded = try await read { (db) throws(StoreError) in
            try db.first("SELECT 1 FROM version_reader WHERE account = $1 AND version = $2", reader, version.id) != nil
        }
        guard !isRecorded else { return }
        try await write { (db) throws(StoreError) in
            _ = try db.lockAnnotator(reader, in: version.project)
            try db.run(
                "INSERT INTO version_reader (account, version) VALUES ($1, $2) ON CONFLICT DO NOTHING", reader,
                version.id)
            try db.releaseRevealedTasks(of: reader, in: version.project, at: at)
        }
    }
}

extension LabelingTask {
    /// SQL condition: user `$2` has seen other annotators' answers to `task t`.
    static let isRevealedToUser = """
        (EXISTS (SELECT 1 FROM answer_reader r WHERE r.account = $2 AND r.task = t.id)
         OR EXISTS (SELECT 1 FROM version_reader r JOIN version_example e ON e.version = r.version AND e.task = t.id
                    WHERE r.account = $2))
        """
}

extension ReviewStore.Transaction {
    /// Releases the user's leases on tasks whose answers they have seen.
    fileprivate func releaseRevealedTasks(of reader: UserID, in project: ProjectID, at: Timestamp) throws(StoreError) {
        var events: [AuditEntry] = []
        for row in try all(
            """
            SELECT a.id FROM assignment a JOIN task t ON t.id = a.task
            WHERE a.project = $1 AND a.annotator = $2 AND a.state = 'live' AND \(LabelingTask.isRevealedToUser)
            """, project, reader)
        {
            let locked = try lockAssignment(row.decode(), of: reader)
            guard locked.state == .live else { continue }
            try set(locked.assignment.id, to: .skipped)
            try releaseLease(locked.task, events: &events, at: at)
        }
        try audit(events, at: at)
    }
}

extension LeaseEnding {
    /// Records that the author of an answer to a gold task may know the correct one, so that they cannot change theirs.
    func recordViewing(ofGold annotation: Annotation) throws(StoreError) {
        try run(
            "INSERT INTO answer_reader (account, task) VALUES ($1, $2) ON CONFLICT DO NOTHING", annotation.annotator,
            annotation.task)
    }

    func isRevealed(_ task: TaskID, to user: UserID) throws(StoreError) -> Bool {
        try first("SELECT 1 FROM task t WHERE t.id = $1 AND \(LabelingTask.isRevealedToUser)", task, user) != nil
    }

    /// - Throws: `.taskClosed` if the annotator has seen other answers to the task.
    func requireNotRevealed(_ task: TaskID, by annotator: UserID) throws(StoreError) {
        guard try !isRevealed(task, to: annotator) else {
            throw StoreError(
                .taskClosed,
                "You have seen what others answered for this task, so your answer cannot count; take the "
                    + "next one.")
        }
    }
}
