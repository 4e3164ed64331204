import LabelServices
import LabelStore
import QuorumCore

struct AuditPageJSON: Codable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["next": .id]

    struct Event: Codable, Sendable, ConstrainedSchema, NamedSchema {
        static let schemaName = "AuditEvent"
        static let constraints: [String: JSONSchema] = ["sequence": .id]

        /// The event's position in the log: 1, 2, 3 and so on, without gaps.
        let sequence: Int64
        /// When it happened.
        let at: DateTime
        /// The user who did it. null for actions of the server itself.
        @Nullable var actor: UserID?
        /// The actor's name.
        @Nullable var name: String?
        /// What was done, such as `annotation.submitted`.
        let action: String
        /// The affected object, such as `task 17`.
        let subject: String
        /// Further facts, which depend on the action.
        let detail: String
        /// The SHA-256 of the previous event's hash and all fields of this one.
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

    /// The events, newest first.
    let events: [Event]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: Int64?

    init(_ events: [AuditEvent], limit: Int, names: UserNames) {
        self.events = events.map { Event($0, name: $0.actor.map { names[$0] }) }
        next = events.last(ifFull: limit)?.sequence
    }
}

struct AuditVerificationJSON: Codable, Sendable {
    /// Whether no fault was found.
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
