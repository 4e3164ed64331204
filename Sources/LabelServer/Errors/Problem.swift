import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import NIOCore

/// An error response, sent as RFC 9457 problem details.
///
/// Throw it only for errors in the use of HTTP itself, such as a missing header. Everything else is a `DomainError`.
struct Problem: HTTPResponseError, Equatable {
    static let mediaType = "application/problem+json"

    let status: HTTPResponse.Status
    let detail: String
    let field: String?
    var headers: HTTPFields = [:]

    init(_ status: HTTPResponse.Status, _ detail: String, field: String? = nil) {
        self.status = status
        self.detail = detail
        self.field = field
    }

    func response(from request: Request, context: some RequestContext) throws -> Response {
        let body = try JSONEncoder.api.encode(
            Body(type: "about:blank", title: status.reasonPhrase, status: status.code, detail: detail, field: field))
        var headers = headers
        if status == .unauthorized {
            // Unlike `Basic`, the `Bearer` scheme does not make browsers open their own login dialog.
            let hasToken = request.headers[.authorization] != nil
            headers[.wwwAuthenticate] = "Bearer realm=\"Quorum\"" + (hasToken ? ", error=\"invalid_token\"" : "")
        }
        headers[.contentType] = Self.mediaType
        headers[.cacheControl] = "no-store"
        return Response(status: status, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(bytes: body)))
    }

    struct Body: Codable, ConstrainedSchema, NamedSchema {
        static let schemaName = "Problem"
        static let constraints: [String: JSONSchema] = ["status": .range(400...599)]

        /// Always `about:blank`.
        let type: String
        /// The name of the HTTP status.
        let title: String
        /// The HTTP status.
        let status: Int
        /// What is wrong, and what to do about it.
        let detail: String
        /// The invalid field of the request, if there is one.
        let field: String?
    }
}
