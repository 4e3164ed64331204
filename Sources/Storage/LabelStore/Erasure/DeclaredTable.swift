/// What a set of erasure rules removes. Their SQL gets the subject as `$1` and, unless noted, the time as `$2`.
enum ErasureScope: String, Sendable {
    /// The chunks that an erasure has marked, and their tasks. `$1` is the erasure.
    case tasks
    /// A source that has no chunks left.
    case source
    /// What has a speaker's name as its group, and no chunks. `$1` is the project and `$2` the name.
    case speaker
    /// The reports, exports and jobs of a version whose content has changed.
    case results
    /// What people wrote when they froze or exported a version, which may name what it has lost.
    case version
    case user
    /// What a project's purge does not reach by following foreign keys.
    case project
}

/// What a text column or a stored file can hold.
enum StoredContent: String, Sendable {
    /// States, hashes, IDs and the service's own settings.
    case nothingPersonal = "nothing personal"
    /// A task's text or recording, its speaker, or an answer or label that may quote them.
    case item
    /// What a user wrote about a task.
    case note
    /// A file's name, speaker and other details.
    case fileDetail = "file detail"
    /// What was asked of a version or found in it.
    case versionDetail = "version detail"
    /// The name of a speaker whose erasure has not finished.
    case erasureSubject = "erasure subject"
    /// Who a user is, and what they keep for themselves.
    case identity
    /// What a project's managers configured.
    case setting
    /// Parts of any of these.
    case anything
}

/// A table's text columns, and what erasure does to its rows.
struct DeclaredTable: Sendable {
    let name: String
    let columns: [(name: String, content: StoredContent)]
    let rules: [ErasureRule]
    let mentions: [Mention]

    /// - Parameter columns: The names of the text columns, separated by spaces, by what they hold.
    init(
        _ name: String, _ columns: KeyValuePairs<StoredContent, String> = [:], _ rules: ErasureRule...,
        mentions: [Mention] = []
    ) {
        self.name = name
        self.columns = columns.flatMap { content, names in names.split(separator: " ").map { (String($0), content) } }
        self.rules = rules
        self.mentions = mentions
    }
}

/// What happens to some rows of a table when a scope is erased.
struct ErasureRule: Sendable {
    enum Effect: Sendable {
        case delete
        /// SQL assignments.
        case set(String)
        /// Replaces the detail of the audit events with these actions. The rule's SQL selects their subjects.
        case redactEvents([String])
        /// Takes the comments out of answers to forms. The rule's SQL selects each row's `id`, answer and form.
        case dropComments(column: String, id: String)
    }

    let scope: ErasureScope
    let effect: Effect
    /// The SQL condition for the rows.
    let rows: @Sendable (Dialect) -> String

    static func delete(with scope: ErasureScope, where rows: String) -> Self {
        Self(scope: scope, effect: .delete) { _ in rows }
    }

    static func set(_ assignments: String, with scope: ErasureScope, where rows: String) -> Self {
        Self(scope: scope, effect: .set(assignments)) { _ in rows }
    }

    /// Erases a user's comments from a column of answers.
    ///
    /// - Parameter rows: SQL for the table as `x`, joined to the settings `p` under which its answers are stored. Those
    ///   of a version stay as they were frozen, while the project's may have grown into a form since.
    static func dropComments(in column: String = "answer", id: String = "id", of rows: String) -> Self {
        Self(scope: .user, effect: .dropComments(column: column, id: id)) { _ in
            """
            SELECT x.\(id), x.\(column), p.form FROM \(rows)
            WHERE annotator = $1 AND x.\(column) IS NOT NULL AND p.form IS NOT NULL
            """
        }
    }

    static func redact(_ actions: [String], with scope: ErasureScope, subjects: String) -> Self {
        Self(scope: scope, effect: .redactEvents(actions)) { _ in subjects }
    }
}

/// Columns in which the name of an erased person is looked for, because their rows stay.
///
/// The table needs an `id` and a `created_at`, by which the revocation log names the row.
struct Mention: Sendable {
    enum Person: Sendable {
        /// The SQL gets the erasure that has marked their chunks as `$1`, and their name as `$2`.
        case speaker
        /// The SQL gets their ID as `$1`.
        case user
    }

    enum Effect: Sendable {
        /// SQL assignments, which get the time as `$2`.
        case set(String)
        /// Names the file after its ID.
        case renameFile
        /// Erases the scopes `results` and `version` of the version whose ID is in this column.
        case clearVersion(String)
    }

    let columns: [String]
    let effect: Effect
    /// For each kind of person, the SQL condition for the rows to look at.
    let rows: @Sendable (Dialect) -> [Person: String]

    init(in columns: String..., effect: Effect, rows: @escaping @Sendable (Dialect) -> [Person: String]) {
        self.columns = columns
        self.effect = effect
        self.rows = rows
    }
}
