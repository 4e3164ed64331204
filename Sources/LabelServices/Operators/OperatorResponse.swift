import Foundation

/// The result of an operator command, in the same JSON as the API's response.
package struct OperatorResponse: Sendable {
    /// Compact JSON on a single line.
    package let json: String

    init(_ value: some Encodable) throws {
        json = String(decoding: try JSONEncoder.api.encode(value), as: UTF8.self)
    }
}

/// Runs `body` and converts a `DomainError` to a `ServerError` with the code `refused`.
func asOperator<Value>(_ body: () async throws -> Value) async throws -> Value {
    do {
        return try await body()
    } catch let error as DomainError {
        throw ServerError(.refused, (error.field.map { "\($0): " } ?? "") + error.message)
    }
}
