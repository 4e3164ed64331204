import Foundation
import QuorumCore
import Synchronization

/// Calls OpenAI's chat API with structured output, one item at a time.
final class ChatClient: Predictor {
    /// Reasoning models spend output tokens on thinking before they answer.
    private static let thinkingTokens = 4096
    private static let maxOutputTokens = 16_384
    /// For the chat template, which may add a system prompt of its own.
    private static let templateTokens = 512
    /// A generous rate. Some models pad audio to a multiple of 30 seconds.
    private static let maxAudioTokens = (count: 1500, seconds: 30.0)

    let isPaid: Bool
    private let settings: ModelSettings
    private let question: ChatQuestion
    private let server: ModelServer
    private let audio: any ModelAudio
    /// The options of the last request that the server accepted.
    private let acceptedOptions = Mutex(ChatRequest.Options())

    init(_ settings: ModelSettings, question: ModelQuestion, server: ModelServer, audio: any ModelAudio) {
        self.settings = settings
        self.question = ChatQuestion(question, prompt: settings.prompt)
        self.server = server
        self.audio = audio
        isPaid = settings.isPaid(hasKey: server.key != nil)
    }

    func prepare() -> String? { nil }

    func batchLength(of items: ArraySlice<ModelItem>) -> Int { 1 }

    /// An upper bound: a token is at least one byte long, and the request limits the output.
    func estimatedUsage(of items: [ModelItem]) -> ModelUsage {
        items.reduce(.zero) { usage, item in
            let seconds = item.audio?.duration ?? 0
            let texts = [question.instructions, question.message(for: item), question.jsonSchema(for: item)]
            let audioTokens = Int((seconds / Self.maxAudioTokens.seconds).rounded(.up)) * Self.maxAudioTokens.count
            let inputTokens = texts.map(\.utf8.count).reduce(Self.templateTokens + audioTokens, +)
            return usage
                + ModelUsage(
                    requests: 1, audioSeconds: seconds, inputTokens: inputTokens, outputTokens: outputLimit(for: item))
        }
    }

    func predict(_ items: [ModelItem]) async throws -> ModelResponse {
        let item = items[0]
        var request = ChatRequest(
            model: settings.name, question: question, item: item, options: acceptedOptions.withLock { $0 },
            outputLimit: outputLimit(for: item))
        if let chunk = item.audio { request.wav = try await audio.wav(of: [chunk]) }
        let response: ChatResponse
        do {
            response = try await send(request)
        } catch let error as ModelError where error.problem.isContentFilter {
            // The provider may charge for the input that it has screened.
            var usage = estimatedUsage(of: items)
            usage.outputTokens = 0
            let problem = ModelProblem(.refused, status: error.problem.status, detail: error.problem.detail)
            return ModelResponse(outcomes: [.failed(problem)], usage: usage)
        }
        let usage = response.usage(ofAudio: items.audioSeconds)
        return ModelResponse(outcomes: [try outcome(of: response, for: item, usage: usage)], usage: usage)
    }

    private func outputLimit(for item: ModelItem) -> Int {
        min(question.maxAnswerTokens(for: item) + Self.thinkingTokens, Self.maxOutputTokens)
    }

    /// Asks for less while the server rejects the request, which it does not bill.
    private func send(_ request: ChatRequest) async throws -> ChatResponse {
        let url = server.url(of: "chat/completions", defaultBase: "/v1")
        var request = request
        while true {
            do {
                let data = try await server.post(request.body, as: "application/json", to: url)
                acceptedOptions.withLock { [options = request.options] in $0 = options }
                return try JSONDecoder.response(ChatResponse.self, from: data)
            } catch let error as ModelError {
                guard let fallback = request.fallback(after: error.problem) else { throw error }
                request = fallback
            }
        }
    }

    private func outcome(
        of response: ChatResponse, for item: ModelItem, usage: ModelUsage?
    ) throws(ModelError) -> ModelOutcome {
        func failure(_ code: ModelProblem.Code, _ detail: String?) -> ModelError {
            let detail = detail.map { text in server.key.map { text.replacing($0, with: "…") } ?? text }
            return ModelError(code, detail: detail, usage: usage)
        }
        guard let choice = response.choice else { throw failure(.invalidResponse, "it has no message") }
        if choice.refusal != nil || choice.finishReason == "content_filter" {
            return .failed(failure(.refused, choice.refusal).problem)
        }
        guard choice.finishReason != "length" else {
            throw failure(.incompleteResponse, "the model reached its limit of tokens")
        }
        guard let field = AnswerField(named: question.field, in: Array(choice.content.utf8)) else {
            throw failure(.invalidResponse, "it has no JSON object with \"\(question.field)\"")
        }
        do {
            let answer = try question.answer(from: field.value, for: item)
            let score = choice.tokens.probability(of: field, endMatters: question.isPrefixOfAnotherChoice(field.value))
            return .answer(ModelAnswer(label: answer.label, score: answer.isComplete ? score : nil))
        } catch {
            throw failure(.invalidResponse, error.message)
        }
    }
}
