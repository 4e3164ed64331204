import ArgumentParser
import LabelServer
import LabelServices

/// The resolved login settings.
struct LoginConfiguration {
    let publicURL: Setting<String?>
    let issuer: Setting<String?>
    let tenants: Setting<String?>
    let client: Setting<String?>
    let secret: Setting<String?>
    let scopes: Setting<String>
    let label: Setting<String?>
    let signUp: Setting<Bool>
    let noPasswords: Setting<Bool>
    /// The OpenID Connect provider, or nil if no issuer is configured.
    let provider: OpenIDSettings?

    /// - Throws: `ValidationError` that names what is missing or wrong.
    init(_ options: LoginOptions, source: SettingSource) throws {
        publicURL = source.optional(options.publicURL, .publicURL)
        if let url = publicURL.value.flatMap(PublicURL.init(argument:)) {
            try url.requireRoot(location: source.location(of: .publicURL, option: options.publicURL))
        }
        issuer = source.optional(options.oidcIssuer, .oidcIssuer)
        tenants = source.optional(options.oidcTenants, .oidcTenants)
        client = source.optional(options.oidcClient, .oidcClient)
        secret = source.optional(nil, .oidcSecret)
        scopes = source.text(options.oidcScopes, .oidcScopes, default: "openid profile")
        label = source.optional(options.oidcLabel, .oidcLabel)
        signUp = try source.flag(options.oidcSignUp, .oidcSignUp)
        noPasswords = try source.flag(options.noPasswords, .noPasswords)
        guard let issuer = issuer.value else {
            guard !noPasswords.value else {
                throw ValidationError(
                    "--no-passwords leaves no way to log in; configure a provider with --oidc-issuer.")
            }
            provider = nil
            return
        }
        do {
            provider = try OpenIDSettings(
                issuer: issuer, tenants: tenants.value ?? "", clientID: client.value, clientSecret: secret.value,
                scopes: scopes.value, label: label.value, signsUp: signUp.value, publicURL: publicURL.value
            ) { option in
                // Tell error messages where the value came from: the option, a variable or the file.
                switch option {
                case "--public-url": source.location(of: .publicURL, option: options.publicURL)
                case "--oidc-tenants": source.location(of: .oidcTenants, option: options.oidcTenants)
                default: source.location(of: .oidcIssuer, option: options.oidcIssuer)
                }
            }
        } catch {
            throw ValidationError(error.description)
        }
    }

    /// The effective settings, without the secret.
    var lines: [SettingLine] {
        [
            SettingLine(.publicURL, publicURL, absent: "none"), SettingLine(.oidcIssuer, issuer, absent: "none"),
            SettingLine(.oidcTenants, tenants, absent: "none"), SettingLine(.oidcClient, client, absent: "none"),
            SettingLine(SettingName.oidcSecret.rawValue, secret.value == nil ? "none" : "…", secret.origin),
            SettingLine(.oidcScopes, scopes),
            SettingLine(SettingName.oidcLabel.rawValue, provider?.label ?? label.value ?? "none", label.origin),
            SettingLine(.oidcSignUp, signUp), SettingLine(.noPasswords, noPasswords),
        ]
    }
}
