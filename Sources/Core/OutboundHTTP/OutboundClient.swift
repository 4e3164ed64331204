package import AsyncHTTPClient
import Foundation
package import NIOCore
import NIOHTTP1
internal import NIOSSL
import Synchronization

/// The HTTP client for all outgoing requests. It uses the operator's proxy, follows no redirects and retries nothing.
///
/// Call `shutdown()` after the last request.
package final class OutboundClient: Sendable {
    private enum Route: Hashable {
        case direct
        /// The proxy relays the bytes of a connection.
        case tunnel(Proxy)
        /// The proxy receives a plain HTTP request and passes it on.
        case forward(Proxy)
    }

    private let configuration: HTTPClient.Configuration
    private let proxies: ProxySettings
    /// One for each route that has been used, or nil after the shutdown.
    private let clients = Mutex<[Route: HTTPClient]?>([:])

    /// - Parameter configure: Changes other settings than the proxy.
    package init(
        timeout: HTTPClient.Configuration.Timeout, proxies: ProxySettings = .current,
        configure: (inout HTTPClient.Configuration) -> Void = { _ in }
    ) {
        var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow, timeout: timeout)
        configuration.httpVersion = .http1Only
        configuration.connectionPool.retryConnectionEstablishment = false
        configuration.tlsConfiguration = .trustingEnvironment
        configure(&configuration)
        self.configuration = configuration
        self.proxies = proxies
    }

    /// Calls `body` with this client, and shuts the client down afterwards.
    package func withShutdown<Value>(_ body: (OutboundClient) async throws -> Value) async throws -> Value {
        let outcome: Result<Value, any Error>
        do { outcome = .success(try await body(self)) } catch { outcome = .failure(error) }
        await shutdown()
        return try outcome.get()
    }

    package func shutdown() async {
        for client in clients.withLock({ $0.take() ?? [:] }).values { try? await client.shutdown() }
    }

    /// - Parameter timeout: The time until the response starts, or nil for no limit.
    /// - Throws: `ProxyError`, or an error of the HTTP client.
    package func execute(_ request: HTTPClientRequest, timeout: TimeAmount?) async throws -> HTTPClientResponse {
        let deadline = timeout.map { NIODeadline.now() + $0 } ?? .distantFuture
        guard let origin = Origin(of: request.url) else { throw HTTPClientError.invalidURL }
        guard let proxy = try proxies.proxy(for: origin) else {
            return try await client(for: .direct).execute(request, deadline: deadline)
        }
        do {
            guard !origin.isSecure, !proxy.isSOCKS else {
                return try await client(for: .tunnel(proxy)).execute(request, deadline: deadline)
            }
            let response = try await client(for: .forward(proxy))
                .execute(request.addressed(to: proxy, for: origin), deadline: deadline)
            guard response.status != .proxyAuthenticationRequired else {
                throw HTTPClientError.proxyAuthenticationRequired
            }
            return response
        } catch {
            throw proxy.explaining(error, of: origin)
        }
    }

    private func client(for route: Route) throws -> HTTPClient {
        try clients.withLock { clients in
            guard clients != nil else { throw HTTPClientError.alreadyShutdown }
            if let client = clients?[route] { return client }
            var configuration = configuration
            switch route {
            case .direct: break
            case .tunnel(let proxy): configuration.proxy = proxy.tunnel
            case .forward: configuration.http1_1ConnectionDebugInitializer = { AbsoluteFormHandler.install(in: $0) }
            }
            let client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
            clients?[route] = client
            return client
        }
    }
}

extension HTTPClientRequest {
    /// The request as it is sent to a proxy. `AbsoluteFormHandler` puts the origin back into its first line.
    fileprivate func addressed(to proxy: Proxy, for origin: Origin) -> HTTPClientRequest {
        var request = self
        request.url = url.replacing(/^\w+:\/\/[^\/?#]*/, with: proxy.description)
        if !headers.contains(name: "Host") { request.headers.add(name: "Host", value: origin.authority) }
        if let credentials = proxy.credentials {
            request.headers.add(name: "Proxy-Authorization", value: "Basic \(credentials)")
        }
        return request
    }
}
