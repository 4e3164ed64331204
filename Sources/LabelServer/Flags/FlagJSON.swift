import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A flag or question about a task, with its comments and the task's content.
struct FlagJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Flag"

    struct Comment: Codable, Sendable, NamedSchema {
        static let schemaName = "FlagComment"

        let id: Identifier<TaskFlag.Comment>
        /// The name of its author.
        let author: String
        /// The comment.
        let text: String
        /// Whether everybody who answers the task sees it.
        let shared: Bool
        let createdAt: DateTime

        init(_ comment: TaskFlag.Comment, names: UserNames) {
            id = comment.id
            author = names[comment.author]
            text = comment.text
            shared = comment.isShared
            createdAt = comment.createdAt.dateTime
        }
    }

    struct Task: Codable, Sendable, NamedSchema {
        static let schemaName = "FlaggedTask"

        let id: TaskID
        var chunk: ChunkJSON
        /// The URL of the recording. null for text.
        @Nullable var audio: String?
        /// The URL of its waveform. null for text.
        @Nullable var peaks: String?

        init(_ id: TaskID, content: ChunkContent, form: Form) {
            self.id = id
            chunk = ChunkJSON(content, of: id, in: form)
            guard case .audio = content else { return }
            audio = Endpoint.basePath + "tasks/\(id)/audio"
            peaks = Endpoint.basePath + "tasks/\(id)/peaks"
        }
    }

    let id: FlagID
    /// The flagged task.
    let task: Task
    /// The name of the person who flagged it.
    let author: String
    /// What is wrong with the task.
    let reason: TaskFlag.Reason
    let createdAt: DateTime
    /// When the flag was resolved, or null.
    @Nullable var resolvedAt: DateTime?
    /// The discussion, oldest first.
    let comments: [Comment]

    init(_ flag: TaskFlag, form: Form, names: UserNames) {
        id = flag.id
        task = Task(flag.task, content: flag.chunk.content, form: form)
        author = names[flag.author]
        reason = flag.reason
        createdAt = flag.createdAt.dateTime
        comments = flag.comments.map { Comment($0, names: names) }
        resolvedAt = flag.resolvedAt?.dateTime
    }
}

struct FlagPageJSON: Codable, Sendable {
    let flags: [FlagJSON]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: FlagID?
}
