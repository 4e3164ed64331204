import Foundation
import LabelServices
import QuorumCore

/// An answer in a request, converted to text. Clients may send numbers, label sets, spans and forms as JSON values.
struct AnswerText: Sendable {
    let text: String
}

extension AnswerText: Decodable, CustomSchema {
    static let placeholder = AnswerText(text: "")

    static var schema: JSONSchema {
        get throws { .anyOf([.nonEmptyString, .integer(), try [String].schema, try [Span].schema, .dictionary(.any)]) }
    }

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let text = try? container.decode(String.self) {
            self.text = text
        } else if let number = try? container.decode(Int.self) {
            text = String(number)
        } else if let labels = try? container.decode([String].self) {
            text = CanonicalAnswer.text(labels: labels)
        } else if let spans = try? container.decode([Span].self) {
            text = CanonicalAnswer.text(
                spans: spans.map { LabeledSpan(start: $0.start, end: $0.end, label: $0.label) })
        } else if let value = APIDecoder.value(at: decoder), value.members != nil {
            text = value.json
        } else {
            throw DecodingError.typeMismatch(String.self, .init(codingPath: decoder.codingPath, debugDescription: ""))
        }
    }

    private struct Span: Decodable {
        let start: Int
        let end: Int
        let label: String
    }
}
