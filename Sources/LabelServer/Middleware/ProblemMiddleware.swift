import HTTPTypes
import Hummingbird
import Logging
import QuorumCore

/// Turns every error into a `Problem` response. Internal errors are logged with the request ID instead of being sent.
struct ProblemMiddleware: RouterMiddleware {
    /// Used to tell an unsupported method (405) from an unknown path (404).
    let endpoints: [Endpoint]

    func handle(
        _ request: Request, context: BaseRequestContext, next: (Request, BaseRequestContext) async throws -> Response
    ) async throws -> Response {
        do {
            return try await next(request, context)
        } catch {
            return try problem(for: error, request, context).response(from: request, context: context)
        }
    }

    private func problem(for error: any Error, _ request: Request, _ context: BaseRequestContext) -> Problem {
        if (error as? HTTPError)?.status == .notFound, let problem = methodNotAllowed(request) { return problem }
        if let problem = Problem(mapping: error) {
            if problem.status.code >= 500 {
                context.logger.warning("Refused", metadata: ["error": "\(error)"])
            }
            return problem
        }
        context.logger.error(
            "Request failed",
            metadata: ["method": "\(request.method)", "path": "\(request.uri.path)", "error": "\(error)"])
        return Problem(
            .internalServerError,
            "Something went wrong on the server. Give the operator the request ID \(context.id) to look up in the log.")
    }

    /// Returns nil if no endpoint has the request's path.
    private func methodNotAllowed(_ request: Request) -> Problem? {
        let path = request.uri.path.split(separator: "/")
        let methods = endpoints.filter { $0.matches(path) }.map(\.method)
        guard !methods.isEmpty else { return nil }
        let names = methods.flatMap { $0 == .get ? ["GET", "HEAD"] : [$0.rawValue] }.joined(separator: ", ")
        var problem = Problem(.methodNotAllowed, "\(request.method) is not allowed for this path; use \(names).")
        problem.headers[.allow] = names
        return problem
    }
}
