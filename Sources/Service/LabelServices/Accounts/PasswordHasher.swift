import Crypto
import CryptoExtras
import Foundation
import NIOPosix
import QuorumCore
import Synchronization

/// The scrypt cost parameters.
package struct PasswordCost: Sendable, Hashable {
    /// Binary logarithm of scrypt's N.
    package var logRounds: Int
    package var blockSize: Int
    package var parallelism: Int

    package init(logRounds: Int, blockSize: Int, parallelism: Int) {
        self.logRounds = logRounds
        self.blockSize = blockSize
        self.parallelism = parallelism
    }

    /// 32 MiB and about a fifth of a second.
    private static let full = PasswordCost(logRounds: 15, blockSize: 8, parallelism: 3)

    #if TEST_BUILD
        /// The tests log in more than a thousand times, and set this variable. Only the test build reads it.
        package static let `default` =
            ProcessInfo.processInfo.environment["QUORUM_TEST_CHEAP_PASSWORDS"] == "1"
            ? PasswordCost(logRounds: 4, blockSize: 8, parallelism: 1) : full
    #else
        package static let `default` = full
    #endif
}

/// Hashes passwords with scrypt on two dedicated threads, so that a burst of logins cannot exhaust memory or starve the
/// event loops and the database.
package final class PasswordHasher: Sendable {
    private static let saltLength = 16
    private static let keyLength = 32
    private static let maxQueueLength = 100

    /// Not a dispatch queue, because the database shares Dispatch's threads and there is only one per core.
    private static let threads: NIOThreadPool = {
        let pool = NIOThreadPool(numberOfThreads: 2)
        pool.start()
        return pool
    }()

    package let cost: PasswordCost
    /// A hash that matches no password. It is checked when an account has none, so that timing reveals nothing.
    private let dummyHash: PasswordHash
    private let queued = Mutex(0)

    package init(cost: PasswordCost) {
        self.cost = cost
        dummyHash = PasswordHash(
            cost: cost, salt: Self.randomBytes(Self.saltLength), key: Self.randomBytes(Self.keyLength))
    }

    /// - Returns: `$scrypt$ln=15,r=8,p=3$SALT$KEY`, with a new salt.
    package func hash(_ password: String) async throws -> String {
        let salt = Self.randomBytes(Self.saltLength)
        let key = try await derive(password, salt: salt, cost: cost)
        return PasswordHash(cost: cost, salt: salt, key: key.withUnsafeBytes { Data($0) }).description
    }

    /// Takes the same time whether the password is right, wrong or not set.
    ///
    /// - Parameter text: A result of `hash`. nil or a malformed hash matches no password.
    package func verify(_ password: String, against text: String?) async throws -> Bool {
        let hash = text.flatMap(PasswordHash.init) ?? dummyHash
        let key = try await derive(password, salt: hash.salt, cost: hash.cost)
        // Keys compare in constant time.
        return key == SymmetricKey(data: hash.key)
    }

    private static func randomBytes(_ count: Int) -> Data {
        SymmetricKey(size: SymmetricKeySize(bitCount: count * 8)).withUnsafeBytes { Data($0) }
    }

    private func derive(_ password: String, salt: Data, cost: PasswordCost) async throws -> SymmetricKey {
        let hasRoom = queued.withLock { queued in
            guard queued < Self.maxQueueLength else { return false }
            queued += 1
            return true
        }
        guard hasRoom else {
            throw DomainError.unavailable("Too many logins are in progress; try again in a moment.")
        }
        defer { queued.withLock { $0 -= 1 } }
        return try await Self.threads.runIfActive {
            try KDF.Scrypt.deriveKey(
                from: Data(password.utf8), salt: salt, outputByteCount: Self.keyLength,
                rounds: 1 << cost.logRounds, blockSize: cost.blockSize, parallelism: cost.parallelism)
        }
    }
}

/// A password hash in PHC string format.
private struct PasswordHash: CustomStringConvertible {
    let cost: PasswordCost
    let salt: Data
    let key: Data

    init(cost: PasswordCost, salt: Data, key: Data) {
        self.cost = cost
        self.salt = salt
        self.key = key
    }

    init?(_ text: String) {
        let parts = text.split(separator: "$")
        guard parts.count == 4, parts[0] == "scrypt", let salt = Data(base64Encoded: String(parts[2])),
            let key = Data(base64Encoded: String(parts[3]))
        else { return nil }
        var parameters: [Substring: Int] = [:]
        for pair in parts[1].split(separator: ",") {
            let nameAndValue = pair.split(separator: "=")
            if nameAndValue.count == 2 { parameters[nameAndValue[0]] = Int(nameAndValue[1]) }
        }
        guard let logRounds = parameters["ln"], let blockSize = parameters["r"], let parallelism = parameters["p"]
        else {
            return nil
        }
        self.init(
            cost: PasswordCost(logRounds: logRounds, blockSize: blockSize, parallelism: parallelism), salt: salt,
            key: key)
    }

    var description: String {
        "$scrypt$ln=\(cost.logRounds),r=\(cost.blockSize),p=\(cost.parallelism)$"
            + "\(salt.base64EncodedString())$\(key.base64EncodedString())"
    }
}
