import QuorumCore
package import ServiceRecords

/// Runs a model over a queue of items: in batches, within the limits of rate and spending, and with retries.
package struct PredictionLoop: Sendable {
    /// What is left to do after a request.
    private enum NextStep {
        case none
        /// Only these items still need a prediction, and they may no longer be adjacent.
        case regroup([ModelItem])
        case split
        /// The response was not enough, and the predictor knows what to ask next.
        case followUp
        case retry(RetryPolicy.History)
    }

    /// How long a cancelled run still waits for a response that it will be billed for.
    private static let gracePeriod: Duration = .seconds(10)

    private let predictor: any Predictor
    private let settings: ModelSettings
    private let policy: RetryPolicy
    private let queue: any PredictionQueue
    private let state: RunState
    private let backlog: Backlog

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
        backlog = Backlog(for: predictor)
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
                let decision = policy.decision(after: error, of: RetryPolicy.Attempt(), &history)
                guard case .retry(let delay) = decision else { throw error }
                try await onRetry(error.problem, delay)
                try await Task.sleep(for: delay)
            }
        }
    }

    /// Returns when every item has an outcome, or when the run cannot go on. Requests in flight are finished first.
    ///
    /// - Returns: The problem that stopped the run, or nil if it reached the end of the queue.
    package func run() async throws -> ModelProblem? {
        await withDiscardingTaskGroup { group in
            let (slots, freeSlot) = AsyncStream<Void>.makeStream()
            for _ in 0..<settings.limits.concurrency { freeSlot.yield() }
            var isExhausted = false
            for await _ in slots {
                guard !group.isCancelled else { break }
                await state.abortingOnError {
                    while !isExhausted, backlog.needsItems {
                        let page = try await queue.nextItems()
                        backlog.append(page)
                        isExhausted = page.isEmpty
                    }
                }
                guard state.isRunning, let batch = backlog.takeBatch() else { break }
                group.addTask {
                    await state.abortingOnError { try await send(batch) }
                    freeSlot.yield()
                }
            }
        }
        try Task.checkCancellation()
        return try state.result()
    }

    private func send(_ batch: [ModelItem], after earlier: RetryPolicy.History = RetryPolicy.History()) async throws {
        var history = earlier
        while true {
            let estimate = predictor.estimatedUsage(of: batch)
            guard try await state.admit(costing: settings.prices.cost(of: estimate)) else { return }
            let next = try await withGracePeriod(Self.gracePeriod) { [history] in
                try await attempt(batch, estimate: estimate, after: history)
            }
            switch next {
            case .none: return
            case .followUp: continue
            case .regroup(let items):
                var remaining = items[...]
                while let batch = predictor.takeBatch(from: &remaining) { try await send(batch) }
                return
            case .split:
                backlog.split(batch)
                while let item = backlog.takeSingle() { try await send([item]) }
                return
            case .retry(let updated):
                history = updated
                // Whether other items get through shows if these or the server are at fault.
                if history.isSuspect, let other = backlog.takeBatch() { try await send(other, after: history.wait) }
            }
        }
    }

    /// Makes one request that has been admitted, and records its result.
    private func attempt(
        _ batch: [ModelItem], estimate: ModelUsage, after history: RetryPolicy.History
    ) async throws -> NextStep {
        var usage = ModelUsage.zero
        defer { state.settle(correction: settings.prices.cost(of: usage - estimate)) }
        func record(_ outcomes: [ModelOutcome]?, of revised: [ModelItem]? = nil) async throws {
            if let outcomes { state.count(outcomes) }
            try await queue.didSend(revised ?? batch, outcomes: outcomes, correction: usage - estimate)
        }
        let obsolete = try await queue.willSend(batch, charging: estimate)
        guard obsolete.isEmpty else { return .regroup(batch.filter { !obsolete.contains($0.id) }) }
        let attempt = RetryPolicy.Attempt(
            itemCount: batch.count, isPaid: predictor.isPaid, followsResponse: state.isResponding)
        do {
            let response = try await predictor.predict(batch)
            state.isResponding = true
            usage = response.usage ?? estimate
            if let language = response.detectedLanguage { try await queue.didDetect(language, in: batch[0]) }
            try await record(response.outcomes, of: response.revisedItems)
            return response.outcomes == nil ? .followUp : .none
        } catch let error as ModelError {
            state.isResponding = false
            if error.problem.mayBeBilled { usage = error.usage ?? estimate }
            var history = history
            switch policy.decision(after: error, of: attempt, &history) {
            case .retry(let delay):
                state.pause(for: delay)
                try await record(nil)
                try await queue.isRetrying(after: error.problem, in: delay)
                return .retry(history)
            case .split:
                try await record(nil)
                return .split
            case .skip:
                try await record(batch.map { _ in .failed(error.problem.blamingItem) })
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
