package import Foundation

extension JSONEncoder {
    /// The encoder for responses: compact JSON with sorted `snake_case` keys.
    package static var api: JSONEncoder {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = .convertToSnakeCase
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return encoder
    }
}

extension CodingKey {
    /// The key as it appears in the API's JSON: `guidelinesHTML` becomes `guidelines_html`.
    var snakeCaseName: String { stringValue.snakeCased }
}

extension String {
    package var snakeCased: String {
        zip(" " + self, self).map { previous, character in
            let startsWord = character.isUppercase && !previous.isUppercase
            return (startsWord ? "_" : "") + character.lowercased()
        }.joined()
    }
}
