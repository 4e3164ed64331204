import LabelServices
import LabelStore
import Logging
import NIOCore
import QuorumCore
import ServiceLifecycle
import ServiceRecords
import Synchronization

/// Notifies subscribers when a project changes, with one database poll for all of them.
///
/// Polling the database also picks up changes made by other servers and workers. Subscribers are only signaled and then
/// read the latest snapshot, so a slow one skips intermediate states but never misses the current one.
final class ProjectFeed: Service {
    /// The subscribers and the last known state of one project.
    private struct Topic {
        var subscribers: [Int: AsyncStream<Void>.Continuation] = [:]
        var snapshot = FeedSnapshot()
        /// The audit log's sequence number when progress was last counted.
        var sequence: Int64?
        var earliestRecount = ContinuousClock.now
    }

    private struct State {
        var topics: [ProjectID: Topic] = [:]
        var subscriberCountByUser: [UserID: Int] = [:]
        var subscriberCount = 0
        var lastID = 0
    }

    static let maxSubscribers = 500
    static let maxSubscribersPerUser = 20
    /// Counting gets slower as a project grows, so after each count the feed waits this many times as long as it took.
    private static let cooldownFactor = 20

    private let store: LabelStore
    private let timing: FeedTiming
    private let logger: Logger
    private let state = Mutex(State())
    private let pollRequests: AsyncStream<Void>
    private let pollTrigger: AsyncStream<Void>.Continuation

    init(store: LabelStore, timing: FeedTiming, logger: Logger) {
        self.store = store
        self.timing = timing
        self.logger = logger
        (pollRequests, pollTrigger) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    /// Returns a stream that signals after each change, and at every access check. Releasing it unsubscribes.
    ///
    /// - Parameter connection: The stream ends, and frees its place, as soon as the client closes this connection.
    /// - Throws: `DomainError` if there are too many subscribers.
    func subscribe(to project: ProjectID, by user: UserID, over connection: (any Channel)? = nil) throws -> AsyncStream<
        Void
    > {
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let id: Int? = state.withLock { state in
            guard state.subscriberCount < Self.maxSubscribers,
                state.subscriberCountByUser[user, default: 0] < Self.maxSubscribersPerUser
            else {
                return nil
            }
            state.lastID += 1
            state.subscriberCount += 1
            state.subscriberCountByUser[user, default: 0] += 1
            state.topics[project, default: Topic()].subscribers[state.lastID] = continuation
            return state.lastID
        }
        guard let id else {
            throw DomainError.unavailable("Too many event streams are open; close some tabs or try again later.")
        }
        continuation.onTermination = { _ in self.unsubscribe(id, of: project, by: user) }
        continuation.yield()
        if let connection { ClientCloseHandler.onClose(of: connection) { continuation.finish() } }
        pollTrigger.yield()
        return stream
    }

    /// The project's latest state. Empty if the project has no subscribers.
    func snapshot(of project: ProjectID) -> FeedSnapshot {
        state.withLock { $0.topics[project]?.snapshot ?? FeedSnapshot() }
    }

    private func unsubscribe(_ id: Int, of project: ProjectID, by user: UserID) {
        state.withLock { state in
            guard state.topics[project]?.subscribers.removeValue(forKey: id) != nil else { return }
            if state.topics[project]?.subscribers.isEmpty == true { state.topics[project] = nil }
            state.subscriberCount -= 1
            state.subscriberCountByUser[user, default: 1] -= 1
            if state.subscriberCountByUser[user] == 0 { state.subscriberCountByUser[user] = nil }
        }
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.runTimer() }
                for await _ in self.pollRequests { await self.poll() }
            }
        }
    }

    /// Triggers the polls, and periodically wakes all subscribers so that they recheck their access.
    private func runTimer() async {
        var lastAccessCheck = ContinuousClock.now
        while !Task.isCancelled {
            try? await Task.sleep(for: timing.pollInterval)
            pollTrigger.yield()
            guard ContinuousClock.now - lastAccessCheck >= timing.accessCheckInterval else { continue }
            lastAccessCheck = .now
            let subscribers = state.withLock { state in state.topics.values.flatMap { $0.subscribers.values } }
            for subscriber in subscribers { subscriber.yield() }
        }
    }

    private func poll() async {
        let projects = state.withLock { Array($0.topics.keys) }
        guard !projects.isEmpty else { return }
        do {
            let sequence = try await store.audit.auditSequence()
            for project in projects { try await pollJobs(of: project) }
            for project in projects { try await pollProgress(of: project, auditSequence: sequence) }
        } catch {
            logger.warning("Failed to poll projects for changes", metadata: ["error": "\(error)"])
        }
    }

    private func pollJobs(of project: ProjectID) async throws {
        // The order matters: a job queued between the two reads is reported by the next poll at the latest.
        let newest = try await store.jobs.all(in: project, limit: 1).first?.id
        let jobs = FeedSnapshot.Jobs(unfinished: try await store.jobs.unfinishedJobs(in: project), newest: newest)
        guard publish(jobs, as: \.jobs, of: project) else { return }
        // Force a recount, because starting a job changes the number of waiting files.
        state.withLock { $0.topics[project]?.sequence = nil }
    }

    /// Recounts only if the audit log has grown. Apart from jobs, everything that changes the counts is logged there.
    private func pollProgress(of project: ProjectID, auditSequence sequence: Int64) async throws {
        let start = ContinuousClock.now
        let isDue = state.withLock { state in
            guard let topic = state.topics[project] else { return false }
            return topic.sequence != sequence && topic.earliestRecount <= start
        }
        guard isDue else { return }
        let counts = try await store.statistics.counts(of: project)
        state.withLock { state in
            state.topics[project]?.sequence = sequence
            state.topics[project]?.earliestRecount = .now + (ContinuousClock.now - start) * Self.cooldownFactor
        }
        publish(counts, as: \.counts, of: project)
    }

    /// - Returns: Whether the snapshot changed.
    @discardableResult
    private func publish<Value: Equatable & Sendable>(
        _ value: Value, as part: any WritableKeyPath<FeedSnapshot, Value?> & Sendable, of project: ProjectID
    ) -> Bool {
        let subscribers: [AsyncStream<Void>.Continuation]? = state.withLock { state in
            guard let topic = state.topics[project], topic.snapshot[keyPath: part] != value else { return nil }
            state.topics[project]?.snapshot[keyPath: part] = value
            return Array(topic.subscribers.values)
        }
        for subscriber in subscribers ?? [] { subscriber.yield() }
        return subscribers != nil
    }
}
