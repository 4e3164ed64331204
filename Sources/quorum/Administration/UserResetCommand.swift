import ArgumentParser
import CommandSupport
import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// `quorum user reset`: unlocks an account and revokes access from anyone who compromised it.
struct UserResetCommand: AsyncParsableCommand {
    /// How far back the audit log is searched for access grants.
    fileprivate static let lookbackDays = 30

    static let configuration = CommandConfiguration(
        commandName: "reset", abstract: "Reset a user's password and print the new one.",
        discussion: """
            Also revokes the user's sessions, API tokens, linked identities and pending invitations, clears login \
            throttling, and re-enables a disabled account. Standard error lists what was revoked and any access that \
            the account granted to others in the last \(lookbackDays) days.
            """)

    @Option(help: ArgumentHelp("The user's name.", valueName: "name"))
    var user: String

    @Flag(help: "Revoke only sessions, for a user who just forgot their password.")
    var keepAccess = false

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.withStore { store in
            let user = try await store.user(named: user)
            let password = String(Secret().text.prefix(24))
            let hash = try await PasswordHasher(cost: .default).hash(password)
            let now = Timestamp.now
            let credentials = try await store.accounts.resetPassword(
                of: user.id, to: hash, keepsAccess: keepAccess, at: now)
            let events = try await store.accounts.accessGrants(
                by: user.id, since: now.advanced(by: .seconds(-86_400 * Self.lookbackDays)))
            let names = try await store.accounts.userNames()
            let summary = ResetSummary(
                user: user, password: password, keptAccess: keepAccess, credentials: credentials,
                accessGrants: events.map { ResetSummary.AccessGrant($0, names: names) })
            if options.json {
                print(try CommandOutput.json(summary))
            } else {
                FileHandle.standardError.write(Data(summary.text.utf8))
                print(password)
            }
        }
    }
}

/// The new password, and what the operator should review in case the account was compromised.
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

    /// A recent action of the account that gave others access to a project or its events.
    struct AccessGrant: Encodable {
        let at: String
        /// The user who gained access, if the event concerns one.
        let person: String?
        let action: String
        let subject: String
        let detail: String

        init(_ event: AuditEvent, names: UserNames) {
            at = event.at.iso8601
            action = event.action
            subject = event.subject
            detail = event.detail
            // The audit log refers to users by id: "user 7", "user 7 annotator".
            let words = "\(event.subject) \(event.detail)".split(separator: " ")
            let idText = words.firstIndex(of: "user").flatMap { words.dropFirst($0 + 1).first }
            let mentionedUser = idText.flatMap { UserID(String($0)) }
            let user = event.action == "invitation.accepted" ? event.actor : mentionedUser
            person = user.map { names[$0] }
        }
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

    /// - Parameter credentials: Those that the account had before the reset.
    init(user: User, password: String, keptAccess: Bool, credentials: UserCredentials, accessGrants: [AccessGrant]) {
        self.user = user.name
        self.password = password
        self.keptAccess = keptAccess
        self.accessGrants = accessGrants
        sessions = credentials.sessions
        tokens = credentials.tokens.map { Token(id: $0.id.value, name: $0.name) }
        identities = credentials.identities.map { Identity(id: $0.id.value, issuer: $0.issuer) }
        invitations = credentials.invitations.map {
            Invitation(id: $0.id.value, project: $0.project.value, role: $0.role.rawValue)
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
                "In the last \(UserResetCommand.lookbackDays) days the account gave others access; was that \(user)?")
            lines += accessGrants.map { grant in
                let person = grant.person.map { ", \"\($0)\"" } ?? ""
                return "  \(grant.at) \(grant.action)\(person): \(grant.subject), \(grant.detail)"
            }
        }
        return lines.map { $0 + "\n" }.joined()
    }
}
