import QuorumCore
import ServiceRecords
import Synchronization

/// What the concurrent requests of a run share: the rate limit, the budget and the decision to stop.
final class RunState: Sendable {
    private struct State {
        var nextStart = ContinuousClock.now
        /// Includes the estimates of the requests in flight.
        var spent: Double
        var requestsInFlight = 0
        var consecutiveFailures = 0
        var isResponding = false
        var stop: ModelProblem?
        var error: (any Error)?

        var isRunning: Bool { stop == nil && error == nil }
    }

    private enum Admission {
        case granted, denied
        case wait(Duration)
    }

    /// The longest sleep, and so the time that a waiting request takes to notice a stop or a refund.
    private static let maxSleep: Duration = .milliseconds(100)

    private let interval: Duration
    private let spendingLimit: Double
    private let state: Mutex<State>

    init(limits: ModelLimits, spent: Double) {
        interval = limits.requestsPerMinute.map { .seconds(60) / $0 } ?? .zero
        spendingLimit = limits.spending ?? .infinity
        state = Mutex(State(spent: spent))
    }

    /// Whether more requests may start.
    var isRunning: Bool { state.withLock { $0.isRunning } }

    /// Whether the latest request to end was answered.
    var isResponding: Bool {
        get { state.withLock { $0.isResponding } }
        set { state.withLock { $0.isResponding = newValue } }
    }

    func stop(because problem: ModelProblem) {
        state.withLock { $0.stop = $0.stop ?? problem }
    }

    /// If `body` throws, starts no more requests. Those in flight are left alone, because they may be billed.
    func abortingOnError(_ body: () async throws -> Void) async {
        do {
            try await body()
        } catch {
            state.withLock { $0.error = $0.error ?? error }
        }
    }

    /// Returns the problem that stopped the run, if any, or throws the error that aborted it.
    func result() throws -> ModelProblem? {
        try state.withLock {
            if let error = $0.error { throw error }
            return $0.stop
        }
    }

    /// Waits until the limits allow a request, and reserves its estimated cost.
    ///
    /// - Returns: Whether the request may start. If so, `settle` must follow.
    func admit(costing estimate: Double) async throws(CancellationError) -> Bool {
        while !Task.isCancelled {
            switch admission(costing: estimate) {
            case .granted: return true
            case .denied: return false
            case .wait(let time): try? await Task.sleep(for: min(time, Self.maxSleep))
            }
        }
        throw CancellationError()
    }

    /// - Parameter correction: What a request cost, minus its estimate.
    func settle(correction: Double) {
        state.withLock {
            $0.spent += correction
            $0.requestsInFlight -= 1
        }
    }

    /// Holds back all requests, since a server that is busy for one is busy for the others.
    func pause(for delay: Duration) {
        state.withLock { $0.nextStart = max($0.nextStart, .now + delay) }
    }

    /// Stops the run if requests keep failing.
    func count(_ outcomes: [ModelOutcome]) {
        let problems = outcomes.compactMap(\.problem)
        state.withLock {
            $0.consecutiveFailures = problems.count == outcomes.count ? $0.consecutiveFailures + problems.count : 0
            // A single failed batch may be large, but says little about the next.
            let isRepeated = $0.consecutiveFailures > problems.count
            guard isRepeated, $0.consecutiveFailures >= RetryPolicy.maxConsecutiveFailures else { return }
            $0.stop = $0.stop ?? problems.last
        }
    }

    private func admission(costing estimate: Double) -> Admission {
        state.withLock { state in
            guard state.isRunning else { return .denied }
            let now = ContinuousClock.now
            guard state.nextStart <= now else { return .wait(state.nextStart - now) }
            // The tolerance absorbs rounding: three requests at 0.1 fit a limit of 0.3.
            guard estimate == 0 || state.spent + estimate <= spendingLimit * (1 + 1e-9) else {
                // Requests in flight usually cost less than their estimates.
                if state.requestsInFlight > 0 { return .wait(Self.maxSleep) }
                state.stop = ModelProblem(.spendingLimit)
                return .denied
            }
            state.nextStart = now + interval
            state.spent += estimate
            state.requestsInFlight += 1
            return .granted
        }
    }
}
