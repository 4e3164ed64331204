package import Foundation
package import QuorumCore

/// Decodes request bodies: JSON with `snake_case` keys. Errors are `DomainError`s that name the invalid field.
package enum APIDecoder {
    package static let maxBodyBytes = 1 << 20
    private static let bodyKey = CodingUserInfoKey(rawValue: "body")

    /// Decodes a value and rejects unknown fields, so that a misspelled field is not mistaken for an absent one.
    package static func decodeStrictly<Value: Decodable>(_ type: Value.Type, from body: Data) throws -> Value {
        try checkDepth(of: body)
        let fields = try JSONSchema(of: type).fields ?? [:]
        // If the body is malformed, `decode` reports it.
        if let path = try? JSONDecoder().decode(UnknownField.self, from: body, configuration: fields).path {
            throw DomainError.unknownField(path)
        }
        return try decode(type, from: body)
    }

    package static func decode<Value: Decodable>(_ type: Value.Type, from body: Data) throws -> Value {
        try checkDepth(of: body)
        do {
            return try decoder(for: body).decode(type, from: body)
        } catch let error as DecodingError {
            throw DomainError(error)
        }
    }

    /// A decoder in which `value(at:)` works.
    package static func decoder(for body: Data) -> JSONDecoder {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        if let bodyKey { decoder.userInfo[bodyKey] = body }
        return decoder
    }

    /// The member of the body that a decoder stands at, whatever its shape. Each call parses the whole body.
    package static func value(at decoder: any Decoder) -> JSONTree? {
        guard let bodyKey, let body = decoder.userInfo[bodyKey] as? Data else { return nil }
        return decoder.codingPath.reduce(try? JSONTree(parsing: body)) { $0?.members?[$1.snakeCaseName] }
    }

    package static func checkDepth(of body: Data) throws {
        guard body.withUnsafeBytes(JSONNesting.isTooDeep) else { return }
        throw DomainError(
            .malformed, "The JSON is nested more than \(JSONNesting.maxDepth) levels deep; send a flatter value.")
    }
}

extension DomainError {
    package static let bodyIsNotAnObject = DomainError(.malformed, "The body must be a JSON object, {…}.")
    static let bodyIsNotJSON = DomainError(.malformed, "The body is not valid JSON; send one JSON object.")

    package static func unknownField(_ path: String) -> DomainError {
        .invalid(
            path, "There is no field \"\(path.prefix(100))\" in this request; see docs/api.md for the valid fields.")
    }

    fileprivate init(_ error: DecodingError) {
        switch error {
        case .keyNotFound(let key, let context):
            let field = Self.field(context.codingPath + [key])
            self = .invalid(field, "The field \"\(field)\" is missing; send it.")
        case .valueNotFound(_, let context) where context.codingPath.isEmpty,
            .typeMismatch(_, let context) where context.codingPath.isEmpty:
            self = .bodyIsNotAnObject
        case .valueNotFound(_, let context):
            let field = Self.field(context.codingPath)
            self = .invalid(field, "The field \"\(field)\" is null; give a value.")
        case .typeMismatch(let type, let context):
            let field = Self.field(context.codingPath)
            self = .invalid(field, "The field \"\(field)\" must be \(Self.description(of: type)).")
        case .dataCorrupted(let context) where !context.codingPath.isEmpty:
            let field = Self.field(context.codingPath)
            self = .invalid(
                field, "The field \"\(field)\" has an invalid value; see docs/api.md for the allowed values.")
        default:
            self = .bodyIsNotJSON
        }
    }

    /// The dotted path of a field, such as `gold.min_accuracy`.
    private static func field(_ path: [any CodingKey]) -> String {
        path.map { $0.intValue.map(String.init) ?? $0.snakeCaseName }.joined(separator: ".")
    }

    private static func description(of type: any Any.Type) -> Message {
        switch type {
        case is String.Type: "text"
        case is Int.Type, is Int64.Type, is UInt64.Type: "a whole number"
        case is Double.Type: "a number"
        case is Bool.Type: "true or false"
        case is any Collection.Type where !(type is [String: Any].Type): "a list"
        default: "an object"
        }
    }
}
