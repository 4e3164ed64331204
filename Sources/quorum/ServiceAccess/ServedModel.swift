import DatasetReader
import ModelClient
import QuorumCore
import ServiceRecords
import VectorSources

/// A model behind OpenAI's embeddings API.
struct ServedModel: EmbeddingModel {
    let batchSize = EmbeddingClient.maxTexts
    let concurrency = 4
    private let client: EmbeddingClient

    init(_ client: EmbeddingClient) { self.client = client }

    var name: String { client.model }
    var identity: String { "server \(client.url) \(name)" }

    func vectors(of texts: [String]) async throws -> [[Float]] {
        do {
            return try await client.vectors(of: texts)
        } catch let error as ModelError {
            throw DatasetError(error.problem.code.rawValue, name, error.description)
        }
    }
}
