import LabelServices
import LabelStore
import LabelWorker
import ModelClient
import ModelRuntime
import QuorumCore
import ServiceRecords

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
        /// The training that made it, or null.
        @Nullable var training: JobID?
    }

    /// The speech recognisers, smallest first, then the operator's tuned ones, and then the project's own.
    let models: [Model]
    /// The command that the server's operator must run first, or null if nothing is missing.
    @Nullable var installCommand: String?
}

extension LocalModelsJSON {
    init(_ local: SpeechModels, in project: ProjectID) async throws {
        let shared = local.shared.map {
            Model(
                name: $0.name, megabytes: $0.megabytes, englishOnly: $0.isEnglishOnly, recommended: $0.isRecommended,
                training: nil)
        }
        let trained = try await local.trained(in: project).map { training in
            Model(
                name: training.model ?? "", megabytes: training.megabytes ?? 0,
                englishOnly: shared.contains { $0.name == training.settings.baseModel && $0.englishOnly },
                recommended: false, training: training.job.id)
        }
        self.init(models: shared + trained, installCommand: try await PythonExtra.models.missingCommand())
    }
}
