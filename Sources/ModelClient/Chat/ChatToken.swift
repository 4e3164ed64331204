import Foundation
import QuorumCore

/// A token of a chat model's output, with its log probability.
struct ChatToken: Decodable {
    private let token: String
    /// Exact even if the token is only a part of a character. Not all servers give it.
    private let bytes: [UInt8]?
    fileprivate let logprob: Double

    fileprivate var utf8: [UInt8] { bytes ?? Array(token.utf8) }
}

extension [ChatToken] {
    /// The probability that the model gave to the value of its answer, or nil if the tokens do not spell that value.
    ///
    /// - Parameter endMatters: Whether the token after a string or number counts too. Otherwise it only reflects how
    ///   the model likes to format JSON.
    func probability(of answer: AnswerField, endMatters: Bool) -> Double? {
        // The tokens can include thinking and code fences that the server has removed from the message.
        guard let field = AnswerField(named: answer.name, in: flatMap(\.utf8)) else { return nil }
        // Some servers replace each part of a split character with U+FFFD, so only ASCII can be compared.
        let ascii = [field, answer].map { $0.value.json.utf8.filter { $0 < 0x80 } }
        guard ascii[0] == ascii[1] else { return nil }
        let quote = field.value.text == nil ? 0 : 1
        let (start, end) = (field.range.lowerBound + quote, field.range.upperBound - quote + (endMatters ? 1 : 0))
        var (offset, sum) = (0, 0.0)
        for token in self {
            let bytes = token.utf8
            defer { offset += bytes.count }
            // An empty token is the first part of the character that follows it.
            guard offset < end, offset + Swift.max(bytes.count, 1) > start else { continue }
            let isIndentation = field.value.elements != nil && !bytes.isEmpty && bytes.allSatisfy { $0 <= 0x20 }
            if !isIndentation { sum += Swift.min(token.logprob, 0) }
        }
        return exp(sum)
    }
}
