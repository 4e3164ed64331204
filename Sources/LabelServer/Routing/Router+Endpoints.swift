import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore

extension Router<BaseRequestContext> {
    /// Registers each endpoint behind its access rule.
    func add(
        _ endpoints: [Endpoint], authorizer: Authorizer, idempotency: Idempotency, operations: OperationStore,
        proxies: TrustedProxies
    ) {
        for endpoint in endpoints {
            on(RouterPath(endpoint.path), method: endpoint.method) { request, context -> Response in
                var context = context
                context.remoteAddress = proxies.clientAddress(of: request.headers, through: context.remoteAddress)
                if endpoint.access != .anybody {
                    context.principal = try await authorizer.authorize(request, context, for: endpoint)
                }
                if let project = context.principal?.authorization.membership?.project {
                    try await endpoint.wait(for: operations, in: project)
                }
                if endpoint.isLight(request) {
                    return try await idempotency.respond(to: request, context, with: endpoint)
                }
                return try await withTaskExecutorPreference(WorkThreads.shared) {
                    try await idempotency.respond(to: request, context, with: endpoint)
                }
            }
        }
    }
}

extension Endpoint {
    /// The health checks and the label cycle, which must not wait for a free one of the `WorkThreads`.
    private static let lightCalls: Set = ["check_health", "check_readiness", "take_task", "submit_answer"]
    private static let maxLightBodyBytes = 4096

    fileprivate func isLight(_ request: Request) -> Bool {
        guard Self.lightCalls.contains(name), !request.headers.contains(.transferEncoding) else { return false }
        return request.headers[.contentLength].flatMap { Int($0) } ?? 0 <= Self.maxLightBodyBytes
    }
}
