package import QuorumCore

/// A rejected request or a database failure.
package struct StoreError: Explained, Sendable, CustomStringConvertible {
    package enum Code: String, Sendable {
        /// No such row.
        case notFound
        /// The request conflicts with the current state, such as an existing name or file.
        case conflict
        /// The object has changed since the caller read it.
        case stale
        /// The user may not do this.
        case forbidden
        /// The lease expired and another annotator took its slot.
        case leaseExpired
        /// The task accepts no more answers.
        case taskClosed
        /// The object has expired.
        case gone
        /// The project's storage quota would be exceeded.
        case quotaFull
        /// The request failed validation.
        case invalid
        /// The database cannot be reached or written. Retrying may help.
        case unavailable
        /// The database's disk is full; nothing was written.
        case diskFull
        /// The change was committed but is not in the `RevocationLog` yet.
        case unlisted
        /// The stored data violates an invariant.
        case corrupt
    }

    package let code: Code
    /// A user-facing description of the problem and what to do about it.
    package let message: Message
    /// The invalid request field, if known.
    package let field: String?
    /// The zero-based index of the invalid row, for imports.
    package let row: Int?

    package init(_ code: Code, _ message: Message, field: String? = nil, row: Int? = nil) {
        self.code = code
        self.message = message
        self.field = field
        self.row = row
    }

    package var description: String { explanation.text }

    package var explanation: Message { message }

    /// Whether the request was at fault, rather than the database.
    package var isClientError: Bool {
        switch code {
        case .unavailable, .diskFull, .unlisted, .corrupt: false
        default: true
        }
    }

    /// A unique constraint violation. The database's own message is not used because it would reveal the row's values.
    static let uniqueViolation = StoreError(.conflict, "This already exists; reload to see the current state.")
    /// A foreign key violation.
    static let foreignKeyViolation = StoreError(
        .notFound, "The request refers to something that no longer exists; reload and try again.")
}
