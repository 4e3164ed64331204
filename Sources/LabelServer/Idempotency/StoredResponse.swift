import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import NIOCore

/// A response that is stored so that it can be replayed. The property names are its stored JSON keys.
struct StoredResponse: Codable, Sendable {
    private static let storedHeaders: [HTTPField.Name] = [
        .contentType, .cacheControl, .eTag, .retryAfter, .location, .wwwAuthenticate,
    ]

    private let status: Int
    private let reason: String
    private let fields: [String: String]
    private let body: Data

    /// - Parameter limit: The maximum body size in bytes.
    init(_ response: Response, upTo limit: Int) async throws {
        status = response.status.code
        reason = response.status.reasonPhrase
        var fields: [String: String] = [:]
        for name in Self.storedHeaders { fields[name.canonicalName] = response.headers[name] }
        self.fields = fields
        let collected = BodyCollector.Bytes()
        try await response.body.write(BodyCollector(bytes: collected, limit: limit))
        body = collected.data
    }

    func response() -> Response {
        var headers: HTTPFields = [:]
        for (name, value) in fields {
            if let name = HTTPField.Name(name) { headers[name] = value }
        }
        return Response(
            status: HTTPResponse.Status(code: status, reasonPhrase: reason), headers: headers,
            body: body.isEmpty ? ResponseBody() : ResponseBody(byteBuffer: ByteBuffer(bytes: body)))
    }

    /// The response to a retry, marked as replayed.
    func replay() -> Response {
        var response = response()
        response.headers[.idempotentReplayed] = "true"
        return response
    }
}

/// Collects a response body in memory.
private struct BodyCollector: ResponseBodyWriter {
    /// A reference, so that the bytes can be read after the writer has been consumed.
    final class Bytes {
        var data = Data()
    }

    let bytes: Bytes
    let limit: Int

    mutating func write(_ buffer: ByteBuffer) async throws {
        guard bytes.data.count + buffer.readableBytes <= limit else {
            throw ServerError(.failed, "A POST response exceeds \(limit) bytes and cannot be stored.")
        }
        bytes.data.append(contentsOf: buffer.readableBytesView)
    }

    consuming func finish(_ trailingHeaders: HTTPFields?) async throws {}
}
