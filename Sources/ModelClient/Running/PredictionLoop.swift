package import QuorumCore

/// Runs a model over a queue of items: in batches, within the limits of rate and spending, and with retries.
package struct PredictionLoop: Sendable {
    /// What is left to do after a request.
    private enum NextStep {
        case none
        /// Only these items still need a prediction, and they may no longer be adjacent.
        case regroup([ModelItem])
        case split
        case retry(RetryPolicy.History)
    }

    /// More than any batch holds, so that none is cut short at the end of a page of items.
    private static let lookahead = 256
    /// How long a cancelled run still waits for a response that it will be billed for.
    private static let gracePeriod: Duration = .seconds(10)

    private let predictor: any Predictor
    private let settings: ModelSettings
    private let policy: RetryPolicy
    private let queue: any PredictionQueue
    private let state: RunState

    /// - Parameter spent: What counts against the spending limit already.
    package init(
        _ predictor: any Predictor, settings: ModelSettings, policy: RetryPolicy, queue: any PredictionQueue,
        spent: Double = 0
    ) {
        self.predictor = predictor
        self.settings = settings
        self.policy = policy
        self.queue = queue
        state = RunState(limits: settings.limits, spent: spent)
    }

    /// Calls `Predictor.prepare`, with retries.
    ///
    /// - Parameter onRetry: Called with the problem and the delay before the next attempt.
    package static func prepare(
        _ predictor: any Predictor, policy: RetryPolicy, onRetry: (ModelProblem, Duration) async throws -> Void
    ) async throws -> String? {
        var history = RetryPolicy.History()
        while true {
            do {
                return try await predictor.prepare()
            } catch let error as ModelError {
                guard case .retry(let delay) = policy.decision(after: error, itemCount: 1, isFree: true, &history)
                else { throw error }
                try await onRetry(error.problem, delay)
                try await Task.sleep(for: delay)
            }
        }
    }

    /// Returns when every item has an outcome, or when the run cannot go on. Requests in flight are finished first.
    ///
    /// - Returns: The problem that stopped the run, or nil if it reached the end of the queue.
    package func run() async throws -> ModelProblem? {
        try await withThrowingDiscardingTaskGroup { group in
            let (slots, freeSlot) = AsyncStream<Void>.makeStream()
            for _ in 0..<settings.limits.concurrency { freeSlot.yield() }
            var pending: ArraySlice<ModelItem> = []
            var isExhausted = false
            for await _ in slots {
                guard !group.isCancelled else { break }
                while !isExhausted, pending.count < Self.lookahead {
                    let page = try await queue.nextItems()
                    pending = (Array(pending) + page)[...]
                    isExhausted = page.isEmpty
                }
                guard state.stop == nil, !state.isCancelled, !pending.isEmpty else { break }
                let batch = nextBatch(of: &pending)
                group.addTask {
                    defer { freeSlot.yield() }
                    do {
                        try await send(batch)
                    } catch is CancellationError {
                        // Rethrowing would cancel the other requests, which may be billed.
                        state.cancel()
                    }
                }
            }
        }
        if Task.isCancelled || state.isCancelled { throw CancellationError() }
        return state.stop
    }

    private func nextBatch(of items: inout ArraySlice<ModelItem>) -> [ModelItem] {
        let batch = Array(items.prefix(predictor.batchLength(of: items.prefix(Self.lookahead))))
        items = items.dropFirst(batch.count)
        return batch
    }

    private func send(_ batch: [ModelItem]) async throws {
        let estimate = predictor.estimatedUsage(of: batch)
        var history = RetryPolicy.History()
        while try await state.admit(costing: settings.prices.cost(of: estimate)) {
            let next = try await withGracePeriod(Self.gracePeriod) { [history] in
                try await attempt(batch, estimate: estimate, after: history)
            }
            switch next {
            case .none: return
            case .regroup(let items):
                var remaining = items[...]
                while !remaining.isEmpty { try await send(nextBatch(of: &remaining)) }
                return
            case .split:
                for item in batch { try await send([item]) }
                return
            case .retry(let updated): history = updated
            }
        }
    }

    /// Makes one request that has been admitted, and records its result.
    private func attempt(
        _ batch: [ModelItem], estimate: ModelUsage, after history: RetryPolicy.History
    ) async throws -> NextStep {
        var usage = ModelUsage.zero
        defer { state.settle(correction: settings.prices.cost(of: usage - estimate)) }
        func record(_ outcomes: [ModelOutcome]?) async throws {
            if let outcomes { state.count(outcomes) }
            try await queue.didSend(batch, outcomes: outcomes, correction: usage - estimate)
        }
        let obsolete = try await queue.willSend(batch, charging: estimate)
        guard obsolete.isEmpty else { return .regroup(batch.filter { !obsolete.contains($0.id) }) }
        do {
            let response = try await predictor.predict(batch)
            usage = response.usage ?? estimate
            try await record(response.outcomes)
            return .none
        } catch let error as ModelError {
            if error.problem.mayBeBilled { usage = error.usage ?? estimate }
            var history = history
            switch policy.decision(after: error, itemCount: batch.count, isFree: settings.prices.isFree, &history) {
            case .retry(let delay):
                state.pause(for: delay)
                try await record(nil)
                try await queue.isRetrying(after: error.problem, in: delay)
                return .retry(history)
            case .split:
                try await record(nil)
                return .split
            case .skip:
                try await record(batch.map { _ in .failed(error.problem) })
                return .none
            case .stop:
                state.stop(because: error.problem)
                try await record(nil)
                return .none
            }
        }
    }
}

/// Runs `body`, and passes a cancellation on to it only after a delay.
private func withGracePeriod<Value: Sendable>(
    _ period: Duration, _ body: @escaping @Sendable () async throws -> Value
) async throws -> Value {
    let task = Task(operation: body)
    return try await withTaskCancellationHandler {
        try await task.value
    } onCancel: {
        Task {
            try await Task.sleep(for: period)
            task.cancel()
        }
    }
}
