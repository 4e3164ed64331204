import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import NIOCore
import QuorumCore

/// An error response, sent as RFC 9457 problem details.
///
/// Throw it only for errors in the use of HTTP itself, such as a missing header. Everything else is a `DomainError`.
struct Problem: HTTPResponseError, Equatable {
    static let mediaType = "application/problem+json"

    let status: HTTPResponse.Status
    let code: String
    let detail: Message
    let field: String?
    var headers: HTTPFields = [:]

    /// - Parameter code: By default the status's name, such as `method_not_allowed`.
    init(_ status: HTTPResponse.Status, _ detail: Message, code: String? = nil, field: String? = nil) {
        self.code = code ?? status.reasonPhrase.lowercased().replacing(" ", with: "_")
        self.status = status
        self.detail = detail
        self.field = field
    }

    func response(from request: Request, context: some RequestContext) throws -> Response {
        var status = status
        var headers = headers
        if status == .unauthorized {
            let credentials = RequestCredentials(request)
            // Unlike `Basic`, the `Bearer` scheme does not make browsers open their own login dialog.
            let reason = credentials.token == nil ? "" : ", error=\"invalid_token\""
            headers[.wwwAuthenticate] = "Bearer realm=\"Quorum\"" + reason
            // After any 401, Chromium forgets the proxy's password and asks the user for it again.
            if credentials.hasProxyCredentials, request.headers.contains(.fetchSite) { status = .forbidden }
        }
        let body = try JSONEncoder.api.encode(
            Body(
                type: "about:blank", title: status.reasonPhrase, status: status.code, code: code, detail: detail,
                field: field))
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
        /// The kind of error, such as `invalid` or `lease_expired`. Unlike `detail`, it does not change between releases.
        let code: String
        /// What is wrong, and what to do about it.
        let detail: Message
        /// The invalid field of the request, if there is one.
        let field: String?
    }
}
