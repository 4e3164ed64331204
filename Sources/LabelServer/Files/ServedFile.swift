import HTTPTypes
import Hummingbird
import QuorumCore

/// The metadata needed to serve a file over HTTP.
struct ServedFile: Sendable {
    /// Its extension determines the content type, unless the headers state one.
    let name: String
    let size: Int
    /// The entity tag, without quotes.
    let tag: String

    /// Responds with the whole file (200), the requested range (206), or no body if the client's copy is current (304).
    ///
    /// - Parameter body: Creates the response body for a range, or for the whole file if the range is nil.
    /// - Throws: `Problem` with status 416 if the range is unsatisfiable.
    func response(
        to request: Request, headers: HTTPFields, body: (ClosedRange<Int>?) async throws -> ResponseBody
    ) async throws -> Response {
        let tag = EntityTag(tag)
        var headers = headers
        headers[.eTag] = tag.text
        headers[.acceptRanges] = "bytes"
        // Browsers may cache the file but must revalidate it, so that revoked access takes effect.
        headers[.cacheControl] = "private, no-cache"
        if let cachedTags = request.headers[.ifNoneMatch], tag.isListed(in: cachedTags) {
            return Response(status: .notModified, headers: headers)
        }
        headers[.contentType] = headers[.contentType] ?? FileServer.contentType(of: name)
        let isUnchanged = request.headers[.ifRange].map { $0 == tag.text } ?? true
        switch ByteRange(isUnchanged ? request.headers[.range] : nil, size: size) {
        case .whole: return Response(status: .ok, headers: headers, body: try await body(nil))
        case .part(let range):
            headers[.contentRange] = "bytes \(range.lowerBound)-\(range.upperBound)/\(size)"
            return Response(status: .partialContent, headers: headers, body: try await body(range))
        case .unsatisfiable:
            var problem = Problem(.rangeNotSatisfiable, "The file has \(size) bytes; request a range within them.")
            problem.headers[.contentRange] = "bytes */\(size)"
            throw problem
        }
    }
}
