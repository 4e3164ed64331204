package import QuorumCore

/// A user's identity at an OpenID provider. Unlike a name or an email address, a subject is never reassigned to another
/// person (OpenID Connect Core 1.0, section 5.7).
package struct ExternalIdentity: Sendable, Hashable {
    /// The provider's URL.
    package let issuer: String
    /// The user's identifier, unique within the issuer.
    package let subject: String

    package init(issuer: String, subject: String) {
        self.issuer = issuer
        self.subject = subject
    }
}

/// An external identity that is linked to an account and can sign in to it.
package struct ConnectedIdentity: Sendable, Hashable {
    package let id: ConnectedIdentityID
    package let issuer: String
    package let connectedAt: Timestamp

    package init(id: ConnectedIdentityID, issuer: String, connectedAt: Timestamp) {
        self.id = id
        self.issuer = issuer
        self.connectedAt = connectedAt
    }
}
