import LabelServices
import LabelStore
import QuorumCore

/// A page of what waits for a reviewer.
struct InboxPageJSON: Codable, Sendable {
    struct Item: Codable, Sendable, NamedSchema {
        static let schemaName = "InboxItem"

        /// What is to be done.
        let kind: InboxItem.Kind
        /// The ID of the flag or the group, and otherwise that of the task.
        let id: Int64
        /// The task that it is about, or the first task of a group.
        let task: TaskID
        /// What the pages call that task.
        let number: Int
        /// The recording or text that the task asks about.
        let chunk: ChunkJSON
        /// The name of the task's source.
        let filename: String
        /// Only for a flag: what is wrong with the task.
        let reason: TaskFlag.Reason?
        /// Only for a group: the number of its tasks.
        let tasks: Int?
    }

    /// The number of waiting items by kind, whatever the filter. Counting spot checks stops at 10,000.
    let counts: [String: Int]
    /// Flags, contested tasks and groups, each oldest first, and then the next spot check.
    let items: [Item]
    /// The `after` cursor of the next page, or null on the last page.
    @Nullable var next: String?

    init(_ page: InboxPage, form: Form, limit: Int) {
        counts = Dictionary(uniqueKeysWithValues: page.counts.map { ($0.rawValue, $1) })
        items = page.items.compactMap { item in
            page.contents[item.task].map {
                Item(
                    kind: item.key.kind, id: item.key.id, task: item.task, number: $0.number,
                    chunk: ChunkJSON($0.content, of: item.task, in: form), filename: $0.filename, reason: item.reason,
                    tasks: item.taskCount)
            }
        }
        next = page.items.last(ifFull: limit).map { "\($0.key.kind.rawValue).\($0.key.id)" }
    }

    /// The item that a `next` cursor names.
    static func key(of cursor: String) throws -> InboxItem.Key {
        let parts = cursor.split(separator: ".")
        guard parts.count == 2, let kind = InboxItem.Kind(rawValue: String(parts[0])), let id = Int64(parts[1]) else {
            throw DomainError.invalid("after", "The cursor is not one of this list; pass \"next\" of the page before.")
        }
        return InboxItem.Key(kind: kind, id: id)
    }
}
