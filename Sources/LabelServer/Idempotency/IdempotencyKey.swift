import Crypto
import Foundation
import HTTPTypes
import LabelServices
import QuorumCore

/// A client-generated key that identifies one request.
///
/// The database stores only its hash. The response may contain a secret that is shown once, so it is stored encrypted
/// with the key.
struct IdempotencyKey: Sendable {
    static let parameter = Parameter(
        name: HTTPField.Name.idempotencyKey.rawName,
        schema: .string(
            minLength: allowedLengths.lowerBound, maxLength: allowedLengths.upperBound, pattern: "^[!-~]+$"),
        description: "A unique key for this request. For 24 hours, a retry with the same key has no further effect "
            + "and receives the first response.")

    /// Keys must be long enough not to be guessed, because they also decrypt the response.
    private static let allowedLengths = 16...255
    private static let keyDerivationInfo = Data("quorum idempotency answer".utf8)

    private let text: String

    /// - Throws: `Problem` (400) if the key is malformed.
    init(_ text: String) throws {
        guard Self.allowedLengths.contains(text.utf8.count), text.utf8.allSatisfy({ (0x21...0x7E).contains($0) })
        else {
            throw Problem(
                .badRequest,
                "An Idempotency-Key must have 16 to 255 visible ASCII characters, such as a UUID; use one per request.")
        }
        self.text = text
    }

    var hash: String { SHA256.hash(data: Data(text.utf8)).hexadecimal }

    private var symmetricKey: SymmetricKey {
        HKDF<SHA256>.deriveKey(
            inputKeyMaterial: SymmetricKey(data: Data(text.utf8)), info: Self.keyDerivationInfo, outputByteCount: 32)
    }

    /// Encrypts with AES-256-GCM and a random nonce, and returns Base64.
    func seal(_ response: StoredResponse) throws -> String {
        let box = try AES.GCM.seal(JSONEncoder().encode(response), using: symmetricKey)
        return box.combined?.base64EncodedString() ?? ""
    }

    func open(_ sealed: String) throws -> StoredResponse {
        let box = try AES.GCM.SealedBox(combined: Data(base64Encoded: sealed) ?? Data())
        return try JSONDecoder().decode(StoredResponse.self, from: AES.GCM.open(box, using: symmetricKey))
    }
}
