import Foundation
import QuorumCore
package import ServiceRecords
import Synchronization

/// Gets vectors from OpenAI's `/v1/embeddings`, which Ollama, vLLM and Text Embeddings Inference also offer.
package final class EmbeddingClient: Sendable {
    private struct Request: Encodable {
        let model: String
        let input: [String]
    }

    private struct Response: Decodable {
        struct Item: Decodable {
            let index: Int?
            let embedding: [Float]
        }

        let data: [Item]
    }

    /// The default limit of Text Embeddings Inference.
    package static let maxTexts = 32
    /// A token has at least one byte, so this keeps within OpenAI's 8,192 tokens per text and 300,000 per request.
    private static let maxTextBytes = 8000
    /// Every model takes this much, so a shorter text is refused for another reason.
    private static let minTextBytes = 100

    package let model: String
    private let server: ModelServer
    private let policy = RetryPolicy(patience: .seconds(300))
    private let onRetry: @Sendable (ModelProblem, Duration) -> Void
    private let hasAnswered = Atomic(false)

    /// - Parameter url: May be inside the network, so it must come from whoever runs this process.
    package init(
        url: String, model: String, key: String?, onRetry: @escaping @Sendable (ModelProblem, Duration) -> Void
    ) {
        server = ModelServer(url: url, key: key, timeout: .seconds(300), allowsPrivate: true)
        self.model = model
        self.onRetry = onRetry
    }

    package var url: String { server.url(of: "embeddings", defaultBase: "/v1") }

    /// The vectors in the order of the texts. Of a text that is too long for the model, the start is used.
    package func vectors(of texts: [String]) async throws -> [[Float]] {
        let texts = texts.map { $0.start(bytes: Self.maxTextBytes) }
        do {
            return try await retrying { try await request(texts) }
        } catch let error as ModelError where error.problem.cause == .input {
            // The API cannot be asked for its limits, so halve what it refuses.
            if case let half = texts.count / 2, half > 0 {
                return try await vectors(of: Array(texts[..<half])) + vectors(of: Array(texts[half...]))
            }
            guard let text = texts.first, text.utf8.count > Self.minTextBytes, error.problem.isAboutLength else {
                throw error
            }
            return try await vectors(of: [text.start(bytes: text.utf8.count / 2)])
        }
    }

    private func retrying(_ body: () async throws -> [[Float]]) async throws -> [[Float]] {
        var history = RetryPolicy.History()
        while true {
            do {
                return try await body()
            } catch let error as ModelError {
                let isWrongAddress = error.problem.code == .unreachable && !hasAnswered.load(ordering: .relaxed)
                guard !isWrongAddress, error.problem.code != .invalidResponse,
                    case .retry(let delay) = policy.decision(after: error, of: .init(), &history)
                else { throw error }
                onRetry(error.problem, delay)
                try await Task.sleep(for: delay)
            }
        }
    }

    private func request(_ texts: [String]) async throws -> [[Float]] {
        let body = try JSONEncoder().encode(Request(model: model, input: texts))
        let reply = try await server.post(Array(body), as: "application/json", to: url)
        hasAnswered.store(true, ordering: .relaxed)
        let items = try JSONDecoder.response(Response.self, from: reply.body).data.enumerated()
            .map { (index: $1.index ?? $0, vector: $1.embedding) }.sorted { $0.index < $1.index }
        guard items.map(\.index).elementsEqual(texts.indices) else {
            throw ModelError(.invalidResponse, detail: "it does not have one vector for each text")
        }
        return items.map(\.vector)
    }
}

extension ModelProblem {
    fileprivate var isAboutLength: Bool {
        status == 413 || detail?.lowercased().contains(/tokens|characters|length|too (long|large)/) == true
    }
}

extension String {
    /// The whole Unicode scalars among the first bytes.
    fileprivate func start(bytes: Int) -> String {
        guard utf8.count > bytes else { return self }
        let head = Array(utf8.prefix(bytes + 1))
        return String(decoding: head[..<(head.lastIndex { !UTF8.isContinuation($0) } ?? 0)], as: UTF8.self)
    }
}
