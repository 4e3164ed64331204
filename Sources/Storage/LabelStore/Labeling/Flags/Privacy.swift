package import QuorumCore
import ServiceRecords

/// The one rule for which tasks are private. Its SQL conditions are about `task t`.
///
/// Serving, labeling in bulk, accepting predictions, sending to a model, freezing, downloading and copying ask it.
enum Privacy {
    /// Somebody has flagged the task as private and no expert has decided, or it waits to be erased.
    static let isWithheld = "(EXISTS (\(flags) AND f.resolved_at IS NULL) OR \(awaitsErasure))"

    /// The task is withheld, or was discarded after such a flag.
    static let isPrivate = "(\(isWithheld) OR t.discarded = 1 AND EXISTS (\(flags)))"

    /// The task is private, and user `$2` is not among those who flagged it.
    static let isHiddenFromUser = "(\(isPrivate) AND NOT EXISTS (\(flags) AND f.author = $2))"

    /// It is one flat query, because it stands deep inside others, and SQLite's parser has a small stack.
    static let awaitsErasure = """
        EXISTS (SELECT 1 FROM operation o CROSS JOIN chunk c CROSS JOIN source s
            WHERE o.project = t.project AND o.kind = 'erasure' AND c.id = t.chunk AND s.id = c.source
            AND (\(Chunk.isOfSpeaker("o.speaker")) OR s.id = o.source) \(Dialect.perRow))
        """

    /// SQL for the tasks of project `$1` that were ever flagged as private, and for those whose flag is open.
    static let flaggedTasks = "SELECT f.task FROM flag f WHERE f.project = $1 AND f.reason = 'private'"
    static let undecidedTasks = "\(flaggedTasks) AND f.resolved_at IS NULL"
    /// SQL from `FROM` on for those that would otherwise be served.
    static let undecidedOpenTasks = "FROM task t WHERE t.id IN (\(undecidedTasks)) AND t.state = 'open'"

    private static let flags = "SELECT 1 FROM flag f WHERE f.task = t.id AND f.reason = 'private'"
}

extension StoreTransaction {
    func isWithheld(_ task: TaskID) throws(StoreError) -> Bool {
        try exists("SELECT 1 FROM task t WHERE t.id = $1 AND \(Privacy.isWithheld)", task)
    }

    func isHidden(_ task: TaskID, from user: UserID) throws(StoreError) -> Bool {
        try exists("SELECT 1 FROM task t WHERE t.id = $1 AND \(Privacy.isHiddenFromUser)", task, user)
    }
}

extension LabelingStore {
    /// Whether an annotator may no longer see the task.
    package func isPrivate(_ task: TaskID, from user: UserID) async throws(StoreError) -> Bool {
        try await read { (db) throws(StoreError) in try db.isHidden(task, from: user) }
    }

    package func privateTasks(among tasks: [TaskID]) async throws(StoreError) -> Set<TaskID> {
        try await read { (db) throws(StoreError) in
            try Set(
                db.query(tasks) { "SELECT t.id FROM task t WHERE t.id IN \($0) AND \(Privacy.isPrivate)" }.decodeAll(
                    TaskID.self))
        }
    }
}
