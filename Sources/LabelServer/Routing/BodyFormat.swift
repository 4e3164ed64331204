import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import NIOCore
import QuorumCore

/// A request or response body as the OpenAPI document describes it.
struct BodyDescription: Sendable {
    let mediaType: String
    /// Whether the body is streamed because it may not fit in memory.
    var isStreamed = false
    /// Evaluated on demand, so that deriving schemas does not slow down startup.
    let schema: @Sendable () throws -> JSONSchema
}

/// How a request body is documented and decoded into the handler's `Input`.
struct BodyFormat<Input>: Sendable {
    /// nil if the endpoint ignores the body.
    let description: BodyDescription?
    let decode: @Sendable (Request) async throws -> Input
}

extension BodyFormat where Input: Decodable & Sendable {
    /// A JSON object. Unknown fields are rejected.
    static func json(_ type: Input.Type) -> Self {
        Self(description: BodyDescription(mediaType: jsonMediaType) { try JSONSchema(of: type) }) { request in
            try APIDecoder.decodeStrictly(type, from: await request.collectBody(as: jsonMediaType))
        }
    }
}

extension BodyFormat<JSONTree> {
    /// A JSON object of a type that holds arbitrary values. The handler validates it.
    static func freeForm(_ type: (some Decodable & Sendable).Type) -> Self {
        Self(description: BodyDescription(mediaType: jsonMediaType) { try JSONSchema(of: type) }) { request in
            try JSONTree(parsing: await request.collectBody(as: jsonMediaType))
        }
    }

    /// A JSON Merge Patch (RFC 7396) for the fields of `type`. The handler validates it against the current state.
    static func mergePatch(of type: (some Decodable & Sendable).Type, except immutable: Set<String> = []) -> Self {
        let description = BodyDescription(mediaType: mergePatchMediaType) {
            let fields = try JSONSchema(of: type).fields ?? [:]
            return .object(fields.filter { !immutable.contains($0.key) }, required: [])
        }
        return Self(description: description) { request in
            try JSONTree(parsing: await request.collectBody(as: mergePatchMediaType))
        }
    }
}

extension BodyFormat<ByteStream> {
    /// Raw bytes, streamed to the handler. The request's `Content-Type` is not checked.
    static func bytes(_ mediaType: String = "application/octet-stream") -> Self {
        Self(description: BodyDescription(mediaType: mediaType, isStreamed: true) { .string(format: "binary") }) {
            request in
            ByteStream(declaredLength: request.headers[.contentLength].flatMap { Int64($0) }, buffers: request.body)
        }
    }
}

private let jsonMediaType = "application/json"
private let mergePatchMediaType = "application/merge-patch+json"

extension Request {
    fileprivate func collectBody(as mediaType: String) async throws -> Data {
        guard let contentType = headers[.contentType], contentType.lowercased().hasPrefix(mediaType) else {
            var problem = Problem(.unsupportedMediaType, "Send JSON, with the header Content-Type: \(mediaType).")
            if mediaType == mergePatchMediaType { problem.headers[.acceptPatch] = mediaType }
            throw problem
        }
        return Data(try await body.collect(upTo: APIDecoder.maxBodyBytes).readableBytesView)
    }
}

extension HTTPField.Name {
    fileprivate static let acceptPatch = Self("Accept-Patch")!
}
