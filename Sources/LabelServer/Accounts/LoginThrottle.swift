import Crypto
import Foundation
import LabelServices
import LabelStore
import OutboundHTTP
import QuorumCore

/// Rate-limits password guessing. After several failures for a name from one address, further attempts must wait.
///
/// The counts are stored in the database, so all servers share them.
struct LoginThrottle: Sendable {
    /// An account name and a client address. As in a login, the name is case-insensitive.
    struct Key: Hashable, Sendable {
        /// Hashed, so that no IP address is stored.
        fileprivate let digest: String

        init(name: String, address: String) {
            // An IPv6 client controls a whole /64, so only the first 8 bytes count.
            let network = IPAddress(address).map { Data($0.bytes.prefix(8)) } ?? Data(address.utf8)
            digest = SHA256.hash(data: Data("\(name.lowercased())\0".utf8) + network).hexadecimal
        }
    }

    static let rules = LoginThrottlePolicy(maxFailures: 8, lockout: .seconds(30), window: .seconds(900))

    let store: LabelStore
    var rules = Self.rules
    /// The start of the error message.
    var errorMessage: Message = "Too many wrong passwords for this name"

    /// Counts an attempt up front, so that concurrent attempts cannot exceed the limit. `succeeded` resets the count.
    ///
    /// - Throws: `DomainError` if the client must wait.
    func begin(_ key: Key, at now: Timestamp) async throws {
        guard let waitMilliseconds = try await store.accounts.beginLogin(key.digest, under: rules, at: now) else {
            return
        }
        let seconds = (waitMilliseconds + 999) / 1000
        throw DomainError(.rateLimited, "\(errorMessage); try again in \(seconds) s.", retryAfter: .seconds(seconds))
    }

    func succeeded(_ key: Key) async throws {
        try await store.accounts.resetLoginFailures(key.digest)
    }
}
