package import QuorumCore

/// A user's service-wide role. Rights within a project come from their `Membership`.
package enum ServiceRole: String, Sendable, Codable, CaseIterable {
    /// Administers the service and has an owner's rights in every project.
    case admin
    case member
}

/// A user account.
package struct User: Sendable, Hashable {
    package let id: UserID
    package let name: String
    package let role: ServiceRole
    package let createdAt: Timestamp

    package init(id: UserID, name: String, role: ServiceRole, createdAt: Timestamp) {
        self.id = id
        self.name = name
        self.role = role
        self.createdAt = createdAt
    }
}
