import ArgumentParser
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// `quorum token`: manages API tokens directly in the database.
struct TokenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "token", abstract: "Create, list and revoke API tokens.",
        discussion: "Works on the database of a server, which may be running. Revocation takes effect immediately.",
        subcommands: [TokenCreateCommand.self, TokenListCommand.self, TokenRevokeCommand.self])
}

extension TokenScope: ExpressibleByArgument {}

struct TokenCreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create a token and print it. It cannot be shown again.",
        discussion: """
            Prints only the token, so that a script can capture it:
              quorum token create --data DIR --user ci --name nightly --scope read > token
            """)

    @Option(help: ArgumentHelp("The account that the token acts for.", valueName: "name"))
    var user: String

    @Option(help: ArgumentHelp("A name that describes the token's purpose.", valueName: "text"))
    var name: String

    @Option(help: "read, annotate or manage; may be repeated.")
    var scope: [TokenScope]

    @Option(help: ArgumentHelp("Restrict the token to this project, by name or id.", valueName: "project"))
    var project: String?

    @Option(help: ArgumentHelp("Days until the token expires, 1 to 366.", valueName: "n"))
    var days = 90

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.withStore { store in
            let projectID: ProjectID? = if let project { try await store.project(idOrName: project).id } else { nil }
            let owner = try await store.actor(named: user)
            do {
                let (token, secret) = try await TokenService(store: store).create(
                    named: name, scopes: scope.map(\.rawValue), project: projectID, days: days, for: owner, by: nil)
                try options.show(TokenLine(token, of: user, secret: secret.text), text: secret.text)
            } catch let error as DomainError {
                throw ServerError(.token, error.message.text)
            }
        }
    }
}

struct TokenListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List tokens, without their secrets.")

    @Option(help: ArgumentHelp("List only this user's tokens.", valueName: "name"))
    var user: String?

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.withStore { store in
            let owners = if let user { [try await store.user(named: user)] } else { try await store.accounts.users() }
            var lines: [TokenLine] = []
            for owner in owners {
                lines += try await store.accounts.tokens(of: owner.id).map { TokenLine($0, of: owner.name) }
            }
            for line in lines { try options.show(line, text: line.text) }
        }
    }
}

struct TokenRevokeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "revoke", abstract: "Revoke a token.")

    @Argument(help: "The token id, as shown by quorum token list.")
    var token: Int64

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.withStore { store in
            try await store.accounts.revokeToken(APITokenID(token), of: nil, by: nil, at: .now)
            try options.show(["revoked": token], text: "Token \(token) is revoked.")
        }
    }
}

/// A token as it is printed.
private struct TokenLine: Encodable {
    let id: Int64
    let user: String
    let name: String
    let scopes: [String]
    let project: Int64?
    let expiresAt: String
    let token: String?

    init(_ token: APIToken, of user: String, secret: String? = nil) {
        id = token.id.value
        self.user = user
        name = token.name
        scopes = TokenScope.allCases.filter(token.scopes.contains).map(\.rawValue)
        project = token.project?.value
        expiresAt = token.expiresAt.iso8601
        self.token = secret
    }

    var text: String {
        let projects = project.map { "project \($0)" } ?? "all projects"
        return "token \(id) of \(user), \"\(name)\": \(scopes.joined(separator: ", ")), \(projects), until \(expiresAt)"
    }
}
