import ArgumentParser
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// `quorum user`: manages accounts directly in the database.
struct UserCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "user", abstract: "List, invite, unlock and disable users.",
        discussion: """
            Works on the database of a server, which may be running. Use quorum person to list a user's personal data \
            and quorum erase to delete it.
            """,
        subcommands: [
            UserListCommand.self, UserInviteCommand.self, UserResetCommand.self, UserDisableCommand.self,
        ])
}

struct UserListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "list", abstract: "List all accounts.")

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.withStore { store in
            for (user, canLogIn) in try await store.accounts.usersWithAccess() {
                let line = UserLine(user, canLogIn: canLogIn)
                try options.show(line, text: line.text)
            }
        }
    }

    private struct UserLine: Encodable {
        let id: Int64
        let name: String
        let role: String
        let canLogIn: Bool
        let createdAt: String

        init(_ user: User, canLogIn: Bool) {
            id = user.id.value
            name = user.name
            role = user.role.rawValue
            self.canLogIn = canLogIn
            createdAt = user.createdAt.iso8601
        }

        var text: String {
            "user \(id), \"\(name)\": \(role)\(canLogIn ? "" : ", cannot log in"), since \(createdAt)"
        }
    }
}

struct UserInviteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "invite", abstract: "Create a single-use invitation to a project.",
        discussion: "Prints the invitation's path, or with --public-url its whole link. It cannot be shown again.")

    @Option(help: ArgumentHelp("The project, by name or id.", valueName: "project"))
    var project: String

    @Option(help: ArgumentHelp("The role in the project, such as annotator.", valueName: "role"))
    var role: String

    @Option(help: ArgumentHelp("The inviting account; it must have permission to invite.", valueName: "name"))
    var by: String

    @Option(help: ArgumentHelp("Hours until the invitation expires, 1 to 720.", valueName: "n"))
    var hours = 168

    @Option(help: ArgumentHelp("The URL of the service, such as https://quorum.example.org.", valueName: "url"))
    var publicURL: PublicURL?

    @OptionGroup var options: StoreOptions

    func validate() throws {
        try publicURL?.requireRoot(location: "--public-url")
    }

    func run() async throws {
        try await options.withStore { store in
            let project = try await store.project(idOrName: project).id
            let (pending, secret) = try await asOperator {
                let (user, actorRole) = try await store.actor(named: by, requiring: .people, in: project)
                return try await InvitationService(store: store).invite(
                    to: project, as: role, hours: hours, by: user, actorRole: actorRole)
            }
            let path = "/invitation#\(secret.text)"
            let expiresAt = pending.invitation.expiresAt
            let url = publicURL?.url(of: path)
            let fields = ["expires_at": expiresAt.iso8601, "path": path, "url": url].compactMapValues { $0 }
            try options.show(fields, text: url ?? path)
        }
    }
}

struct UserDisableCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disable", abstract: "Disable an account immediately.",
        discussion: """
            Revokes the password, sessions, API tokens, pending invitations and linked identities. Roles and answers \
            are kept.
            """)

    @Option(help: ArgumentHelp("The user's name.", valueName: "name"))
    var user: String

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.withStore { store in
            try await store.accounts.disable(store.user(named: user).id, at: .now)
            try options.show(["disabled": user], text: "\"\(user)\" can no longer log in.")
        }
    }
}
