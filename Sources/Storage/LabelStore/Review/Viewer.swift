internal import Consensus
package import QuorumCore
package import ServiceRecords
internal import Synchronization

/// A user who is being shown answers or labels. To keep votes blind, they can no longer answer those questions
/// of those tasks.
package struct Viewer: Sendable {
    let id: UserID
    let at: Timestamp

    package init(_ id: UserID, at: Timestamp) {
        self.id = id
        self.at = at
    }
}

/// The tasks whose answers or labels a transaction has loaded.
final class Viewing: Sendable {
    /// nil for the operator on the command line, who answers no tasks.
    let viewer: UserID?
    fileprivate let tasks = Mutex<Set<TaskID>>([])

    fileprivate init(by viewer: UserID?) { self.viewer = viewer }
}

extension ReviewStore.Transaction {
    /// Notes that answers, decisions or labels of these tasks were loaded. Every helper that loads them calls this.
    ///
    /// - Throws: `.corrupt` in a transaction without a viewer, so that a new method cannot show them unrecorded.
    func show(_ tasks: some Sequence<TaskID>) throws(StoreError) {
        guard let viewing else { throw StoreError(.corrupt, "Labels were read without saying who sees them.") }
        let tasks = Array(tasks)
        viewing.tasks.withLock { $0.formUnion(tasks) }
    }
}

extension ReviewStore {
    /// Runs a read that may load labels, and records them as seen before returning.
    func read<Value: Sendable>(
        for viewer: Viewer?, operation: StaticString = #function,
        _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        try await recording(viewer) { (viewing) throws(StoreError) in
            try await read(operation: operation) { (db) throws(StoreError) in try body(db.showing(viewing)) }
        }
    }

    /// Runs an expert's write that may load labels, and records them as seen before returning.
    @discardableResult
    func write<Value: Sendable>(
        by expert: UserID, at: Timestamp, operation: StaticString = #function,
        _ body: @escaping @Sendable (Transaction) throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        try await recording(Viewer(expert, at: at)) { (viewing) throws(StoreError) in
            try await write(operation: operation) { (db) throws(StoreError) in try body(db.showing(viewing)) }
        }
    }

    /// A refusal is recorded too, because it can tell whether a guess at a label was right.
    func recording<Value>(
        _ viewer: Viewer?, _ body: (Viewing) async throws(StoreError) -> Value
    ) async throws(StoreError) -> Value {
        let viewing = Viewing(by: viewer?.id)
        let result: Result<Value, StoreError>
        do {
            result = .success(try await body(viewing))
        } catch {
            result = .failure(error)
        }
        if let viewer { try await recordViewing(of: viewing.tasks.withLock { $0.sorted() }, by: viewer) }
        return try result.get()
    }

    /// Records that a user has seen the answers or the label of each of these tasks, which are from one project.
    package func recordViewing(of tasks: [TaskID], by viewer: Viewer) async throws(StoreError) {
        guard !tasks.isEmpty else { return }
        try await recordViewing(
            of: read { (db) throws(StoreError) in try db.questionsWithAnswers(in: tasks) }, by: viewer)
    }

    func recordViewing(of seen: [TaskID: QuestionSet], by viewer: Viewer) async throws(StoreError) {
        let known = try await read { (db) throws(StoreError) in
            try db.query(seen.keys.sorted(), after: [viewer.id]) {
                """
                SELECT t.id, t.project, COALESCE(r.questions, 0)
                FROM task t LEFT JOIN answer_reader r ON r.account = $1 AND r.task = t.id WHERE t.id IN \($0)
                """
            }.decodeAll { (row) throws(StoreError) -> (task: TaskID, project: ProjectID, questions: QuestionSet) in
                try (row.next(), row.next(), row.next())
            }
        }
        let unrecorded = known.filter { !$0.questions.contains(seen[$0.task] ?? []) }
        guard let project = unrecorded.first?.project else { return }
        // This bypasses the request's idempotency key, which a refused request must leave unused.
        try await writeUnmarked { (db) throws(StoreError) in
            // Wait for any submission in progress.
            _ = try db.lockAnnotator(viewer.id, in: project)
            for (questions, tasks) in Dictionary(grouping: unrecorded.map(\.task).sorted(), by: { seen[$0] ?? [] }) {
                try db.recordReading(of: questions, in: tasks, by: viewer.id)
            }
            try db.releaseRevealedTasks(of: viewer.id, in: project, at: viewer.at)
        }
    }

    /// Records that a user has viewed a version, which reveals the answers to all of its tasks.
    package func recordViewing(of version: DatasetVersion, by viewer: Viewer) async throws(StoreError) {
        let reader = viewer.id
        let at = viewer.at
        let isRecorded = try await readExists(
            "SELECT 1 FROM version_reader WHERE account = $1 AND version = $2", reader, version.id)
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

extension Leasing {
    func recordReading(of questions: QuestionSet, in tasks: [TaskID], by reader: UserID) throws(StoreError) {
        _ = try query(tasks, after: [reader, questions]) {
            """
            INSERT INTO answer_reader (account, questions, task) SELECT $1, $2, t.id FROM task t WHERE t.id IN \($0)
            ON CONFLICT (account, task) DO UPDATE SET questions = answer_reader.questions | excluded.questions
            """
        }
    }
}

extension ReviewStore.Transaction {
    /// The questions about which each task's record says something.
    fileprivate func questionsWithAnswers(in tasks: [TaskID]) throws(StoreError) -> [TaskID: QuestionSet] {
        var questions = Dictionary(tasks.map { ($0, QuestionSet.originals) }) { first, _ in first }
        guard let form = try storedForm(ofTask: tasks[0]), form.hasGrown else { return questions }
        for column in AnswerColumn.all where column != .predictions {
            let rows = try query(tasks) {
                "SELECT task, \(column.name) FROM \(column.table) WHERE task IN \($0) AND \(column.name) IS NOT NULL"
            }
            for (task, answer) in try rows.decodeAll(TaskID.self, String.self) {
                questions[task]?.formUnion(form.set(coveredBy: answer))
            }
        }
        return questions
    }

    /// Releases the user's leases on tasks whose answers they have seen.
    fileprivate func releaseRevealedTasks(of reader: UserID, in project: ProjectID, at: Timestamp) throws(StoreError) {
        for row in try all(
            """
            SELECT a.id FROM assignment a JOIN task t ON t.id = a.task
            WHERE a.project = $1 AND a.annotator = $2 AND a.state = 'live' AND \(Eligibility.isInformed("$2", about: "a.questions"))
            """, project, reader)
        {
            try release(row.decode(), of: reader, as: .skipped, at: at)
        }
    }
}
