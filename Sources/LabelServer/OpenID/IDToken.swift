import JWTKit

/// The claims of an ID token that Quorum uses (OpenID Connect Core 1.0, section 2).
struct IDToken: JWTPayload {
    let issuer: String
    let subject: String
    let audience: Audience
    let authorizedParty: String?
    /// Seconds since 1970.
    let expiry: Double
    let issuedAt: Double
    let nonce: String?
    let name: String?
    let preferredUsername: String?
    let nickname: String?

    enum CodingKeys: String, CodingKey {
        case issuer = "iss"
        case subject = "sub"
        case audience = "aud"
        case authorizedParty = "azp"
        case expiry = "exp"
        case issuedAt = "iat"
        case nonce
        case name
        case preferredUsername = "preferred_username"
        case nickname
    }

    /// A string or an array of strings. JWTKit's own type traps on an empty array.
    struct Audience: Codable, Sendable {
        let names: [String]

        init(from decoder: any Decoder) throws {
            let container = try decoder.singleValueContainer()
            if let name = try? container.decode(String.self) {
                names = [name]
            } else {
                names = try container.decode([String].self)
            }
        }

        func encode(to encoder: any Encoder) throws {
            var container = encoder.singleValueContainer()
            try container.encode(names)
        }
    }

    /// Does nothing, because `IDTokenVerifier` has the expected values and validates the claims.
    func verify(using algorithm: some JWTAlgorithm) {}

    /// The user's name according to the provider, if any.
    var displayName: String? { [name, preferredUsername, nickname].compactMap(\.self).first { !$0.isEmpty } }
}
