import AsyncHTTPClient
import Foundation
import NIOCore
import NIOHTTP1
import OutboundHTTP
import QuorumCore
import ServiceRecords
import Synchronization

/// Sends requests to a model's server, and turns every failure into a `ModelError`.
struct ModelServer: Sendable {
    /// A successful response.
    struct Reply {
        let body: Data
        /// The `Server` header.
        let software: String?
    }

    private static let connectTimeout: TimeAmount = .seconds(10)
    private static let maxResponseBytes = 32 << 20

    /// The address as the user entered it.
    let url: String
    let key: String?
    /// Covers a whole request, including the body of its response.
    let timeout: Duration
    let allowsPrivate: Bool

    /// The URL of an operation such as `audio/transcriptions`. The address may be an origin, a base URL or the
    /// operation's own URL. Its query is kept, because Azure selects the API version with it.
    ///
    /// - Parameter defaultBase: The base path if the address has no path.
    func url(of operation: String, defaultBase: String = "") -> String {
        guard var components = URLComponents(string: url) else { return url }
        var path = components.percentEncodedPath
        while path.hasSuffix("/") { path.removeLast() }
        if path.isEmpty { path = defaultBase }
        components.percentEncodedPath = path.hasSuffix("/" + operation) ? path : path + "/" + operation
        return components.string ?? url
    }

    /// - Parameter authorization: Defaults to the key as a bearer token.
    func post(_ body: [UInt8], as type: String, to url: String, authorization: String? = nil) async throws -> Reply {
        let progress = RequestProgress()
        var request = HTTPClientRequest(url: url)
        request.method = .POST
        request.headers = ["Content-Type": type, "Accept": "application/json", "User-Agent": QuorumVersion.userAgent]
        if let value = authorization ?? key.map({ "Bearer \($0)" }) {
            request.headers.add(name: "Authorization", value: value)
        }
        // Azure's versioned API takes a key only in this header, and Entra's tokens (JWTs) only as bearer tokens.
        if let key, !key.hasPrefix("eyJ"), url.contains(/[?&]api-version=/) {
            request.headers.add(name: "api-key", value: key)
        }
        request.body = .stream(progress.tracking(ByteBuffer(bytes: body)), length: .known(Int64(body.count)))
        do {
            // The client's own deadline ends with the response's head, so a server could trickle the body forever.
            return try await withTimeout(timeout, throwing: HTTPClientError.deadlineExceeded) { [request] in
                try await send(request)
            }
        } catch let error as ModelError {
            throw error
        } catch {
            try Task.checkCancellation()
            throw Self.error(for: error, wasSent: progress.wasSent)
        }
    }

    private func send(_ request: HTTPClientRequest) async throws -> Reply {
        let url = try OutboundURL(request.url, allowsPrivate: allowsPrivate)
        // A new connection for each request: when a reused one breaks, nobody can tell whether the request was billed.
        return try await url.withClient(timeout: .init(connect: Self.connectTimeout)) { client in
            let response = try await client.execute(request, timeout: nil)
            guard (200..<300).contains(response.status.code) else {
                let body = try? await response.body.collect(upTo: ErrorResponse.maxBytes)
                let text = body.map { String(buffer: $0) } ?? ""
                throw ErrorResponse(status: Int(response.status.code), headers: response.headers, body: text)
                    .error(hiding: key)
            }
            let body = try await response.body.collect(upTo: Self.maxResponseBytes)
            guard !body.withUnsafeReadableBytes(JSONNesting.isTooDeep) else {
                throw ModelError(.invalidResponse, detail: "it is nested more than \(JSONNesting.maxDepth) levels deep")
            }
            return Reply(body: Data(body.readableBytesView), software: response.headers.first(name: "Server"))
        }
    }

    private static func error(for error: any Error, wasSent: Bool) -> ModelError {
        switch error {
        case OutboundURL.Failure.unresolvable(let host):
            ModelError(.unreachable, detail: "the name \(host) cannot be resolved")
        case OutboundURL.Failure.unverifiable(let host):
            ModelError(
                .unreachable,
                detail: "the name \(host) cannot be resolved and checked; see \(ProxySettings.blocksPrivateVariable)")
        case let error as ProxyError:
            ModelError(error.isTemporary ? .unreachable : .addressNotAllowed, detail: error.description)
        case is OutboundURL.Failure: ModelError(.addressNotAllowed)
        case _ where !wasSent:
            ModelError(.unreachable, detail: "\(error)".contains("CERTIFICATE") ? "its certificate is invalid" : nil)
        case let error as HTTPClientError where error == .deadlineExceeded: ModelError(.timeout)
        case is NIOTooManyBytesError: ModelError(.invalidResponse, detail: "it exceeds \(maxResponseBytes >> 20) MB")
        default: ModelError(.interrupted)
        }
    }
}

/// Notices when the client starts to send a request's body. A request that failed earlier cannot have been billed.
private final class RequestProgress: Sendable {
    private let hasStarted = Atomic(false)

    var wasSent: Bool { hasStarted.load(ordering: .relaxed) }

    func tracking(_ body: ByteBuffer) -> AsyncStream<ByteBuffer> {
        AsyncStream { self.hasStarted.exchange(true, ordering: .relaxed) ? nil : body }
    }
}
