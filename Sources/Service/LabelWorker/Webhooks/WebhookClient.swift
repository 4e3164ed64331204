import AsyncHTTPClient
import Foundation
import LabelServices
import LabelStore
import NIOCore
import NIOHTTP1
import OutboundHTTP
import QuorumCore
import ServiceRecords

/// Sends one signed webhook message. It connects only to a validated IP address and does not follow redirects.
struct WebhookClient: Sendable {
    private static let connectTimeout: TimeAmount = .seconds(5)
    /// Covers the response headers. The body is never read, because a receiver could trickle it forever.
    private static let responseTimeout: TimeAmount = .seconds(15)

    /// Whether plain HTTP and private addresses are allowed.
    let allowsPrivate: Bool

    func send(_ message: WebhookMessage, at now: Timestamp) async -> WebhookOutcome {
        do {
            let url = try OutboundURL(message.url, allowsPrivate: allowsPrivate)
            let response = try await url.withClient(
                timeout: .init(connect: Self.connectTimeout, read: Self.responseTimeout)
            ) { try await $0.execute(request(message, at: now), timeout: Self.responseTimeout) }
            let status = Int(response.status.code)
            guard (200..<300).contains(status) else {
                let hint: Message = (300..<400).contains(status) ? ", and redirects are not followed" : ""
                return WebhookOutcome(
                    status: status, failure: "The receiver responded with \(status)\(hint).",
                    retryAfter: response.headers.first(name: "Retry-After").flatMap {
                        HTTPRetry.requestedDelay($0, now: now)
                    })
            }
            return WebhookOutcome(status: status, failure: nil)
        } catch let failure as OutboundURL.Failure {
            return WebhookOutcome(status: nil, failure: failure.message(for: .webhook))
        } catch let error as ProxyError {
            return WebhookOutcome(status: nil, failure: error.message)
        } catch {
            return WebhookOutcome(status: nil, failure: "The receiver did not send a valid HTTP response in time.")
        }
    }

    private func request(_ message: WebhookMessage, at now: Timestamp) -> HTTPClientRequest {
        let id = message.delivery.messageID
        let seconds = now.milliseconds / 1000
        var request = HTTPClientRequest(url: message.url)
        request.method = .POST
        request.headers = [
            "Content-Type": "application/json", "User-Agent": QuorumVersion.userAgent, "webhook-id": id,
            "webhook-timestamp": "\(seconds)",
            "webhook-signature": WebhookSignature.header(
                message: id, seconds: seconds, payload: message.delivery.payload, secret: message.secret),
        ]
        request.body = .bytes(ByteBuffer(string: message.delivery.payload))
        return request
    }
}
