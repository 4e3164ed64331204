import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import NIOCore
import QuorumCore
import ServiceLifecycle
import ServiceRecords

/// Streams a project's changes as server-sent events (HTML Standard, section 9.2).
struct FeedController: Controller {
    let tag = APITag.projects
    let feed: ProjectFeed
    let authorizer: Authorizer
    let timing: FeedTiming

    private let access = AccessRule.member(.results, scopes: [.read])
    /// The number of events after which the stream ends.
    private let limit = QueryParameter.limit(max: 1_000_000, default: 1_000_000)
    private let reconnectMilliseconds = 2000

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/events", name: "stream_events",
            summary: "Stream progress and job updates as server-sent events",
            access: access,
            query: [limit],
            response: .raw("text/event-stream", headers: [.cacheControl: "no-store", .accelBuffering: "no"])
        ) { request, context in
            let limit = try request[limit]
            let signals = try feed.subscribe(to: context.project, by: context.user.id, over: context.connection)
            let position = FeedPosition(lastEventID: request.headers[.lastEventID])
            return ResponseBody { [translations = Translations.current] writer in
                try await writer.write(ByteBuffer(string: "retry: \(reconnectMilliseconds)\n\n"))
                try await Translations.$current.withValue(translations) {
                    try await writeEvents(for: context, from: position, limit: limit, on: signals, to: &writer)
                }
                try await writer.finish(nil)
            }
        }
    }

    /// Writes events until the client disconnects or loses access, a limit is reached, or the server shuts down.
    private func writeEvents(
        for context: MemberContext, from position: FeedPosition, limit: Int,
        on signals: AsyncStream<Void>, to writer: inout any ResponseBodyWriter
    ) async throws {
        var position = position
        var remaining = limit
        let deadline = ContinuousClock.now + timing.maxStreamDuration
        var (lastAccessCheck, lastWrite) = (ContinuousClock.now, ContinuousClock.now)
        // A graceful shutdown waits for all handlers, so the stream must end with it.
        for await _ in signals.cancelOnGracefulShutdown() {
            if ContinuousClock.now - lastAccessCheck >= timing.accessCheckInterval {
                guard try await authorizer.isStillAuthorized(context.principal, by: access) else { return }
                lastAccessCheck = .now
            }
            for event in position.advance(to: try payloads(of: feed.snapshot(of: context.project))) {
                try await writer.write(ByteBuffer(string: event))
                lastWrite = .now
                remaining -= 1
                if remaining == 0 { return }
            }
            if ContinuousClock.now - lastWrite >= timing.heartbeatInterval {
                // An empty comment, which clients ignore.
                try await writer.write(ByteBuffer(string: ":\n\n"))
                lastWrite = .now
            }
            if ContinuousClock.now >= deadline { return }
        }
    }

    /// The single-line JSON payload for each event name.
    private func payloads(of snapshot: FeedSnapshot) throws -> [String: String] {
        var payloads: [String: Data] = [:]
        if let jobs = snapshot.jobs { payloads["jobs"] = try JSONEncoder.api.encode(JobsEventJSON(jobs)) }
        if let counts = snapshot.counts { payloads["progress"] = try JSONEncoder.api.encode(ProgressEventJSON(counts)) }
        return payloads.mapValues { String(decoding: $0, as: UTF8.self) }
    }
}

extension HTTPField.Name {
    static let lastEventID = Self("Last-Event-ID")!
    /// Turns off buffering in reverse proxies, which would delay events.
    static let accelBuffering = Self("X-Accel-Buffering")!
}
