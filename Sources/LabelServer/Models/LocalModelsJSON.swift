import DatasetReader
import LabelServices
import ModelClient
import QuorumCore

struct LocalModelsJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "LocalModels"

    struct Model: Codable, Sendable, NamedSchema {
        static let schemaName = "LocalModel"

        /// The name with which to connect it, without a `url`.
        let name: String
        /// The size of its weights.
        let megabytes: Int
        /// Whether English is the only language that it knows.
        let englishOnly: Bool
        /// Whether it is the one to start with.
        let recommended: Bool
    }

    /// The speech recognisers, smallest first, and then the tuned ones that the operator has configured.
    let models: [Model]
    /// The command that the server's operator must run first, or null if nothing is missing.
    @Nullable var installCommand: String?
}

extension LocalModelsJSON {
    static func ofThisMachine(folder: String?) async throws -> LocalModelsJSON {
        let models = LocalWhisper.offered(in: folder).map {
            Model(name: $0.name, megabytes: $0.megabytes, englishOnly: $0.isEnglishOnly, recommended: $0.isRecommended)
        }
        do {
            return LocalModelsJSON(models: models, installCommand: try await LocalWhisper.installCommand())
        } catch let error as DatasetError {
            throw DomainError(.conflict, error.explanation)
        }
    }
}
