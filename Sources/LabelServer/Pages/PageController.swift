import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import NIOCore
import QuorumCore

/// Serves the HTML pages and static assets. They contain no data, so they need no authentication.
struct PageController: Sendable {
    /// nil to serve the API only.
    let files: PageFiles?

    /// The file for each path.
    static let pages = [
        "/": "index.html", "/login": "login.html", "/login/callback": "callback.html", "/setup": "setup.html",
        "/invitation": "invitation.html", "/account": "account.html", "/audit": "audit.html",
        "/password-reset": "password-reset.html", "/new": "new.html", "/check": "check.html", "/manual": "manual.html",
        "/projects/:project": "project/progress.html",
        "/annotate/:project": "annotate.html", "/webhooks/:project": "webhooks.html",
    ]
    /// Any other page of a project, which is the file `project/PAGE.html`.
    static let projectPagePath = "/projects/:project/:page"
    static let filesPath = "/static/**"
    /// Where password managers look for the change-password page (W3C: A Well-Known URL for Changing Passwords).
    static let passwordPath = "/.well-known/change-password"

    func addRoutes(to router: Router<BaseRequestContext>) {
        for (path, name) in Self.pages { router.get(RouterPath(path), use: page(name)) }
        router.get(RouterPath(Self.projectPagePath), use: projectPage)
        router.get(RouterPath(Self.filesPath), use: file)
        router.get(RouterPath(Self.passwordPath)) { _, _ in Response.redirect(to: "/account#password", type: .normal) }
    }

    private func page(_ name: String) -> @Sendable (Request, BaseRequestContext) async throws -> Response {
        { request, _ in try await serve(name, to: request) }
    }

    private func projectPage(_ request: Request, _ context: BaseRequestContext) async throws -> Response {
        try await serve("project/\(context.pathParameter("page")).html", to: request)
    }

    private func file(_ request: Request, _ context: BaseRequestContext) async throws -> Response {
        var parts = context.parameters.getCatchAll().map { $0.removingPercentEncoding ?? "" }
        let folderName = parts.first?.hasPrefix("@") == true ? parts.removeFirst() : nil
        return try await serve(parts.joined(separator: "/"), from: folderName, to: request)
    }

    /// - Parameter folderName: The snapshot that the address names. A page that was loaded before an upgrade asks for
    ///   one that is gone, and gets today's file which it must not keep.
    private func serve(_ path: String, from folderName: String? = nil, to request: Request) async throws -> Response {
        guard let snapshot = try await files?.snapshot(checking: folderName == nil), let content = snapshot.files[path]
        else { throw DomainError.notFound("There is nothing at this address.") }
        var gzipped: [UInt8]?
        if request.acceptsGzip { gzipped = try await files?.gzippedFile(at: path, in: snapshot) }
        let tag = EntityTag(snapshot.hash + (gzipped == nil ? "" : "-gzip"))
        var headers: HTTPFields = [
            .eTag: tag.text, .vary: "Accept-Encoding",
            .cacheControl: folderName == snapshot.folderName ? "public, max-age=31536000, immutable" : "no-cache",
        ]
        if let cachedTags = request.headers[.ifNoneMatch], tag.isListed(in: cachedTags) {
            return Response(status: .notModified, headers: headers)
        }
        headers[.contentType] = FileServer.contentType(of: path)
        headers[.contentEncoding] = gzipped == nil ? nil : "gzip"
        return Response(
            status: .ok, headers: headers, body: .init(byteBuffer: ByteBuffer(bytes: gzipped ?? [UInt8](content))))
    }
}
