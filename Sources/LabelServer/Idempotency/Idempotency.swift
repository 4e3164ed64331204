import Crypto
import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import Logging
import NIOCore
import QuorumCore
import ServiceRecords

/// Makes POST requests safe to retry. A request with an `Idempotency-Key` header
/// (draft-ietf-httpapi-idempotency-key-header) takes effect once, and every retry receives the first response.
struct Idempotency: Sendable {
    /// How long an attempt blocks retries. One that takes longer is assumed to have died with its server.
    private static let lease: Duration = .seconds(60)
    private static let retention: Duration = .seconds(86_400)
    private static let maxResponseBytes = 1 << 20

    let store: LabelStore

    /// Keys are stored per user, so only authenticated POST endpoints accept them.
    static func applies(to endpoint: Endpoint) -> Bool { endpoint.method == .post && endpoint.access != .anybody }

    /// Runs the endpoint's handler, unless the request is a retry.
    func respond(to request: Request, _ context: BaseRequestContext, with endpoint: Endpoint) async throws -> Response {
        guard Self.applies(to: endpoint), let user = context.principal?.user,
            let text = request.headers[.idempotencyKey]
        else { return try await endpoint.respond(request, context) }
        let key = try IdempotencyKey(text)
        let (request, fingerprint) = try await Self.fingerprint(of: request, to: endpoint)
        let attempt = IdempotentRequest(user: user.id, keyHash: key.hash, claim: Secret().text)
        switch try await store.accounts.beginRequest(
            attempt, fingerprint: fingerprint, lease: Self.lease, keeping: Self.retention, at: .now)
        {
        case .claimed: return try await run(attempt, request, context, key: key, endpoint: endpoint)
        case .completed(let sealed): return try key.open(sealed).replay()
        case .inProgress: throw Problem.inProgress
        case .responseLost: throw Problem.responseLost
        case .responseErased: throw Problem.responseErased
        case .keyReused: throw Problem.keyReused
        }
    }

    private func run(
        _ attempt: IdempotentRequest, _ request: Request, _ context: BaseRequestContext, key: IdempotencyKey,
        endpoint: Endpoint
    ) async throws -> Response {
        do {
            // With this task-local set, each store write checks the attempt's claim and marks the request as applied.
            let response = try await IdempotentRequest.$current.withValue(attempt) {
                do {
                    return try await endpoint.respond(request, context)
                } catch {
                    // Store client errors, except 400: the request may have been truncated, so its retry must run.
                    guard let problem = Problem(mapping: error), problem.status.code < 500,
                        problem.status != .badRequest
                    else { throw error }
                    return try problem.response(from: request, context: context)
                }
            }
            let stored = try await StoredResponse(response, upTo: Self.maxResponseBytes)
            do {
                try await store.accounts.saveResponse(key.seal(stored), for: attempt)
            } catch {
                context.logger.warning("Failed to store an idempotent response", metadata: ["error": "\(error)"])
            }
            return stored.response()
        } catch {
            // Release the key for an immediate retry. The store keeps it if the request already took effect.
            try? await store.accounts.abandonRequest(attempt)
            throw error
        }
    }

    /// Hashes a request, to detect a key that is reused for a different one.
    ///
    /// - Returns: A copy of the request whose body can still be read, and the hash.
    private static func fingerprint(of request: Request, to endpoint: Endpoint) async throws -> (Request, String) {
        var request = request
        var parts = [
            request.method.rawValue, request.uri.string, request.headers[.contentType] ?? "",
        ]
        if endpoint.body?.isStreamed == true {
            // The body is too large to buffer, so only its length is compared.
            parts.append(request.headers[.contentLength] ?? "")
        } else {
            let body = try await request.body.collect(upTo: APIDecoder.maxBodyBytes)
            parts.append(SHA256.hash(data: canonical(Data(body.readableBytesView))).hexadecimal)
            request.body = RequestBody(buffer: body)
        }
        // Length prefixes keep different lists of parts from producing the same text.
        let text = parts.map { "\($0.utf8.count):\($0)," }.joined()
        return (request, SHA256.hash(data: Data(text.utf8)).hexadecimal)
    }
}

/// Sorts the keys of a JSON body, because a client may order them differently on a retry.
private func canonical(_ body: Data) -> Data {
    guard let tree = try? JSONTree(parsing: body) else { return body }
    return Data(tree.json.utf8)
}

extension HTTPField.Name {
    static let idempotencyKey = Self("Idempotency-Key")!
    static let idempotentReplayed = Self("Idempotent-Replayed")!
}

extension Problem {
    fileprivate static var inProgress: Problem {
        var problem = Problem(.conflict, "This request is still in progress; retry in a moment to get its response.")
        problem.headers[.retryAfter] = "1"
        return problem
    }
    fileprivate static let responseLost = Problem(
        .conflict,
        "This request was processed, but the server stopped before it could respond. Check the result; do not "
            + "resend the request with a new key.")
    fileprivate static let responseErased = Problem(
        .conflict,
        "This request was processed, but its response was dropped because data has been erased since. Check the "
            + "result before you send the request with a new key.")
    fileprivate static let keyReused = Problem(
        .unprocessableContent, "This Idempotency-Key was used for another request; use a new key for each request.")
}
