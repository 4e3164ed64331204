import LabelServices
import LabelStore

struct ErasurePageJSON: Codable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["next": .id]

    /// A past erasure, with the counts of what it removed.
    struct Item: Codable, Sendable, ConstrainedSchema, NamedSchema {
        static let schemaName = "Erasure"
        static let constraints: [String: JSONSchema] = ["id": .id, "kind": .cases(of: Tombstone.Kind.self)]

        let id: Int64
        let kind: String
        let sources: Int
        let chunks: Int
        let answers: Int
        let predictions: Int
        let examples: Int
        /// The user who erased the data. null if the server or its operator did.
        @Nullable var name: String?
        let at: DateTime

        init(_ tombstone: Tombstone, name: String?) {
            id = tombstone.id
            kind = tombstone.kind.rawValue
            sources = tombstone.erased.sources
            chunks = tombstone.erased.chunks
            answers = tombstone.erased.answers
            predictions = tombstone.erased.predictions
            examples = tombstone.erased.examples
            at = tombstone.at.dateTime
            self.name = name
        }
    }

    let erasures: [Item]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: Int64?

    init(_ tombstones: [Tombstone], limit: Int, names: UserNames) {
        erasures = tombstones.map { Item($0, name: $0.actor.map { names[$0] }) }
        next = tombstones.last(ifFull: limit)?.id
    }
}
