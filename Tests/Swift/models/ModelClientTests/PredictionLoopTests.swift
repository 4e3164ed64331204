import OutboundHTTP
import QuorumCore
import ServiceRecords
import Synchronization
import Testing

@testable import ModelClient

@Suite struct PredictionLoopTests {
    /// A model behind a gateway, which responds with 502 while the model is down.
    private final class Gateway: Predictor {
        let isPaid = true
        private let batchSize: Int
        private let crashingItems: Set<Int64>
        private let restartRequests: Int
        private let state: Mutex<(downFor: Int, answered: [Int64])>

        /// Times are counted in requests.
        init(batchSize: Int = 1, crashingOn items: Set<Int64> = [], restartsIn restart: Int = 0, downFor: Int = 0) {
            self.batchSize = batchSize
            crashingItems = items
            restartRequests = restart
            state = Mutex((downFor, []))
        }

        var answered: [Int64] { state.withLock { $0.answered.sorted() } }

        func prepare() -> String? { nil }
        func batchLength(of items: ArraySlice<ModelItem>) -> Int { min(batchSize, items.count) }
        func estimatedUsage(of items: [ModelItem]) -> ModelUsage { ModelUsage(requests: 1) }

        func predict(_ items: [ModelItem]) throws -> ModelResponse {
            try state.withLock { state in
                let isDown = state.downFor > 0
                guard !isDown, crashingItems.isDisjoint(with: items.map(\.id)) else {
                    state.downFor = isDown ? state.downFor - 1 : restartRequests
                    throw ModelError(.unavailable, status: 502)
                }
                state.answered += items.map(\.id)
                return ModelResponse(outcomes: items.map { _ in .empty })
            }
        }
    }

    private actor Queue: PredictionQueue {
        private var items = (0..<40).map {
            ModelItem(id: $0, content: .text(TextSpan(startByte: 0, endByte: 1, text: "a")))
        }
        private(set) var failures: [Int64: ModelProblem] = [:]

        func nextItems() -> [ModelItem] {
            defer { items = [] }
            return items
        }

        func didDetect(_ language: String, in item: ModelItem) {}

        func willSend(_ items: [ModelItem], charging estimate: ModelUsage) -> Set<Int64> { [] }

        func didSend(_ items: [ModelItem], outcomes: [ModelOutcome]?, correction: ModelUsage) {
            for (item, outcome) in zip(items, outcomes ?? []) { failures[item.id] = outcome.problem }
        }

        func isRetrying(after problem: ModelProblem, in delay: Duration) {}
    }

    private func run(
        _ gateway: Gateway, concurrency: Int = 1, patience: Duration = .seconds(10)
    ) async throws -> (stop: ModelProblem?, failures: [Int64: ModelProblem]) {
        var settings = ModelSettings(api: .chat, url: "", name: "tiny")
        settings.limits.concurrency = concurrency
        var policy = RetryPolicy(patience: patience)
        policy.backoff = HTTPRetry(delays: (0...16).map { .microseconds(1 << $0) }, jitter: 0.75...1)
        let queue = Queue()
        let stop = try await PredictionLoop(gateway, settings: settings, policy: policy, queue: queue).run()
        return (stop, await queue.failures)
    }

    @Test(
        "Items that crash the model fail, and all others are answered once",
        arguments: [[0], [4, 5, 6], [2, 9]] as [Set<Int64>], [(1, 0), (1, 4), (2, 0), (2, 4)])
    func crashingItems(items: Set<Int64>, model: (batchSize: Int, restart: Int)) async throws {
        let gateway = Gateway(batchSize: model.batchSize, crashingOn: items, restartsIn: model.restart)
        let (stop, failures) = try await run(gateway)
        #expect(gateway.answered == (0..<40).filter { !items.contains($0) })
        #expect(stop == nil && Set(failures.keys) == items)
        #expect(failures.values.allSatisfy { $0 == ModelProblem(.serverError, status: 502) })
    }

    @Test("An outage costs no item", arguments: [1, 3], [1, 4])
    func outage(batchSize: Int, concurrency: Int) async throws {
        let gateway = Gateway(batchSize: batchSize, downFor: 14)
        let (stop, failures) = try await run(gateway, concurrency: concurrency)
        #expect(stop == nil && failures.isEmpty && gateway.answered == Array(0..<40))
    }

    @Test("A last item that crashes the model cannot be told from an outage")
    func crashingLastItem() async throws {
        let gateway = Gateway(crashingOn: [39])
        let (stop, failures) = try await run(gateway, patience: .milliseconds(10))
        #expect(stop?.code == .unavailable && failures.isEmpty && gateway.answered == Array(0..<39))
    }

    @Test("A model that stays down stops the run, and no item is blamed")
    func lastingOutage() async throws {
        let (stop, failures) = try await run(Gateway(downFor: .max), patience: .milliseconds(10))
        #expect(stop?.code == .unavailable && failures.isEmpty)
    }
}
