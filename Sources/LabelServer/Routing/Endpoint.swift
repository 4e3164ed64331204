import HTTPTypes
import Hummingbird
import QuorumCore
import ServiceRecords

/// One API call: its declaration and its handler.
///
/// ```swift
/// Endpoint(
///     .post, "projects/:project/versions", name: "freeze_version",
///     summary: "Freeze a dataset version",
///     access: .member(.curate, scopes: [.manage]),
///     body: .json(VersionDraft.self),
///     response: .json(VersionJSON.self, status: .created)
/// ) { _, context, draft in
///     let version = try await versions.freeze(context.project, draft, by: context.user)
///     return VersionJSON(version, in: try await store.versions.versionHistory(of: context.project))
/// }
/// ```
///
/// The compiler ties the handler to the declaration: `access` determines the type of its context, `body` that of its
/// third argument, and `response` its return type.
struct Endpoint: Sendable {
    /// The prefix of every path that is declared without a leading slash.
    static let basePath = "/api/v1/"

    let method: HTTPRequest.Method
    /// The absolute path. `:name` is a parameter, and a trailing `**` matches the rest of the path.
    let path: String
    /// The method name in generated clients. Changing it breaks their users.
    let name: String
    let summary: String
    let access: Access
    /// An API token needs one of these scopes. If empty, only sessions are accepted.
    let scopes: Set<TokenScope>
    let query: [Parameter]
    let headers: [Parameter]
    let body: BodyDescription?
    let response: ResponseDescription
    /// Decodes an authorized request, runs the handler and encodes its result.
    let respond: @Sendable (Request, BaseRequestContext) async throws -> Response

    /// Declares an endpoint with a request body.
    init<Context, Input, Output>(
        _ method: HTTPRequest.Method, _ path: String, name: String, summary: String, access: AccessRule<Context>,
        query: [any QueryParameterProtocol] = [], headers: [Parameter] = [], body: BodyFormat<Input>,
        response: ResponseFormat<Output>,
        handler: @escaping @Sendable (Request, Context, Input) async throws -> Output
    ) {
        self.method = method
        self.path = path.hasPrefix("/") ? path : Self.basePath + path
        self.name = name
        self.summary = summary
        self.access = access.access
        scopes = access.scopes
        self.query = query.map(\.parameter)
        self.headers = headers
        self.body = body.description
        self.response = response.description
        respond = { request, baseContext in
            let output = try await handler(request, access.makeContext(baseContext), body.decode(request))
            return try response.encode(output)
        }
    }

    /// Declares an endpoint without a request body.
    init<Context, Output>(
        _ method: HTTPRequest.Method, _ path: String, name: String, summary: String, access: AccessRule<Context>,
        query: [any QueryParameterProtocol] = [], headers: [Parameter] = [], response: ResponseFormat<Output>,
        handler: @escaping @Sendable (Request, Context) async throws -> Output
    ) {
        self.init(
            method, path, name: name, summary: summary, access: access, query: query, headers: headers,
            body: BodyFormat<Void>(description: nil) { _ in }, response: response
        ) { request, context, _ in try await handler(request, context) }
    }

    /// Whether a request path, split at its slashes, matches `path`.
    func matches(_ components: [Substring]) -> Bool {
        let pattern = path.split(separator: "/")
        let lengthMatches = pattern.last == "**" ? components.count >= pattern.count : components.count == pattern.count
        guard lengthMatches else { return false }
        return zip(pattern, components).allSatisfy { expected, actual in
            expected.hasPrefix(":") || expected == "**" || expected == actual
        }
    }
}
