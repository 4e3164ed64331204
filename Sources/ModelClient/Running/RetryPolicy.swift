import QuorumCore

/// Decides what follows a failed request. A request that may have been billed is never repeated if it has a price.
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

    /// The failed attempts at one request.
    struct History {
        fileprivate var retries = 0
        /// Attempts that failed for another reason than a busy server.
        fileprivate var failures = 0
        fileprivate var waited = Duration.zero
    }

    /// A run stops after this many failed items in a row, before more time and money go to a broken model.
    static let maxConsecutiveFailures = 10
    private static let maxAttempts = 3
    private static let maxBackoff: Duration = .seconds(60)

    /// How long one request is retried while the server is unreachable or busy.
    package var patience: Duration
    /// The delay before the first retry. It doubles with each further one.
    package var initialBackoff: Duration = .seconds(1)

    package init(patience: Duration) {
        self.patience = patience
    }

    /// Adds a failed attempt to `history`, and returns what to do next.
    func decision(after error: ModelError, itemCount: Int, isFree: Bool, _ history: inout History) -> Decision {
        let delay = delay(after: error, retries: history.retries)
        history.retries += 1
        history.waited += delay
        if error.problem.cause != .busy { history.failures += 1 }
        if error.problem.mayBeBilled, !isFree { return .skip }
        let giveUp: Decision = itemCount > 1 ? .split : .skip
        let retryOrGiveUp = history.failures < Self.maxAttempts ? .retry(after: min(delay, Self.maxBackoff)) : giveUp
        return switch error.problem.cause {
        case .busy: history.waited <= patience ? .retry(after: delay) : .stop
        case .setUp: .stop
        case .input: giveUp
        case .server, .lostResponse: retryOrGiveUp
        case .unusableResponse: itemCount > 1 ? .split : retryOrGiveUp
        }
    }

    /// Exponential backoff with jitter, or what the server asked for if that is longer.
    private func delay(after error: ModelError, retries: Int) -> Duration {
        let backoff = min(initialBackoff * (1 << min(retries, 16)), Self.maxBackoff) * Double.random(in: 0.75...1)
        return max(backoff, error.retryAfter ?? .zero)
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
        case .invalidResponse, .incompleteResponse, .refused: .unusableResponse
        }
    }

    /// Whether the model may have done the work, so that its provider charges for it.
    package var mayBeBilled: Bool { cause == .lostResponse || cause == .unusableResponse }
}
