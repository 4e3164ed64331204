import Foundation
import QuorumCore
import ServiceRecords

extension JSONDecoder {
    /// Decodes a model's response, whose keys are in `snake_case`.
    static func response<Body: Decodable>(_ type: Body.Type, from data: Data) throws(ModelError) -> Body {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        do {
            return try decoder.decode(type, from: data.standardJSON)
        } catch DecodingError.keyNotFound(let key, _) {
            throw ModelError(.invalidResponse, detail: "\"\(key.stringValue)\" is missing")
        } catch DecodingError.typeMismatch(_, let context), DecodingError.valueNotFound(_, let context) {
            let path = context.codingPath.map { $0.intValue.map(String.init) ?? $0.stringValue }.joined(separator: ".")
            throw ModelError(.invalidResponse, detail: "\(path.isEmpty ? "it" : "\"\(path)\"") has the wrong type")
        } catch {
            guard data.first == UInt8(ascii: "{") else { throw ModelError(.invalidResponse, detail: "it is not JSON") }
            throw ModelError(.incompleteResponse, detail: "its JSON is cut off or damaged")
        }
    }
}

extension Data {
    /// This JSON with null for `NaN` and `Infinity`. Python writes them, for example as the mean of no scores.
    var standardJSON: Data {
        let constants = ["NaN", "Infinity", "-Infinity"].map { Array($0.utf8) }
        var rest = [UInt8](self)[...]
        var json: [UInt8] = []
        var (isInString, isEscaped) = (false, false)
        while let byte = rest.first {
            if !isInString, let constant = constants.first(where: { $0[0] == byte && rest.starts(with: $0) }) {
                json += "null".utf8
                rest.removeFirst(constant.count)
                continue
            }
            if byte == UInt8(ascii: "\""), !isEscaped { isInString.toggle() }
            isEscaped = byte == UInt8(ascii: "\\") && !isEscaped
            json.append(rest.removeFirst())
        }
        return Data(json)
    }
}
