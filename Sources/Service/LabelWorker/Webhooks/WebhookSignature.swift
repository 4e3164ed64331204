import Crypto
import Foundation
import QuorumCore
package import ServiceRecords

/// Signs messages with HMAC-SHA256, following the Standard Webhooks specification (standardwebhooks.com).
package enum WebhookSignature {
    private static let secretPrefix = "whsec_"
    private static let secretLength = 32

    /// Creates a secret: random bytes in Base64, with the prefix that receivers' libraries expect.
    package static func makeSecret() -> String {
        secretPrefix
            + SymmetricKey(size: .init(bitCount: secretLength * 8)).withUnsafeBytes { Data($0) }.base64EncodedString()
    }

    /// The value of the `webhook-signature` header.
    ///
    /// - Parameters:
    ///   - message: The message ID, which is the same for every attempt.
    ///   - seconds: The Unix time of this attempt. Receivers reject old ones to prevent replay attacks.
    static func header(message: String, seconds: Int64, payload: String, secret: String) -> String {
        let key = Data(base64Encoded: String(secret.dropFirst(secretPrefix.count))) ?? Data()
        let signed = Data("\(message).\(seconds).\(payload)".utf8)
        let code = HMAC<SHA256>.authenticationCode(for: signed, using: SymmetricKey(data: key))
        return "v1," + Data(code).base64EncodedString()
    }
}

extension WebhookDelivery {
    /// The value of the `webhook-id` header. It is the same for every attempt, and stays unique even if a restored
    /// database reuses row IDs.
    package var messageID: String {
        let parts = ["\(id)", "\(createdAt.milliseconds)", payload]
        let digest = SHA256.hash(data: Data(parts.joined(separator: "\n").utf8))
        return "msg_" + digest.hexadecimal.prefix(32)
    }
}
