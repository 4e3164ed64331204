import HTTPTypes
import Hummingbird
import LabelServices
import MediaStorage
import QuorumCore

/// Serves files from a local or remote media store. The caller must check authorisation first.
struct MediaServer: Sendable {
    /// Long enough for an audio player to request its next range.
    private static let presignedURLLifetime: Duration = .seconds(300)

    let media: any MediaStore
    let files: FileServer

    /// - Parameters:
    ///   - headers: Additional response headers.
    ///   - redirectingBrowsers: Whether to redirect browsers to a presigned URL if the store has a public endpoint.
    ///   - missing: The message for a 404 response.
    /// - Throws: `DomainError` if the file does not exist, `Problem` (416) if the range is unsatisfiable;
    ///   `MediaError`.
    func response(
        to request: Request, _ context: some RequestContext, key: String, headers: HTTPFields = [:],
        redirectingBrowsers: Bool = false, missing: Message = "There is no such file."
    ) async throws -> Response {
        // API clients are not redirected, because they would send their token to the storage.
        let isBrowser = request.headers[.fetchMode] != nil
        if redirectingBrowsers, isBrowser,
            let url = media.presignedURL(
                of: key, for: Self.presignedURLLifetime, type: FileServer.contentType(of: key))
        {
            return Response(status: .temporaryRedirect, headers: [.location: url, .cacheControl: "no-store"])
        }
        guard media.isRemote else {
            guard case .file(let path) = try await media.content(of: key) else { throw DomainError.notFound(missing) }
            return try await files.response(to: request, context, path: path, headers: headers, missing: missing)
        }
        guard let entry = try await media.entry(key) else { throw DomainError.notFound(missing) }
        let file = ServedFile(name: key, size: Int(entry.bytes), tag: entry.tag)
        return try await file.response(to: request, headers: headers) { range in
            let length = range?.count ?? file.size
            // A HEAD request needs only the length, so nothing is downloaded.
            guard request.method != .head, case .stream(let stream) = try await media.content(of: key, range: range)
            else { return ResponseBody(contentLength: length) { try await $0.finish(nil) } }
            return ResponseBody(contentLength: length) { writer in
                for try await part in stream { try await writer.write(part) }
                try await writer.finish(nil)
            }
        }
    }
}

extension HTTPField.Name {
    /// Sent only by browsers (W3C Fetch Metadata Request Headers).
    fileprivate static let fetchMode = Self("Sec-Fetch-Mode")!
}
