import Foundation
import JWTKit
import LabelServices
import QuorumCore

/// Validates ID tokens (OpenID Connect Core 1.0, section 3.1.3.7).
struct IDTokenVerifier: Sendable {
    /// Only asymmetric algorithms are allowed, which rules out `none` and an HMAC keyed with the public key.
    private static let algorithms: Set<String> = [
        "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA",
    ]
    /// The tolerated clock skew in seconds.
    private static let leeway = 60.0
    /// In seconds. An older token cannot belong to a current login attempt.
    private static let maxAge = 600.0
    private static let maxSubjectBytes = 255

    let issuers: TrustedIssuers
    let clientID: String

    /// - Throws: `IDTokenFailure`.
    func verify(_ token: String, with keys: [ProviderKey], nonce: String, at now: Timestamp) async throws -> IDToken {
        let header = try Self.header(of: token)
        guard Self.algorithms.contains(header.algorithm), let algorithm = JWK.Algorithm(rawValue: header.algorithm)
        else { throw IDTokenFailure.algorithm }
        // No critical header extensions are supported.
        guard header.critical == nil else { throw IDTokenFailure.malformed }
        let key = try Self.key(for: header, algorithm, among: keys)
        let claims = try await Self.claims(of: token, signedBy: key.jwk)
        try check(claims, nonce: nonce, at: Double(now.milliseconds) / 1000)
        guard issuers.allow(keyOf: key.issuer, for: claims.issuer) else { throw IDTokenFailure.key }
        return claims
    }

    private func check(_ claims: IDToken, nonce: String, at now: Double) throws {
        guard issuers.contains(claims.issuer) else { throw IDTokenFailure.claim("iss") }
        guard claims.audience.names.contains(clientID) else { throw IDTokenFailure.claim("aud") }
        // `azp` may be omitted only if this client is the sole audience.
        let impliedParty = claims.audience.names.count == 1 ? clientID : nil
        guard (claims.authorizedParty ?? impliedParty) == clientID else { throw IDTokenFailure.claim("azp") }
        guard now < claims.expiry + Self.leeway else { throw IDTokenFailure.claim("exp") }
        let validIssueTimes = (now - Self.maxAge - Self.leeway)...(now + Self.leeway)
        guard validIssueTimes.contains(claims.issuedAt) else { throw IDTokenFailure.claim("iat") }
        guard let tokenNonce = claims.nonce, Secret(tokenNonce).matches(Secret(nonce)) else {
            throw IDTokenFailure.claim("nonce")
        }
        guard (1...Self.maxSubjectBytes).contains(claims.subject.utf8.count), !claims.subject.utf8.contains(0) else {
            throw IDTokenFailure.claim("sub")
        }
    }

    /// Uses a collection of one key, because JWTKit would fall back to the first of several.
    private static func claims(of token: String, signedBy key: JWK) async throws -> IDToken {
        do {
            let collection = try await JWTKeyCollection().add(jwk: key)
            return try await collection.verify(token, as: IDToken.self)
        } catch let error as JWTError where error.errorType == .malformedToken {
            throw IDTokenFailure.malformed
        } catch {
            throw IDTokenFailure.signature
        }
    }

    /// The key named by `kid` or, without `kid`, the only key that suits the algorithm.
    private static func key(for header: Header, _ algorithm: JWK.Algorithm, among keys: [ProviderKey]) throws
        -> ProviderKey
    {
        let candidates = keys.filter { key in
            let matchesAlgorithm = key.jwk.algorithm == nil || key.jwk.algorithm == algorithm
            let matchesID = header.keyID == nil || key.jwk.keyIdentifier?.string == header.keyID
            return key.jwk.keyType == algorithm.keyType && matchesAlgorithm && matchesID
        }
        guard candidates.count == 1, var key = candidates.first else { throw IDTokenFailure.key }
        key.jwk.algorithm = algorithm
        key.jwk.keyIdentifier = JWKIdentifier(string: header.keyID ?? "")
        return key
    }

    /// Parsed here because JWTKit's header parser traps on numbers beyond 64 bits.
    private static func header(of token: String) throws -> Header {
        let parts = token.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count == 3, let data = Data(base64URL: parts[0]),
            !parts.prefix(2).contains(where: { Data(base64URL: $0)?.withUnsafeBytes(JSONNesting.isTooDeep) ?? true }),
            let header = try? JSONDecoder().decode(Header.self, from: data)
        else { throw IDTokenFailure.malformed }
        return header
    }

    private struct Header: Decodable {
        let algorithm: String
        let keyID: String?
        let critical: [String]?

        enum CodingKeys: String, CodingKey {
            case algorithm = "alg"
            case keyID = "kid"
            case critical = "crit"
        }
    }
}

/// The reason that an ID token is invalid.
enum IDTokenFailure: Error, Equatable, CustomStringConvertible {
    case malformed
    case algorithm
    /// No key of the provider matches.
    case key
    case signature
    case claim(String)

    var description: String {
        switch self {
        case .malformed: "The ID token is not well-formed."
        case .algorithm: "The ID token is signed with an unsupported algorithm."
        case .key: "The ID token is signed by none of the provider's keys."
        case .signature: "The ID token's signature is wrong."
        case .claim(let name): "The ID token's claim \(name) is invalid."
        }
    }
}

extension JWK.Algorithm {
    fileprivate var keyType: JWK.KeyType {
        switch rawValue.prefix(2) {
        case "RS", "PS": .rsa
        case "ES": .ecdsa
        default: .octetKeyPair
        }
    }
}
