import Foundation
import LabelServices

/// A client for an OpenID Connect provider. Its metadata and keys are fetched on first use and cached.
struct OpenIDProvider: Sendable {
    private static let cacheLifetime: Duration = .seconds(3600)

    let settings: OpenIDSettings
    private let client: ProviderClient
    private let metadata: CachedValue<ProviderMetadata>
    private let keySet: CachedValue<[ProviderKey]>

    init(_ settings: OpenIDSettings) {
        let client = ProviderClient()
        let metadata = CachedValue(cachedFor: Self.cacheLifetime) {
            let document = try await client.get(
                ProviderMetadata.self, from: ProviderMetadata.discoveryURL(ofIssuer: settings.issuer))
            // Validate the issuer now, so that a mismatched document is never cached.
            _ = try document.issuers(by: settings)
            try document.validateEndpoints()
            return document
        }
        self.settings = settings
        self.client = client
        self.metadata = metadata
        keySet = CachedValue(cachedFor: Self.cacheLifetime) {
            try await client.get(ProviderKeys.self, from: metadata.value().jwksURI).usable
        }
    }

    /// - Throws: `ProviderFailure`.
    func issuers() async throws -> TrustedIssuers { try await metadata.value().issuers(by: settings) }

    /// The URL at which the user authenticates.
    func authorizationURL(for attempt: LoginAttempt) async throws -> String {
        let endpoint = try await metadata.value().authorizationEndpoint
        let query = FormURLEncoding.encode([
            ("response_type", "code"), ("client_id", settings.clientID), ("redirect_uri", settings.redirectURI),
            ("scope", settings.scopes.joined(separator: " ")), ("state", attempt.state), ("nonce", attempt.nonce),
            ("code_challenge", attempt.challenge), ("code_challenge_method", "S256"),
        ])
        return endpoint + (endpoint.contains("?") ? "&" : "?") + query
    }

    /// Exchanges an authorisation code for an ID token and validates the token.
    ///
    /// - Throws: `ProviderFailure`.
    func identify(_ code: String, of attempt: LoginAttempt) async throws -> IDToken {
        let token = try await redeem(code, verifier: attempt.verifier)
        let verifier = IDTokenVerifier(issuers: try await issuers(), clientID: settings.clientID)
        do {
            do {
                return try await verifier.verify(token, with: keySet.value(), nonce: attempt.nonce, at: .now)
            } catch let failure as IDTokenFailure where failure == .key || failure == .signature {
                // The provider may have rotated its keys. For a token without `kid`, that shows as a bad signature.
                return try await verifier.verify(
                    token, with: keySet.value(forceRefresh: true), nonce: attempt.nonce, at: .now)
            }
        } catch let failure as IDTokenFailure {
            throw ProviderFailure(.untrusted, failure.description)
        }
    }

    private func redeem(_ code: String, verifier: String) async throws -> String {
        let metadata = try await metadata.value()
        var form: [(name: String, value: String)] = [
            ("grant_type", "authorization_code"), ("code", code), ("redirect_uri", settings.redirectURI),
            ("code_verifier", verifier),
        ]
        var authorization: String?
        if let secret = settings.clientSecret, !metadata.takesSecretInForm {
            // Both parts are form-encoded before they are joined (RFC 6749, section 2.3.1).
            let pair = "\(FormURLEncoding.encode(settings.clientID)):\(FormURLEncoding.encode(secret))"
            authorization = "Basic \(Data(pair.utf8).base64EncodedString())"
        } else {
            form.append(("client_id", settings.clientID))
            if let secret = settings.clientSecret { form.append(("client_secret", secret)) }
        }
        let response = try await client.post(form, to: metadata.tokenEndpoint, authorization: authorization)
        return try Self.token(in: response)
    }

    /// Extracts the ID token from a token response (RFC 6749, sections 5.1 and 5.2).
    private static func token(in response: (status: Int, body: Data)) throws -> String {
        if response.status == 200 {
            guard let token = (try? JSONDecoder().decode(TokenResponse.self, from: response.body))?.idToken else {
                throw ProviderFailure(.misconfigured, "The token endpoint's response has no ID token.")
            }
            return token
        }
        guard (400..<500).contains(response.status) else {
            throw ProviderFailure(.unreachable, "The token endpoint answered with \(response.status).")
        }
        let error = (try? JSONDecoder().decode(TokenErrorResponse.self, from: response.body))?.error ?? "no reason"
        throw ProviderFailure(
            error == "invalid_grant" ? .refused : .misconfigured,
            "The token endpoint answered with \(response.status): \(error.prefix(100)).")
    }
}

private struct TokenResponse: Decodable {
    let idToken: String

    private enum CodingKeys: String, CodingKey { case idToken = "id_token" }
}

private struct TokenErrorResponse: Decodable {
    let error: String
}
