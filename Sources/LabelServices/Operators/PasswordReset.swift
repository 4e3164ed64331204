package import LabelStore
package import QuorumCore

/// The new password, and what the operator should review in case the account was compromised.
package struct PasswordReset: Sendable {
    /// How far back the audit log is searched for access grants.
    package static let lookbackDays = 30

    package let user: User
    /// Shown once.
    package let password: String
    /// The credentials that the account had before the reset.
    package let credentials: UserCredentials
    /// The account's recent actions that gave others access to a project or its events.
    package let accessGrants: [AccessGrant]

    package struct AccessGrant: Sendable {
        package let event: AuditEvent
        /// The user who gained access, if the event concerns one.
        package let person: String?

        package init(_ event: AuditEvent, names: UserNames) {
            self.event = event
            // The audit log refers to users by id: "user 7", "user 7 annotator".
            let words = "\(event.subject) \(event.detail)".split(separator: " ")
            let idText = words.firstIndex(of: "user").flatMap { words.dropFirst($0 + 1).first }
            let mentionedUser = idText.flatMap { UserID(String($0)) }
            let user = event.action == "invitation.accepted" ? event.actor : mentionedUser
            person = user.map { names[$0] }
        }
    }
}
