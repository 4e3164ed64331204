import Crypto
import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore

/// Verifies the bytes of one request against its `Upload-Checksum`.
struct TusChecksum {
    enum Algorithm: String, CaseIterable { case sha1, sha256 }

    private let expected: Data
    private var hasher: any HashFunction

    /// Parses an algorithm name and a Base64 digest. Returns nil if there is no header.
    ///
    /// - Throws: `Problem` (400) if the header is malformed.
    init?(_ header: String?) throws {
        guard let header else { return nil }
        let parts = header.split(separator: " ")
        guard parts.count == 2, let algorithm = Algorithm(rawValue: String(parts[0])),
            let expected = Data(base64Encoded: String(parts[1]))
        else {
            let supported = Algorithm.allCases.map(\.rawValue).joined(separator: " or ")
            throw Problem(.badRequest, "Upload-Checksum must be \(supported), a space, and the digest in base64.")
        }
        self.expected = expected
        hasher = algorithm == .sha1 ? Insecure.SHA1() : SHA256()
    }

    mutating func update(_ bytes: some DataProtocol) { hasher.update(data: bytes) }

    /// - Throws: `DomainError` if the checksum does not match.
    func check() throws {
        guard Data(hasher.finalize()) == expected else {
            throw DomainError(
                .checksumMismatch, "The checksum does not match, so the bytes were discarded; send them again.")
        }
    }
}
