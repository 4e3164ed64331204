import ArgumentParser
import Foundation
import LabelServices
import LabelStore
import QuorumCore

/// `quorum user reset`: unlocks an account and revokes access from anyone who compromised it.
struct UserResetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset", abstract: "Reset a user's password and print the new one.",
        discussion: """
            Also revokes the user's sessions, API tokens, linked identities and pending invitations, clears login \
            throttling, and re-enables a disabled account. Standard error lists what was revoked and any access that \
            the account granted to others in the last \(PasswordReset.lookbackDays) days.
            """)

    @Option(help: ArgumentHelp("The user's name.", valueName: "name"))
    var user: String

    @Flag(help: "Revoke only sessions, for a user who just forgot their password.")
    var keepAccess = false

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.withStore { store in
            let reset = try await OperatorAccounts(store: store).resetPassword(
                ofUserNamed: user, keepsAccess: keepAccess)
            let summary = ResetSummary(reset, keptAccess: keepAccess)
            if options.json {
                print(try CommandOutput.json(summary))
            } else {
                FileHandle.standardError.write(Data(summary.text.utf8))
                print(reset.password)
            }
        }
    }
}

/// The output of a reset.
private struct ResetSummary: Encodable {
    struct Token: Encodable {
        let id: Int64
        let name: String
    }

    struct Identity: Encodable {
        let id: Int64
        let issuer: String
    }

    struct Invitation: Encodable {
        let id: Int64
        let project: Int64
        let role: String
    }

    struct AccessGrant: Encodable {
        let at: String
        /// The user who gained access.
        let person: String?
        let action: String
        let subject: String
        let detail: String
    }

    let user: String
    let password: String
    /// Whether only the sessions were revoked.
    let keptAccess: Bool
    let sessions: Int
    let tokens: [Token]
    let identities: [Identity]
    let invitations: [Invitation]
    let accessGrants: [AccessGrant]

    init(_ reset: PasswordReset, keptAccess: Bool) {
        user = reset.user.name
        password = reset.password
        self.keptAccess = keptAccess
        sessions = reset.credentials.sessions
        tokens = reset.credentials.tokens.map { Token(id: $0.id.value, name: $0.name) }
        identities = reset.credentials.identities.map { Identity(id: $0.id.value, issuer: $0.issuer) }
        invitations = reset.credentials.invitations.map {
            Invitation(id: $0.id.value, project: $0.project.value, role: $0.role.rawValue)
        }
        accessGrants = reset.accessGrants.map { grant in
            let event = grant.event
            return AccessGrant(
                at: event.at.iso8601, person: grant.person, action: event.action, subject: event.subject,
                detail: event.detail)
        }
    }

    enum CodingKeys: String, CodingKey {
        case user, password, sessions, tokens, identities, invitations
        case accessGrants = "openings"
        case keptAccess = "kept_access"
    }

    var text: String {
        let descriptions =
            tokens.map { "token \($0.id), \"\($0.name)\"" }
            + identities.map { "the connection with \($0.issuer)" }
            + invitations.map { "invitation \($0.id) to project \($0.project), as \($0.role)" }
        var lines = sessions > 0 ? ["Revoked: \(sessions == 1 ? "one session" : "\(sessions) sessions")"] : []
        lines += descriptions.map { "\(keptAccess ? "Still valid" : "Revoked"): \($0)" }
        if !accessGrants.isEmpty {
            lines.append(
                "In the last \(PasswordReset.lookbackDays) days the account gave others access; was that \(user)?")
            lines += accessGrants.map { grant in
                let person = grant.person.map { ", \"\($0)\"" } ?? ""
                return "  \(grant.at) \(grant.action)\(person): \(grant.subject), \(grant.detail)"
            }
        }
        return lines.map { $0 + "\n" }.joined()
    }
}
