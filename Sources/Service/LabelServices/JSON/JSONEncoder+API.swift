package import Foundation

extension JSONEncoder {
    /// The API's JSON, which is compact and has sorted `snake_case` keys. `ResponseEncoder` writes it for responses.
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
        let capitals = UInt8(ascii: "A")...UInt8(ascii: "Z")
        guard utf8.contains(where: capitals.contains) else { return self }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(2 * utf8.count)
        var followsCapital = false
        for byte in utf8 {
            let isCapital = capitals.contains(byte)
            if isCapital, !followsCapital { bytes.append(UInt8(ascii: "_")) }
            bytes.append(isCapital ? byte - UInt8(ascii: "A") + UInt8(ascii: "a") : byte)
            followsCapital = isCapital
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
