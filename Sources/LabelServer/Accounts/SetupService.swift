import Foundation
import LabelServices
package import LabelStore
import LabelWorker
import QuorumCore

/// Guards the creation of the first admin with a token that is shown only in the server's terminal and data folder.
///
/// The token is kept in a file, so all servers that share the data folder accept it.
package struct SetupService: Sendable {
    private let store: LabelStore
    private let data: DataDirectory

    init(store: LabelStore, data: DataDirectory) {
        self.store = store
        self.data = data
    }

    package init(store: LabelStore, dataFolder: String) {
        self.init(store: store, data: DataDirectory(path: dataFolder))
    }

    /// Returns the setup token, creating it if necessary, or nil if a user already exists.
    package func tokenIfNeeded() async throws -> String? {
        guard try await isNeeded() else {
            removeToken()
            return nil
        }
        if let token { return token.text }
        let secret = Secret()
        let path = data.setUpToken
        try? FileManager.default.removeItem(atPath: path)
        let written = FileManager.default.createFile(
            atPath: path, contents: Data("\(secret.text)\n".utf8), attributes: [.posixPermissions: 0o600])
        guard written else {
            throw ServerError(.dataFolder, "\(path) cannot be written; make the data folder writable.")
        }
        return secret.text
    }

    func isNeeded() async throws -> Bool { try await !store.accounts.hasUsers() }

    /// - Throws: `DomainError` if setup is complete or the token is wrong.
    func check(_ candidate: String) async throws {
        guard try await isNeeded() else {
            throw DomainError.conflict("Setup is already complete; log in.")
        }
        guard let expected = token, expected.matches(Secret(candidate)) else {
            throw DomainError.forbidden(
                "The setup token is wrong; use the link that the server printed when it started."
            )
        }
    }

    func finish() { removeToken() }

    /// The token in the data folder, if there is one.
    private var token: Secret? {
        guard let text = try? String(contentsOfFile: data.setUpToken, encoding: .utf8) else { return nil }
        let trimmed = text.trimmingCharacters(in: .whitespacesAndNewlines)
        return trimmed.isEmpty ? nil : Secret(trimmed)
    }

    private func removeToken() {
        try? FileManager.default.removeItem(atPath: data.setUpToken)
    }
}
