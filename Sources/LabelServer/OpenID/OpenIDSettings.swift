import Foundation
package import LabelServices
import QuorumCore

/// The configuration of an OpenID Connect provider.
package struct OpenIDSettings: Sendable {
    /// Must match the provider's own spelling exactly, including any trailing slash.
    package let issuer: String
    /// The lowercase ids of the allowed tenants of a multi-tenant provider.
    package let tenants: [String]
    package let clientID: String
    /// nil for a public client, which PKCE alone protects.
    package let clientSecret: String?
    /// Always includes `openid`.
    package let scopes: [String]
    /// The text of the login button.
    package let label: String
    /// Whether an unknown identity gets an account, without any project membership, on its first login.
    package let signsUp: Bool
    /// The URL at which browsers reach this service, without a trailing slash.
    package let publicURL: String

    /// - Parameters:
    ///   - tenants: Tenant ids, separated by commas or whitespace.
    ///   - label: Defaults to a text with the provider's host name.
    ///   - originOf: Describes where an option's value came from, for error messages.
    /// - Throws: `ServerError` with the code `openID` if a setting is missing or invalid.
    package init(
        issuer: String, tenants: String = "", clientID: String?, clientSecret: String?, scopes: String, label: String?,
        signsUp: Bool, publicURL: String?, originOf: (_ option: String) -> String = { $0 }
    ) throws(ServerError) {
        guard let clientID else {
            throw ServerError(.openID, "OpenID Connect needs a client id; set it with \(option: .oidcClient).")
        }
        guard let publicURL else {
            throw ServerError(
                .openID,
                "OpenID Connect needs this service's URL for its redirect; set it, for example with "
                    + "\(option: .publicUrl) https://quorum.example.org.")
        }
        let host = try Self.host(of: issuer, from: originOf("--oidc-issuer"))
        _ = try Self.host(of: publicURL, from: originOf("--public-url"))
        self.issuer = issuer
        self.tenants = tenants.split { $0 == "," || $0.isWhitespace }.map { $0.lowercased() }
        if let invalid = self.tenants.first(where: { UUID(uuidString: $0) == nil }) {
            throw ServerError(
                .openID,
                "\(originOf("--oidc-tenants")): \"\(invalid)\" is not a tenant id such as "
                    + "9188040d-6c67-4c5b-b112-36a304b66dad; domain names are not supported.")
        }
        self.clientID = clientID
        self.clientSecret = clientSecret
        let requested = scopes.split(separator: " ").map(String.init)
        self.scopes = requested.contains("openid") ? requested : ["openid"] + requested
        self.label = label ?? "Log in with \(host)"
        self.signsUp = signsUp
        self.publicURL = publicURL.hasSuffix("/") ? String(publicURL.dropLast()) : publicURL
    }

    /// The redirect URI to register with the provider.
    var redirectURI: String { "\(publicURL)/login/callback" }

    /// Whether the public URL uses HTTPS.
    var isSecure: Bool { publicURL.lowercased().hasPrefix("https:") }

    /// Checks that a URL is safe for sending secrets, and returns its host.
    private static func host(of url: String, from origin: String) throws(ServerError) -> String {
        guard let components = URLComponents(string: url), let host = components.host, components.query == nil,
            components.fragment == nil,
            components.user == nil, ProviderURL.isSafe(url)
        else {
            throw ServerError(
                .openID,
                "\(origin): \"\(url.withoutUserInfo)\" is not a URL such as https://login.example.org; plain http is "
                    + "allowed only for localhost.")
        }
        return host
    }
}

enum ProviderURL {
    /// Whether a URL uses TLS or a loopback host.
    static func isSafe(_ url: String) -> Bool {
        guard let components = URLComponents(string: url), let host = components.host, !host.isEmpty else {
            return false
        }
        switch components.scheme?.lowercased() {
        case "https": return true
        case "http": return ["localhost", "127.0.0.1", "[::1]", "::1"].contains(host.lowercased())
        default: return false
        }
    }
}
