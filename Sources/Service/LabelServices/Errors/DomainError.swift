package import QuorumCore

/// The reason that an operation was rejected or failed, whether it was called through the API or the command line.
package struct DomainError: Error {
    package enum Code {
        /// The input is truncated or cannot be parsed.
        case malformed
        /// The input failed validation.
        case invalid
        case tooLarge
        case checksumMismatch
        /// Credentials are missing or wrong.
        case unauthenticated
        case forbidden
        case notFound
        /// The object no longer exists.
        case gone
        /// The operation conflicts with the current state.
        case conflict
        /// Another operation is using the object.
        case locked
        case rateLimited
        /// A temporary failure that is worth retrying.
        case unavailable
        case diskFull
        /// The single sign-on settings do not match the provider's.
        case providerMisconfigured
        /// An internal failure whose details are in the log.
        case failed
    }

    package let code: Code
    /// What went wrong and what to do about it. It is safe to show to the caller.
    package let message: Message
    /// The input field at fault.
    package let field: String?
    package let retryAfter: Duration?

    package init(_ code: Code, _ message: Message, field: String? = nil, retryAfter: Duration? = nil) {
        self.code = code
        self.message = message
        self.field = field
        self.retryAfter = retryAfter
    }

    package static func invalid(_ field: String, _ message: Message) -> Self { Self(.invalid, message, field: field) }
    package static func unauthenticated(_ message: Message) -> Self { Self(.unauthenticated, message) }
    package static func forbidden(_ message: Message) -> Self { Self(.forbidden, message) }
    package static func notFound(_ message: Message) -> Self { Self(.notFound, message) }
    package static func conflict(_ message: Message) -> Self { Self(.conflict, message) }
    package static func unavailable(_ message: Message) -> Self { Self(.unavailable, message, retryAfter: .seconds(5)) }

    package static func notInteger(_ field: String, in range: ClosedRange<Int>) -> Self {
        invalid(field, "\"\(field)\" must be a whole number from \(range.lowerBound) to \(range.upperBound).")
    }

    /// Validates a part of a request, and puts its path before the field of an error.
    static func prefixingFields(with path: String, _ validate: () throws -> Void) throws {
        do {
            try validate()
        } catch let error as DomainError {
            throw Self(error.code, error.message, field: error.field.map { "\(path).\($0)" } ?? path)
        }
    }

    package static let diskFull = Self(.diskFull, "The server's disk is full; free some space there, then try again.")
    package static let diskUnwritable = unavailable(
        "The server cannot write to its disk just now; ask the operator to check the log, then try again.")
}
