import LabelServices
import LabelStore
import QuorumCore

struct AuditPageJSON: Codable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["next": .id]

    struct Event: Codable, Sendable, ConstrainedSchema, NamedSchema {
        static let schemaName = "AuditEvent"
        static let constraints: [String: JSONSchema] = ["sequence": .id]

        let sequence: Int64
        let at: DateTime
        /// null for actions of the server itself.
        @Nullable var actor: UserID?
        /// The actor's name.
        @Nullable var name: String?
        let action: String
        let subject: String
        let detail: String
        let hash: String

        init(_ event: AuditEvent, name: String?) {
            sequence = event.sequence
            at = event.at.dateTime
            action = event.action
            subject = event.subject
            detail = event.detail
            hash = event.hash
            actor = event.actor
            self.name = name
        }
    }

    let events: [Event]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: Int64?

    init(_ events: [AuditEvent], limit: Int, names: UserNames) {
        self.events = events.map { Event($0, name: $0.actor.map { names[$0] }) }
        next = events.last(ifFull: limit)?.sequence
    }
}

struct AuditVerificationJSON: Codable, Sendable {
    let isIntact: Bool
    /// The number of events checked.
    let events: Int64
    /// The latest hash in the chain.
    let head: String
    /// Descriptions of the first 100 problems found.
    let faults: [String]

    init(_ verification: AuditVerification) {
        isIntact = verification.faults.isEmpty
        events = verification.events
        head = verification.head
        faults = verification.faults.prefix(100).map(\.description)
    }
}
