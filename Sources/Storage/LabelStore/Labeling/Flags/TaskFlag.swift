package import QuorumCore
package import ServiceRecords

package typealias FlagID = Identifier<TaskFlag>

/// A problem or a question that somebody raised about a task, with the conversation about it.
///
/// A flag never contains an answer. Only its author and the project's experts can read it, because its comments may
/// hint at what the author would answer.
package struct TaskFlag: Sendable {
    package enum Reason: String, Sendable, Codable, CaseIterable {
        /// The chunk starts or ends inside a word or a sentence.
        case cut
        /// Several people speak at once.
        case overlap
        case language
        case privateDetails = "private"
        case question
        case other
    }

    package struct Comment: Sendable {
        package let id: Identifier<Comment>
        package let author: UserID
        package let text: String
        /// Whether an expert made the comment visible to everybody who answers the task.
        package let isShared: Bool
        package let createdAt: Timestamp
    }

    /// The limit on a flag's comments, which are always read together.
    static let maxComments = 100

    package let id: FlagID
    package let task: TaskID
    package let author: UserID
    package let reason: Reason
    package let createdAt: Timestamp
    package let resolvedAt: Timestamp?
    package let chunk: Chunk
    package var comments: [Comment] = []
}

extension TaskFlag.Reason: ColumnValue {}

extension TaskFlag: RowRecord {
    /// Columns of `flag f` and `chunk c`.
    static let columns: ColumnList = "f.id, f.task, f.author, f.reason, f.created_at, f.resolved_at, \(Chunk.columns)"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), task: row.next(), author: row.next(), reason: row.next(), createdAt: row.next(),
            resolvedAt: row.next(), chunk: row.next())
    }
}

extension TaskFlag.Comment: RowRecord {
    /// Columns of `flag_comment m`.
    static let columns: ColumnList = "m.id, m.author, m.text, m.shared, m.created_at"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), author: row.next(), text: row.next(), isShared: row.next(), createdAt: row.next())
    }
}
