import OutboundHTTP
import QuorumCore
import ServiceRecords

/// Decides what follows a failed request. A request that may have been billed is never repeated for a paid model.
package struct RetryPolicy: Sendable {
    enum Decision: Equatable {
        /// Send the same items again.
        case retry(after: Duration)
        /// Send each item on its own, to find the one at fault.
        case split
        /// Leave the items to people.
        case skip
        /// End the run, because no other request would succeed either.
        case stop
    }

    struct Attempt {
        var itemCount = 1
        var isPaid = false
        /// Whether the server had answered the request before.
        var followsResponse = false
    }

    /// The failed attempts at one request.
    struct History {
        fileprivate var retries = 0
        /// Attempts that failed for another reason than a busy server.
        fileprivate var failures = 0
        fileprivate var waited = Duration.zero
        /// A gateway's 502 means that the model is down, or that these items make it crash.
        fileprivate var badGateways = 0
        /// Those that a suspect request got just after another was answered.
        fileprivate var badGatewaysWhileUp = 0

        /// Whether the items may be the cause of the failures, although the server blames none.
        var isSuspect: Bool { badGateways >= RetryPolicy.maxAttempts }

        /// The backoff and the time spent so far, for another request that takes over the waiting.
        var wait: History { History(retries: retries, waited: waited) }
    }

    /// A run stops after this many failed items in a row, before more time and money go to a broken model.
    static let maxConsecutiveFailures = 10
    private static let maxAttempts = 3
    private static let maxBadGatewaysWhileUp = 2
    private static let maxBackoff: Duration = .seconds(60)

    /// How long one request is retried while the server is unreachable or busy.
    package var patience: Duration
    var backoff = HTTPRetry(delays: [1, 2, 4, 8, 16, 32].map { .seconds($0) } + [maxBackoff], jitter: 0.75...1)

    package init(patience: Duration) {
        self.patience = patience
    }

    /// Adds a failed attempt to `history`, and returns what to do next.
    func decision(after error: ModelError, of attempt: Attempt, _ history: inout History) -> Decision {
        let delay = max(backoff.delay(after: history.retries), error.retryAfter ?? .zero)
        history.retries += 1
        history.waited += delay
        if error.problem.cause != .busy { history.failures += 1 }
        if error.problem.mayBeBilled, attempt.isPaid { return .skip }
        let giveUp: Decision = attempt.itemCount > 1 ? .split : .skip
        if error.problem.isBadGateway {
            if history.isSuspect, attempt.followsResponse { history.badGatewaysWhileUp += 1 }
            history.badGateways += 1
            // Splitting loses nothing but context, so it needs less evidence than failing an item.
            let enough = attempt.itemCount > 1 ? 1 : Self.maxBadGatewaysWhileUp
            if history.badGatewaysWhileUp >= enough { return giveUp }
        }
        let retryOrGiveUp = history.failures < Self.maxAttempts ? .retry(after: min(delay, Self.maxBackoff)) : giveUp
        return switch error.problem.cause {
        case .busy: history.waited <= patience ? .retry(after: delay) : .stop
        case .setUp: .stop
        case .input: giveUp
        case .server, .lostResponse: retryOrGiveUp
        case .unusableResponse: attempt.itemCount > 1 ? .split : retryOrGiveUp
        }
    }
}

extension ModelProblem {
    enum Cause {
        /// The server did not take the request, but may later.
        case busy
        /// The address, key or account is at fault.
        case setUp
        /// Something about these items was refused.
        case input
        /// The server failed and said so.
        case server
        case lostResponse
        case unusableResponse
    }

    var cause: Cause {
        switch code {
        case .unreachable, .rateLimited, .unavailable: .busy
        case .unauthorized, .notFound, .outOfCredit, .spendingLimit, .addressNotAllowed, .keyMissing, .internalError:
            .setUp
        case .rejected, .unreadableAudio: .input
        case .serverError: .server
        case .timeout, .interrupted: .lostResponse
        case .invalidResponse, .incompleteResponse, .promptTruncated, .refused: .unusableResponse
        }
    }

    fileprivate var isBadGateway: Bool { status == 502 }

    /// The problem as the reason that an item failed. By then, a 502 is known not to mean that the server is down.
    var blamingItem: ModelProblem { isBadGateway ? ModelProblem(.serverError, status: status, detail: detail) : self }

    /// Whether the model may have done the work, so that its provider charges for it.
    package var mayBeBilled: Bool { cause == .lostResponse || cause == .unusableResponse }
}
