import Foundation
import NIOHTTP1
import OutboundHTTP
import QuorumCore
import ServiceRecords

/// A response with a status other than 2xx.
struct ErrorResponse {
    /// A longer body is ignored.
    static let maxBytes = 64 << 10
    /// OpenAI's codes for an account without credit or over its budget.
    private static let exhaustedAccountCodes = [
        "insufficient_quota", "credit_balance_exhausted", "spend_limit_exceeded", "usage_limit_exceeded",
    ]

    private let status: Int
    private let headers: HTTPHeaders
    private let body: JSONTree?

    init(status: Int, headers: HTTPHeaders, body: String) {
        self.status = status
        self.headers = headers
        self.body = JSONTree(body)
    }

    /// - Parameter key: Removed from the message, because some servers quote a key that they reject.
    func error(hiding key: String?) -> ModelError {
        let detail = message.map { text in key.map { text.replacing($0, with: "…") } ?? text }
        var error = ModelError(code, status: status, detail: detail)
        error.retryAfter = retryAfter
        error.software = headers.first(name: "Server")
        error.failedGeneration = failedGeneration
        return error
    }

    private var code: ModelProblem.Code {
        switch status {
        case 300..<400, 404, 405: .notFound
        case 401, 403: .unauthorized
        case 402: .outOfCredit
        // OpenAI also uses 429 for an exhausted account, and for a request that alone exceeds the tokens per minute.
        // Waiting cures neither.
        case 400 where isAccountExhausted, 429 where isAccountExhausted: .outOfCredit
        case 429: message?.contains("Request too large") == true ? .rejected : .rateLimited
        case 408, 409, 502, 503, 529: .unavailable
        // A gateway gave up, but the model behind it may have finished.
        case 504, 524: .timeout
        // llama.cpp refuses a text that is longer than its batch in this way.
        case 500 where message?.contains("too large to process") == true: .rejected
        case 500...: .serverError
        default: .rejected
        }
    }

    private var isAccountExhausted: Bool {
        ["code", "type"].compactMap { body?["error"]?[$0]?.text }
            .contains { name in Self.exhaustedAccountCodes.contains(where: name.hasSuffix) }
    }

    /// Groq validates the output after the model has written it. It is empty if thinking took all of the tokens.
    private var failedGeneration: FailedGeneration? {
        guard status == 400 else { return nil }
        if message?.contains("model output limit was reached") == true { return .cutOff }
        guard body?["error"]?["code"]?.text == "json_validate_failed" else { return nil }
        let output = body?["error"]?["failed_generation"]?.text
        let isCutOff = output == "" || [output, message].contains { $0?.contains("max completion tokens") == true }
        return isCutOff ? .cutOff : .malformed
    }

    /// The text in the error formats of OpenAI, FastAPI and Label Studio. Other bodies are never shown.
    private var message: String? {
        if (300..<400).contains(status) { return "redirects are not followed" }
        let candidates = [
            body?["error"]?["message"], body?["error"], body?["message"], body?["detail"],
            body?["detail"]?.elements?.first?["msg"],
        ]
        return candidates.lazy.compactMap { $0?.text }.first
    }

    private var retryAfter: Duration? {
        if let milliseconds = headers.first(name: "retry-after-ms").flatMap({ UInt32($0) }) {
            return .milliseconds(milliseconds)
        }
        return headers.first(name: "Retry-After").flatMap { HTTPRetry.requestedDelay($0) }
    }
}
