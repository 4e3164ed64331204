import QuorumCore
import ServiceRecords

/// A response of the chat API.
///
/// Each part is decoded on its own, so that damaged logprobs or usage do not cost an answer that has been paid for.
struct ChatResponse: Decodable {
    struct Choice: Decodable {
        private enum CodingKeys: CodingKey {
            case message, finishReason, logprobs, content, refusal
        }

        private struct Part: Decodable {
            let text: String?
        }

        let content: String
        let refusal: String?
        let finishReason: String?
        /// Empty if the server gave no logprobs.
        let tokens: [ChatToken]

        init(from decoder: any Decoder) throws {
            let choice = try decoder.container(keyedBy: CodingKeys.self)
            let message = try? choice.nestedContainer(keyedBy: CodingKeys.self, forKey: .message)
            let logprobs = try? choice.nestedContainer(keyedBy: CodingKeys.self, forKey: .logprobs)
            // Mistral's reasoning models answer with a list of parts.
            let parts = try? message?.decode([Part].self, forKey: .content)
            content = (try? message?.decode(String.self, forKey: .content)) ?? (parts ?? []).compactMap(\.text).joined()
            refusal = (try? message?.decode(String.self, forKey: .refusal)).flatMap { $0.isEmpty ? nil : $0 }
            finishReason = try? choice.decode(String.self, forKey: .finishReason)
            tokens = (try? logprobs?.decode([ChatToken].self, forKey: .content)) ?? []
        }
    }

    /// The counts are 32 bits wide, so that their sums cannot overflow.
    private struct Usage: Decodable {
        let promptTokens: Int32
        let completionTokens: Int32
        let totalTokens: Int32?
    }

    private enum CodingKeys: CodingKey {
        case choices, usage, systemFingerprint
    }

    let choice: Choice?
    let isFromOllama: Bool
    private let usage: Usage?

    var promptTokens: Int? { usage.map { Int($0.promptTokens) } }

    init(from decoder: any Decoder) throws {
        let response = try decoder.container(keyedBy: CodingKeys.self)
        choice = try? response.decode([Choice].self, forKey: .choices).first
        usage = try? response.decode(Usage.self, forKey: .usage)
        isFromOllama = (try? response.decode(String.self, forKey: .systemFingerprint)) == "fp_ollama"
    }

    /// Returns nil if the server reported no usage, or numbers that cannot be true.
    func usage(ofAudio seconds: Double) -> ModelUsage? {
        guard let usage, usage.promptTokens >= 0, usage.completionTokens >= 0 else { return nil }
        let input = Int(usage.promptTokens)
        // Some providers count the tokens for thinking only in the total.
        let output = max(Int(usage.completionTokens), Int(usage.totalTokens ?? 0) - input)
        return ModelUsage(requests: 1, audioSeconds: seconds, inputTokens: input, outputTokens: output)
    }
}
