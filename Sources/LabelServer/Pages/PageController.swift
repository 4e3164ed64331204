import Foundation
import Hummingbird
import LabelServices

/// Serves the HTML pages and static assets. They contain no data, so they need no authentication.
struct PageController: Sendable {
    /// nil to serve the API only.
    let folder: String?
    let files: FileServer

    /// The file for each path.
    static let pages = [
        "/": "index.html", "/login": "login.html", "/login/callback": "callback.html", "/setup": "setup.html",
        "/invitation": "invitation.html", "/account": "account.html", "/audit": "audit.html",
        "/password-reset": "password-reset.html",
        "/projects/:project": "project/progress.html",
        "/annotate/:project": "annotate.html", "/adjudicate/:project": "adjudicate.html",
        "/groups/:project": "groups.html", "/storage/:project": "storage.html", "/webhooks/:project": "webhooks.html",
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
        { request, context in try await serve(name.components(separatedBy: "/"), request, context) }
    }

    private func projectPage(_ request: Request, _ context: BaseRequestContext) async throws -> Response {
        try await serve(["project", context.pathParameter("page") + ".html"], request, context)
    }

    private func file(_ request: Request, _ context: BaseRequestContext) async throws -> Response {
        try await serve(
            context.parameters.getCatchAll().map { $0.removingPercentEncoding ?? "" }, request, context)
    }

    private func serve(_ parts: [String], _ request: Request, _ context: BaseRequestContext) async throws -> Response {
        let missing = "There is nothing at this address."
        guard let folder, !parts.isEmpty, parts.allSatisfy(\.isSafePathComponent) else {
            throw DomainError.notFound(missing)
        }
        return try await files.response(
            to: request, context, path: ([folder] + parts).joined(separator: "/"), missing: missing)
    }
}
