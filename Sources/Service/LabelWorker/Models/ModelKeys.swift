import Crypto
import Foundation
import LabelServices
package import LabelStore
import ModelClient
import QuorumCore
package import ServiceRecords

/// Encrypts the keys of models with AES-GCM, and reads them back or from the environment.
///
/// The secret comes from the settings, or else from a file in the data folder. It is never in the database or a backup.
package struct ModelKeys: Sendable {
    /// Other variables cannot be named, because their values would be sent to the model's server.
    package static let variablePrefix = "QUORUM_MODEL_KEY"

    private let configuredSecret: String?
    private let secretFile: String

    package init(_ settings: WorkerSettings) {
        configuredSecret = settings.secretKey
        secretFile = DataDirectory(path: settings.data).secretKey
    }

    /// - Parameter origin: Of the model's URL. The result cannot be opened for another origin or project.
    package func seal(_ key: String, for project: ProjectID, origin: String) async throws -> ConnectedModel.Key {
        let secret = try await blocking { try readSecret() ?? createSecret() }
        let box = try AES.GCM.seal(
            Data(key.utf8), using: Self.encryptionKey(secret), authenticating: Data("\(project) \(origin)".utf8))
        return .sealed((Data(box.nonce) + box.ciphertext + box.tag).base64URL)
    }

    /// - Throws: `ModelError` if the variable is not set, or if the key was sealed with another secret.
    package func open(_ key: ConnectedModel.Key, for project: ProjectID, origin: String) async throws -> String {
        switch key {
        case .variable(let name):
            let value = FieldRules.trimmed(ProcessInfo.processInfo.environment[name] ?? "")
            guard !value.isEmpty else { throw ModelError(.keyMissing, detail: "\(name) is not set for the worker") }
            return value
        case .sealed(let text):
            guard let secret = try await blocking({ readSecret() }), let bytes = Data(base64URL: text),
                let plain = try? AES.GCM.open(
                    AES.GCM.SealedBox(combined: bytes), using: Self.encryptionKey(secret),
                    authenticating: Data("\(project) \(origin)".utf8))
            else { throw ModelError(.keyMissing, detail: "it was encrypted with another QUORUM_SECRET_KEY") }
            return String(decoding: plain, as: UTF8.self)
        }
    }

    private static func encryptionKey(_ secret: String) -> SymmetricKey {
        HKDF<SHA256>.deriveKey(
            inputKeyMaterial: SymmetricKey(data: Data(secret.utf8)), info: Data("model keys".utf8), outputByteCount: 32)
    }

    private func readSecret() -> String? {
        configuredSecret ?? (try? String(contentsOfFile: secretFile, encoding: .utf8)).map(FieldRules.trimmed)
    }

    /// Links a complete file into place, so that servers that share the folder agree on one secret.
    private func createSecret() throws -> String {
        let draft = "\(secretFile).\(Secret().text.prefix(12))"
        defer { unlink(draft) }
        if FileManager.default.createFile(atPath: draft, contents: nil, attributes: [.posixPermissions: 0o600]) {
            let file = try FileHandle(forWritingTo: URL(filePath: draft))
            try file.write(contentsOf: Data("\(Secret().text)\n".utf8))
            try file.synchronize()
            link(draft, secretFile)
        }
        guard let secret = readSecret() else { throw DomainError.diskUnwritable }
        return secret
    }
}
