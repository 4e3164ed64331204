import Crypto
import Foundation
import LabelServices
import QuorumCore

/// The state of one authorisation code flow.
///
/// It is stored entirely in a browser cookie, so any server process can complete the flow, but only for that browser.
/// `state`, `nonce` and `challenge` are derived from a secret and reveal neither the secret nor the verifier.
struct LoginAttempt: Codable, Sendable {
    enum Purpose: String, Codable, Sendable {
        /// Log in to an existing account, or sign up if that is allowed.
        case login
        /// Accept an invitation.
        case join
        /// Link the identity to the account that is currently logged in.
        case connect
    }

    /// How long the user has to log in at the provider.
    static let lifetimeSeconds = 600

    let purpose: Purpose
    /// The invitation's token.
    let invitation: String?
    /// The account name that an invited user chose.
    let name: String?
    /// The local path to open after logging in.
    let next: String?
    private let secret: String

    init(_ purpose: Purpose, invitation: String? = nil, name: String? = nil, next: String? = nil) {
        self.purpose = purpose
        self.invitation = invitation
        self.name = name
        self.next = next
        secret = Secret().text
    }

    /// Returns nil if the cookie is malformed.
    init?(cookie: String) {
        guard let data = Data(base64URL: cookie), !data.withUnsafeBytes(JSONNesting.isTooDeep),
            let attempt = try? JSONDecoder().decode(LoginAttempt.self, from: data)
        else { return nil }
        self = attempt
    }

    var cookie: String { get throws { try JSONEncoder().encode(self).base64URL } }

    /// Ties the authorisation response to this browser. It starts with the purpose, which the callback page reads.
    var state: String { "\(purpose.rawValue).\(derived("state"))" }

    /// Ties the ID token to this attempt.
    var nonce: String { derived("nonce") }

    /// The PKCE code verifier (RFC 7636).
    var verifier: String { derived("verifier") }

    /// The PKCE code challenge for the method S256.
    var challenge: String { Data(SHA256.hash(data: Data(verifier.utf8))).base64URL }

    /// Compares a returned `state` with this attempt's in constant time.
    func matchesState(_ state: String) -> Bool { Secret(self.state).matches(Secret(state)) }

    private func derived(_ label: String) -> String {
        Data(HMAC<SHA256>.authenticationCode(for: Data(label.utf8), using: SymmetricKey(data: Data(secret.utf8))))
            .base64URL
    }
}
