import QuorumCore

/// The issuers whose ID tokens are accepted: a single issuer, or selected tenants of a multi-tenant provider.
///
/// Such a provider publishes a template as its issuer. Microsoft Entra ID's `common` endpoint, for example, publishes
/// `https://login.microsoftonline.com/{tenantid}/v2.0`.
struct TrustedIssuers: Sendable, Equatable {
    private static let placeholder = "{tenantid}"

    private let issuerURLs: Set<String>
    /// nil for a single issuer.
    private let template: String?

    /// Trusts a single issuer.
    init(_ issuerURL: String) { self.init(issuerURLs: [issuerURL], template: nil) }

    private init(issuerURLs: Set<String>, template: String?) {
        self.issuerURLs = issuerURLs
        self.template = template
    }

    /// - Parameters:
    ///   - issuerURL: The issuer in the discovery document.
    ///   - expected: The configured issuer.
    ///   - tenants: The ids of the allowed tenants.
    /// - Throws: `ProviderFailure` if the issuers differ, or if a multi-tenant provider has no allowed tenants.
    init(_ issuerURL: String, expected: String, tenants: [String]) throws(ProviderFailure) {
        guard let range = issuerURL.firstRange(of: Self.placeholder) else {
            guard issuerURL == expected else { throw Self.mismatch(issuerURL, expected) }
            self.init(issuerURL)
            return
        }
        // The configured issuer must be the template with one path segment, such as `common`, as its tenant.
        let (prefix, suffix) = (issuerURL[..<range.lowerBound], issuerURL[range.upperBound...])
        let segment = expected.dropFirst(prefix.count).dropLast(suffix.count)
        guard expected.hasPrefix(prefix), expected.hasSuffix(suffix), !segment.isEmpty, !segment.contains("/") else {
            throw Self.mismatch(issuerURL, expected)
        }
        guard !tenants.isEmpty else {
            throw ProviderFailure(
                .misconfigured,
                "\(expected) accepts users of any organisation; list the allowed tenants with \(option: .oidcTenants), "
                    + "or use one tenant's issuer, of the form \(issuerURL).")
        }
        self.init(issuerURLs: Set(tenants.map { prefix + $0 + suffix }), template: issuerURL)
    }

    func contains(_ issuer: String) -> Bool { issuerURLs.contains(issuer) }

    /// Whether a key may sign for an issuer. A multi-tenant provider restricts some keys to one tenant.
    ///
    /// - Parameter keyIssuer: The key's `issuer` field in the key set.
    func allow(keyOf keyIssuer: String?, for issuer: String) -> Bool {
        guard let template, let keyIssuer else { return true }
        return keyIssuer == template || keyIssuer == issuer
    }

    private static func mismatch(_ issuerURL: String, _ expected: String) -> ProviderFailure {
        ProviderFailure(
            .misconfigured, "The provider's issuer is \(issuerURL), not \(expected); correct \(option: .oidcIssuer).")
    }
}
