import HTTPTypes
import Hummingbird
import QuorumCore

/// Translates the messages in a response into the language that a page asks for.
///
/// `Accept-Language` is ignored, because some HTTP clients send it unasked, and programs rely on the English texts.
struct LanguageMiddleware: RouterMiddleware {
    let pages: PageFiles?

    func handle(
        _ request: Request, context: BaseRequestContext, next: (Request, BaseRequestContext) async throws -> Response
    ) async throws -> Response {
        // A browser's `EventSource` cannot send headers.
        let parameter = request.uri.path.hasSuffix("/events") ? request.uri.queryParameters.get("language") : nil
        guard let pages, let language = request.headers[.quorumLanguage] ?? parameter else {
            return try await next(request, context)
        }
        let translations = try? await pages.translations(into: language)
        return try await Translations.$current.withValue(translations) { try await next(request, context) }
    }
}

extension HTTPField.Name {
    fileprivate static let quorumLanguage = Self("Quorum-Language")!
}
