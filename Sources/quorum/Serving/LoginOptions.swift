import ArgumentParser

/// Options for logging in through OpenID Connect. The client secret has no option, because arguments are visible in the
/// process list.
struct LoginOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The public URL of this service, without a path. Used in the set-up link; required with --oidc-issuer.",
            valueName: "url"))
    var publicURL: String?

    @Option(help: ArgumentHelp("The issuer URL of an OpenID Connect provider.", valueName: "url"))
    var oidcIssuer: String?

    @Option(
        help: ArgumentHelp(
            "The allowed tenants of a multi-tenant issuer, such as Entra ID's common endpoint.", valueName: "ids"))
    var oidcTenants: String?

    @Option(help: ArgumentHelp("The client id registered with the provider.", valueName: "id"))
    var oidcClient: String?

    @Option(help: ArgumentHelp("The scopes to request (default: openid profile).", valueName: "scopes"))
    var oidcScopes: String?

    @Option(help: ArgumentHelp("The text of the login button (default: Log in with HOST).", valueName: "text"))
    var oidcLabel: String?

    @Flag(help: "Create an account, without project access, for anyone the provider authenticates.")
    var oidcSignUp = false

    @Flag(help: "Disable password login.")
    var noPasswords = false
}
