import LabelServices
import QuorumCore

/// The reason that a login through the provider failed.
struct ProviderFailure: Error, CustomStringConvertible {
    enum Kind: Sendable {
        /// There was no usable response. A retry may succeed.
        case unreachable
        /// This service's settings do not match the provider's.
        case misconfigured
        /// The authorisation code is unknown or has already been used.
        case refused
        /// The ID token is invalid.
        case untrusted
    }

    let kind: Kind
    /// For the log. It must not contain user names or secrets.
    let description: String

    init(_ kind: Kind, _ description: String) {
        self.kind = kind
        self.description = description
    }
}

extension DomainError {
    /// - Parameter label: The text of the login button.
    init(_ failure: ProviderFailure, label: String) {
        switch failure.kind {
        case .unreachable:
            self = .unavailable("\"\(label)\" cannot be reached right now; try again in a moment.")
        case .misconfigured:
            self.init(.providerMisconfigured, "\"\(label)\" is misconfigured; ask the operator to check the log.")
        case .refused, .untrusted:
            self = .unauthenticated("\"\(label)\" did not confirm who you are; start again from the log-in page.")
        }
    }
}
