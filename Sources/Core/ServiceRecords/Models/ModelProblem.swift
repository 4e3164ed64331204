/// Why a model gave no prediction.
package struct ModelProblem: Sendable, Hashable {
    package enum Code: String, Sendable, Codable, CaseIterable {
        case unreachable
        case rateLimited = "rate_limited"
        case unavailable
        case serverError = "server_error"
        case timeout
        case interrupted
        case invalidResponse = "invalid_response"
        case incompleteResponse = "incomplete_response"
        case promptTruncated = "prompt_truncated"
        case refused
        case rejected
        case unauthorized
        case notFound = "not_found"
        case outOfCredit = "out_of_credit"
        case spendingLimit = "spending_limit"
        case addressNotAllowed = "address_not_allowed"
        case keyMissing = "key_missing"
        case unreadableAudio = "unreadable_audio"
        case internalError = "internal_error"
    }

    package let code: Code
    /// The HTTP status, if there was an error response.
    package let status: Int?
    /// What the server said, or what was wrong with its response. It may quote the task.
    package let detail: String?

    package init(_ code: Code, status: Int? = nil, detail: String? = nil) {
        self.code = code
        self.status = status
        self.detail = detail
    }

    /// What happened and what to do, followed by the status and the detail.
    package var message: String {
        let evidence = [status.map { "HTTP \($0)" }, detail].compactMap { $0 }.joined(separator: ": ")
        return evidence.isEmpty ? code.explanation : "\(code.explanation) (\(evidence))"
    }
}

extension ModelProblem.Code {
    fileprivate var explanation: String {
        switch self {
        case .unreachable: "The model's server cannot be reached; check its address and that it is running."
        case .rateLimited: "The model's server asks for fewer requests; lower the requests per minute."
        case .unavailable: "The model's server is overloaded or still starting."
        case .serverError: "The model's server reported an error; see its log."
        case .timeout: "The model did not respond in time; raise the timeout or send less at once."
        case .interrupted: "The connection ended before the model's response arrived."
        case .invalidResponse: "The model's response is not a valid answer; check the protocol and the model."
        case .incompleteResponse: "The model's response is incomplete."
        case .promptTruncated:
            "The model read only part of the prompt; raise its context length (OLLAMA_CONTEXT_LENGTH for Ollama), or "
                + "shorten the guidelines."
        case .refused: "The model declined to answer."
        case .rejected: "The model's server rejected the request."
        case .unauthorized: "The model's server did not accept the key; check it."
        case .notFound: "The model's server does not know this address or model; check both."
        case .outOfCredit: "The account with the model's provider has no credit left."
        case .spendingLimit: "The next request would exceed the spending limit; raise it to continue."
        case .addressNotAllowed: "The model's address is not allowed; the server's operator can allow it."
        case .keyMissing: "The model's key cannot be read; enter it again, or ask the server's operator."
        case .unreadableAudio: "The audio cannot be read."
        case .internalError: "The run failed on Quorum's server; see its log."
        }
    }
}
