import HTTPTypes
import Hummingbird

/// Adds headers that restrict pages to the server's own scripts, and forbid framing and MIME sniffing.
struct SecurityHeaders: RouterMiddleware {
    private static let fixedHeaders: [(HTTPField.Name, String)] = [
        (.contentTypeOptions, "nosniff"),
        (.referrerPolicy, "no-referrer"),
        (.frameOptions, "DENY"),
        (.openerPolicy, "same-origin"),
        (.resourcePolicy, "same-origin"),
        (.permissionsPolicy, "camera=(), geolocation=(), microphone=()"),
    ]

    private let contentPolicy: String

    /// - Parameter mediaOrigin: The origin of the object storage, if browsers fetch audio directly from it.
    init(mediaOrigin: String?) {
        // The annotation page prefetches audio (`connect-src`), while other pages play it from its URL (`media-src`).
        let connectDirective = mediaOrigin.map { "connect-src 'self' \($0); " } ?? ""
        let mediaSources = (["'self'", "blob:"] + [mediaOrigin].compactMap { $0 }).joined(separator: " ")
        // Scripts send every form. The browser's own submission would put the fields into the address.
        contentPolicy =
            "default-src 'self'; \(connectDirective)media-src \(mediaSources); object-src 'none'; base-uri 'none'; "
            + "form-action 'none'; frame-ancestors 'none'; img-src 'self' blob:"
    }

    func handle(
        _ request: Request, context: BaseRequestContext, next: (Request, BaseRequestContext) async throws -> Response
    ) async throws -> Response {
        var response = try await next(request, context)
        for (name, value) in Self.fixedHeaders { response.headers[name] = value }
        if response.headers[.contentSecurityPolicy] == nil {
            response.headers[.contentSecurityPolicy] = contentPolicy
        }
        return response
    }
}

extension HTTPField.Name {
    static let contentTypeOptions = Self("X-Content-Type-Options")!
    static let referrerPolicy = Self("Referrer-Policy")!
    static let frameOptions = Self("X-Frame-Options")!
    static let openerPolicy = Self("Cross-Origin-Opener-Policy")!
    static let resourcePolicy = Self("Cross-Origin-Resource-Policy")!
    static let permissionsPolicy = Self("Permissions-Policy")!
    static let forwardedProtocol = Self("X-Forwarded-Proto")!
    /// Sent by browsers, over HTTPS and to localhost.
    static let fetchSite = Self("Sec-Fetch-Site")!
    /// Only same-origin scripts can set this header. A forged form cannot.
    static let csrfProtection = Self("X-Quorum-Request")!
}
