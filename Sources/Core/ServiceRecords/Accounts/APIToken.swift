package import QuorumCore

/// What an API token may be used for. A token never has more rights than its owner.
package enum TokenScope: String, Sendable, Codable, CaseIterable {
    /// Read data.
    case read
    /// Take tasks, answer them, and settle contested ones.
    case annotate
    /// Change projects, uploads, versions and members.
    case manage
}

/// The metadata of an API token, which is valid until it expires or is revoked. Only the owner knows its secret.
package struct APIToken: Sendable, Hashable {
    package let id: APITokenID
    package let name: String
    package let scopes: Set<TokenScope>
    /// The project the token is restricted to. If nil, it covers all of its owner's projects and service-wide calls.
    package let project: ProjectID?
    package let createdAt: Timestamp
    package let expiresAt: Timestamp

    package init(
        id: APITokenID, name: String, scopes: Set<TokenScope>, project: ProjectID? = nil, createdAt: Timestamp,
        expiresAt: Timestamp
    ) {
        self.id = id
        self.name = name
        self.scopes = scopes
        self.project = project
        self.createdAt = createdAt
        self.expiresAt = expiresAt
    }
}
