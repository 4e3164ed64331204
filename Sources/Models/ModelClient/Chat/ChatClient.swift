import Foundation
import QuorumCore
import ServiceRecords
import Synchronization

/// Calls OpenAI's chat API with structured output, one item at a time.
final class ChatClient: Predictor {
    /// What the next request for an item is, after a response that was not enough.
    private enum FollowUp {
        /// Ask again, with more tokens or a looser format.
        case request(ChatRequest)
        /// Find out whether the model has read the whole prompt.
        case check(ChatResponse, to: ChatRequest)
    }

    private struct State {
        /// The options of the first request that the server accepted. If it rejects them later, the item is the cause.
        var acceptedOptions: ChatRequest.Options?
        var outputLimit: OutputLimit
        var truncation = TruncationCheck()
        /// By item ID.
        var followUps: [Int64: FollowUp] = [:]
    }

    /// For the chat template, which may add a system prompt of its own.
    private static let templateTokens = 512
    /// A generous rate. Some models pad audio to a multiple of 30 seconds.
    private static let maxAudioTokens = (count: 1500, seconds: 30.0)
    /// A generous guess, since each model has its own way to count them.
    private static let pictureTokens = 8192

    let isPaid: Bool
    private let settings: ModelSettings
    private let question: any ChatQuestion
    private let server: ModelServer
    private let audio: any ModelAudio
    private let state: Mutex<State>

    init(_ settings: ModelSettings, question: ModelQuestion, server: ModelServer, audio: any ModelAudio) {
        self.settings = settings
        self.question = question.forChat(with: settings)
        self.server = server
        self.audio = audio
        isPaid = settings.isPaid(hasKey: server.key != nil)
        state = Mutex(State(outputLimit: OutputLimit(for: self.question, fixed: settings.limits.maxTokens)))
    }

    func prepare() -> String? { nil }

    func batchLength(of items: ArraySlice<ModelItem>) -> Int { 1 }

    /// An upper bound: a token is at least one byte long, and the request limits the output.
    func estimatedUsage(of items: [ModelItem]) -> ModelUsage {
        items.reduce(.zero) { usage, item in
            let seconds = item.audio?.duration ?? 0
            let texts = [question.instructions(for: item), question.message(for: item), question.jsonSchema(for: item)]
            let audioTokens = Int((seconds / Self.maxAudioTokens.seconds).rounded(.up)) * Self.maxAudioTokens.count
            let mediaTokens = audioTokens + question.pictures(of: item).count * Self.pictureTokens
            let inputTokens = texts.map(\.utf8.count).reduce(Self.templateTokens + mediaTokens, +)
            return usage
                + ModelUsage(
                    requests: 1, audioSeconds: seconds, inputTokens: inputTokens,
                    outputTokens: nextRequest(for: item).outputLimit)
        }
    }

    func predict(_ items: [ModelItem]) async throws -> ModelResponse {
        let item = items[0]
        let estimate = estimatedUsage(of: items)
        var request = nextRequest(for: item)
        let followUp = state.withLock { $0.followUps.removeValue(forKey: item.id) }
        do {
            if let chunk = item.audio, request.wav == nil { request.wav = try await audio.wav(of: [chunk]) }
            if request.pictures.isEmpty { request.pictures = try await pictures(of: item) }
            guard case .check(let response, let original) = followUp else {
                return try await ask(request, estimate: estimate)
            }
            return try await check(response, to: original, with: request)
        } catch let error as ModelError where error.problem.cause == .busy {
            // The run will wait, and then continue from here.
            state.withLock { $0.followUps[item.id] = followUp }
            throw error
        }
    }

    private func pictures(of item: ModelItem) async throws -> [String] {
        var urls: [String] = []
        for file in question.pictures(of: item) {
            guard let key = file["key"]?.text, let type = file["type"]?.text, let bytes = try await audio.picture(key)
            else { throw ModelError(.unreadableAudio, detail: "the file of an image is missing") }
            urls.append("data:\(type);base64,\(Data(bytes).base64EncodedString())")
        }
        return urls
    }

    private func nextRequest(for item: ModelItem) -> ChatRequest {
        state.withLock { state in
            switch state.followUps[item.id] {
            case nil:
                return ChatRequest(
                    model: settings.name, question: question, item: item,
                    options: state.acceptedOptions ?? ChatRequest.Options(),
                    outputLimit: state.outputLimit.initial(for: item))
            case .request(let request): return request
            case .check(_, var request):
                (request.padding, request.outputLimit) = (TruncationCheck.padding, 1)
                return request
            }
        }
    }

    /// Asks for less while the server rejects the request, which it does not bill.
    private func ask(_ original: ChatRequest, estimate: ModelUsage) async throws -> ModelResponse {
        var request = original
        let response: ChatResponse
        while true {
            do {
                response = try await send(request)
                break
            } catch let error as ModelError {
                if let result = result(of: error, to: request, estimate: estimate) { return result }
                guard let fallback = request.fallback(after: error.problem) else { throw error }
                request = fallback
            }
        }
        accept(request)
        let usage = response.usage(ofAudio: estimate.audioSeconds)
        guard !state.withLock({ $0.truncation.isSuspect(response, to: request) }) else {
            return postpone(request.item, until: .check(response, to: request), usage: usage)
        }
        return try result(of: response, to: request, usage: usage)
    }

    private func check(
        _ response: ChatResponse, to request: ChatRequest, with paddedRequest: ChatRequest
    ) async throws -> ModelResponse {
        var padded: ChatResponse?
        do {
            padded = try await send(paddedRequest)
        } catch let error as ModelError where error.problem.code == .rejected {
            // A server that objects to the length of a prompt or an answer does not cut it off in silence.
        }
        let usage = padded?.usage(ofAudio: [request.item].audioSeconds)
        guard state.withLock({ $0.truncation.wasTruncated(response, to: request, padded: padded) }) else {
            return try result(of: response, to: request, usage: usage)
        }
        let problem = ModelProblem(.promptTruncated, detail: "it was cut to \(response.promptTokens ?? 0) tokens")
        return ModelResponse(outcomes: [.failed(problem)], usage: usage)
    }

    private func send(_ request: ChatRequest) async throws -> ChatResponse {
        let url = server.url(of: "chat/completions", defaultBase: "/v1")
        let reply = try await server.post(request.body, as: "application/json", to: url)
        return try JSONDecoder.response(ChatResponse.self, from: reply.body)
    }

    private func accept(_ request: ChatRequest) {
        state.withLock { $0.acceptedOptions = $0.acceptedOptions ?? request.options }
    }

    private func postpone(_ item: ModelItem, until followUp: FollowUp, usage: ModelUsage?) -> ModelResponse {
        state.withLock { $0.followUps[item.id] = followUp }
        return ModelResponse(outcomes: nil, usage: usage)
    }

    /// The result of an error that the provider may charge for, or nil if it has not worked on the request.
    private func result(of error: ModelError, to request: ChatRequest, estimate: ModelUsage) -> ModelResponse? {
        if error.problem.isContentFilter {
            var usage = estimate
            usage.outputTokens = 0
            let problem = ModelProblem(.refused, status: error.problem.status, detail: error.problem.detail)
            return ModelResponse(outcomes: [.failed(problem)], usage: usage)
        }
        guard let failure = error.failedGeneration else { return nil }
        accept(request)
        if failure == .cutOff { return raiseLimit(of: request, usage: nil) }
        return request.withLooserFormat.map { postpone(request.item, until: .request($0), usage: nil) }
    }

    private func result(
        of response: ChatResponse, to request: ChatRequest, usage: ModelUsage?
    ) throws(ModelError) -> ModelResponse {
        guard response.choice?.finishReason != "length" else { return raiseLimit(of: request, usage: usage) }
        let outcome = try outcome(of: response, for: request.item, usage: usage)
        let tokens = min(response.usage(ofAudio: 0)?.outputTokens ?? request.outputLimit / 2, request.outputLimit)
        state.withLock { $0.outputLimit.record(tokens, for: request.item) }
        return ModelResponse(outcomes: [outcome], usage: usage)
    }

    /// Follows up on an answer that was cut off, unless the limit cannot grow.
    private func raiseLimit(of request: ChatRequest, usage: ModelUsage?) -> ModelResponse {
        var next = request
        next.minOutputLimit = request.outputLimit + 1
        guard request.mayGrow,
            let limit = state.withLock({ $0.outputLimit.raising(request.outputLimit, for: request.item) })
        else {
            let problem = ModelProblem(
                .incompleteResponse,
                detail: "the model reached its limit of \(request.outputLimit) tokens"
                    + (request.mayGrow ? "; set a higher limit" : ", and the server allows no more"))
            return ModelResponse(outcomes: [.failed(problem)], usage: usage)
        }
        next.outputLimit = limit
        return postpone(request.item, until: .request(next), usage: usage)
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
        let output = Array(choice.content.utf8)
        guard let field = AnswerField(named: question.field, in: output) else {
            throw failure(.invalidResponse, "it has no JSON object with \"\(question.field)\"")
        }
        do {
            let outcome = try question.outcome(of: field, tokens: choice.tokens, for: item)
            guard question.asksForReason, case .answer(var answer) = outcome else { return outcome }
            answer.reason = ChatReason.reason(in: output, isReversed: question.reversesOptions(of: item))
            return .answer(answer)
        } catch {
            throw failure(.invalidResponse, error.message)
        }
    }
}
