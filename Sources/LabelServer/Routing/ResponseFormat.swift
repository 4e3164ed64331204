import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import NIOCore

/// A successful response as the OpenAPI document describes it.
struct ResponseDescription: Sendable {
    var status: HTTPResponse.Status = .ok
    var body: BodyDescription?
    var hasETag = false
    /// Whether the endpoint may respond with 204 instead.
    var mayBeEmpty = false
}

/// How a response is documented and encoded from the handler's `Output`.
///
/// JSON types must be `Codable`, not just `Encodable`, because `SchemaDecoder` derives their schemas by decoding them.
struct ResponseFormat<Output>: Sendable {
    let description: ResponseDescription
    let encode: @Sendable (Output) throws -> Response
}

extension ResponseFormat where Output: Codable & Sendable {
    static func json(_ type: Output.Type, status: HTTPResponse.Status = .ok) -> Self {
        Self(description: ResponseDescription(status: status, body: .json(type))) { try .json($0, status: status) }
    }

    /// An object with the handler's result as its only field, such as `{"tokens": […]}`.
    static func json(_ type: Output.Type, under key: String) -> Self {
        let body = BodyDescription(mediaType: Response.jsonContentType) {
            .object([key: try JSONSchema(of: type)], required: [key])
        }
        return Self(description: ResponseDescription(body: body)) { try .json([key: $0]) }
    }
}

extension ResponseFormat {
    /// JSON, or 204 if the handler returns nil.
    static func jsonOrNoContent<Body: Codable & Sendable>(_ type: Body.Type) -> Self where Output == Body? {
        Self(description: ResponseDescription(body: .json(type), mayBeEmpty: true)) { body in
            try body.map { try .json($0) } ?? Response(status: .noContent)
        }
    }

    /// JSON with the ETag that a later update must send in `If-Match`.
    static func jsonWithETag<Body: Codable & Sendable>(_ type: Body.Type) -> Self where Output == (Body, EntityTag) {
        Self(description: ResponseDescription(body: .json(type), hasETag: true)) { body, tag in
            try .json(body, headers: [.eTag: tag.text])
        }
    }

    static func jsonWithHeaders<Body: Codable & Sendable>(_ type: Body.Type, status: HTTPResponse.Status = .ok) -> Self
    where Output == (Body, HTTPFields) {
        Self(description: ResponseDescription(status: status, body: .json(type))) { body, headers in
            try .json(body, status: status, headers: headers)
        }
    }
}

extension ResponseFormat<Void> {
    static let noContent = Self(description: ResponseDescription(status: .noContent)) { _ in
        Response(status: .noContent)
    }
}

extension ResponseFormat<HTTPFields> {
    static func headersOnly(status: HTTPResponse.Status) -> Self {
        Self(description: ResponseDescription(status: status)) { Response(status: status, headers: $0) }
    }
}

extension ResponseFormat<ResponseBody> {
    /// A body that the handler writes itself, sent with fixed headers.
    static func raw(_ mediaType: String, headers: HTTPFields) -> Self {
        Self(description: ResponseDescription(body: .opaque(mediaType))) { body in
            Response(status: .ok, headers: [.contentType: mediaType] + headers, body: body)
        }
    }
}

extension ResponseFormat<Response> {
    /// A stored file. The handler builds the whole response, which may also be a byte range, a redirect or a 304.
    static func file(_ mediaType: String) -> Self {
        Self(description: ResponseDescription(body: .opaque(mediaType))) { $0 }
    }
}

extension BodyDescription {
    fileprivate static func json(_ type: (some Decodable & Sendable).Type) -> Self {
        Self(mediaType: Response.jsonContentType) { try JSONSchema(of: type) }
    }

    fileprivate static func opaque(_ mediaType: String) -> Self {
        Self(mediaType: mediaType) { mediaType.split(separator: ";").first == "application/json" ? .any : .string() }
    }
}

extension Response {
    static let jsonContentType = "application/json; charset=utf-8"

    fileprivate static func json(
        _ value: some Encodable, status: HTTPResponse.Status = .ok, headers: HTTPFields = [:]
    ) throws -> Response {
        var headers = headers
        headers[.contentType] = jsonContentType
        headers[.cacheControl] = "no-store"
        let body = ByteBuffer(bytes: try ResponseEncoder.encode(value))
        return Response(status: status, headers: headers, body: ResponseBody(byteBuffer: body))
    }
}

extension HTTPFields {
    /// A `Set-Cookie` header for each cookie.
    static func setting(_ cookies: [Cookie]) -> HTTPFields {
        HTTPFields(cookies.map { HTTPField(name: .setCookie, value: $0.description) })
    }
}
