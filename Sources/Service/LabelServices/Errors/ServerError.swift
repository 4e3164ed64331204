import LabelStore
import MediaStorage
import QuorumCore

/// An error that stops the server or an operator's command. `description` says what to do.
package struct ServerError: Error, CustomStringConvertible {
    package enum Code: String, Sendable {
        case dataFolder = "data_folder"
        case dataFolderInUse = "data_folder_in_use"
        case addressInUse = "address_in_use"
        case address
        case database
        case backup
        /// The revocation log is missing.
        case revocations
        case media
        case token
        /// An operator's command broke a rule that the API enforces too.
        case refused
        case openID = "openid"
        case failed
    }

    package let code: Code
    package let description: String

    package init(_ code: Code, _ description: String) {
        self.code = code
        self.description = description
    }

    package init(_ error: any Error) {
        switch error {
        case let error as ServerError:
            self = error
        case let error as StoreError:
            self.init(.database, "The database cannot be used: \(error.message.text)")
        case let error as MediaError:
            self.init(.media, error.description)
        default:
            self.init(.failed, "The server stopped: \(error)")
        }
    }
}

/// Runs `body` and converts a `DomainError` to a `ServerError` with the code `refused`.
package func asOperator<Value>(_ body: () async throws -> Value) async throws -> Value {
    do {
        return try await body()
    } catch let error as DomainError {
        throw ServerError(.refused, (error.field.map { "\($0): " } ?? "") + error.message.text)
    }
}
