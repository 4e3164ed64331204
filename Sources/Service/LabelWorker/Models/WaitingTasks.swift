import LabelServices
import LabelStore
import ModelClient
import QuorumCore
import ServiceRecords

/// The tasks of one run, as the queue of a `PredictionLoop`.
actor WaitingTasks: PredictionQueue {
    private static let pageSize = 256
    /// How long a response is kept while the database cannot store it. Getting it again would cost time or money.
    private static let databasePatience: Duration = .seconds(300)

    private let store: LabelStore
    private let claim: ModelRunClaim
    /// The name of the predictions.
    private let model: String
    private let selection: UnpredictedTasks
    /// The run leaves out this task and all earlier ones.
    private let start: TaskID
    private var cursor: TaskID
    private var remaining: Int
    /// A judge gets the sample first, so that it can be measured early. An ASR model needs adjacent chunks together.
    private var isInSample: Bool
    /// The tasks that were read with the sample, and may not have been sent yet.
    private var sampled: Set<TaskID> = []

    /// Counts the run's tasks, and records that it has begun.
    ///
    /// - Parameter instructions: What the model is told under this claim, if it is a judge. They decide its version.
    init(of claim: ModelRunClaim, model name: String, instructions: JudgeInstructions?, store: LabelStore) async throws
    {
        let run = claim.run
        self.store = store
        self.claim = claim
        var model = name
        if let instructions {
            do {
                model = try await store.models.useJudge(name, given: instructions, under: claim, at: .now)
            } catch {
                throw error.code == .stale ? CancellationError() : error
            }
        }
        self.model = model
        isInSample = instructions != nil
        let start = TaskID(try await store.models.includeLeftoverTasks(in: claim, model: model).value - 1)
        self.start = start
        cursor = start
        let selection = try await store.models.unpredictedTasks(of: run, by: model)
        self.selection = selection
        let waiting = try await store.models.count(selection, after: start)
        // Tasks that arrive later are left to the next run.
        remaining = min(waiting, run.maxTasks.map { max(0, $0 - run.finishedTasks) } ?? waiting)
        try await store.models.begin(claim, model: model, tasks: run.finishedTasks + remaining)
    }

    func nextItems() async throws -> [ModelItem] {
        while remaining > 0 {
            let page = try await store.models.page(
                of: selection, onlySample: isInSample, after: cursor, limit: Self.pageSize)
            guard let last = page.last else {
                guard isInSample else { break }
                isInSample = false
                cursor = start
                continue
            }
            cursor = last.id
            let tasks = page.filter { !sampled.contains($0.id) }.prefix(remaining)
            guard !tasks.isEmpty else { continue }
            if isInSample { sampled.formUnion(tasks.map(\.id)) }
            remaining -= tasks.count
            // The IDs of recordings that were chunked at the same time can interleave.
            return tasks.sorted { ($0.chunk.source, $0.id) < ($1.chunk.source, $1.id) }.map(ModelItem.init)
        }
        return []
    }

    func willSend(_ items: [ModelItem], charging estimate: ModelUsage) async throws -> Set<Int64> {
        do {
            let obsolete = try await store.models.willSend(
                items.map(\.task), to: model, charging: estimate, under: claim)
            return Set(obsolete.map(\.value))
        } catch {
            throw error.code == .stale ? CancellationError() : error
        }
    }

    func didSend(_ items: [ModelItem], outcomes: [ModelOutcome]?, correction: ModelUsage) async throws {
        let deadline = ContinuousClock.now + Self.databasePatience
        while true {
            do {
                return try await store.models.didSend(
                    items.map(\.task), to: model, outcomes: outcomes?.map(ModelTaskOutcome.init),
                    correction: correction, under: claim, at: .now)
            } catch {
                guard [.unavailable, .diskFull].contains(error.code), .now < deadline else { throw error }
            }
            try await Task.sleep(for: .seconds(1))
        }
    }

    func didDetect(_ language: String, in item: ModelItem) async {
        guard let recording = item.recording else { return }
        // An outage of the database must not cost the response, which `didSend` keeps until it can be stored.
        try? await store.models.record(detectedLanguage: language, of: SourceID(recording))
    }

    func isRetrying(after problem: ModelProblem, in delay: Duration) async throws {
        try await store.models.report(problem, of: claim, retryAt: Timestamp.now.advanced(by: delay))
    }
}

extension ModelItem {
    fileprivate init(_ task: UnpredictedTask) {
        let content: Content =
            switch task.chunk.content {
            case .text(let span): .text(span)
            case .audio(let span): .audio(span, recording: task.chunk.source.value)
            }
        self.init(id: task.id.value, content: content, language: task.language, detectedLanguage: task.detectedLanguage)
    }

    fileprivate var task: TaskID { TaskID(id) }
}

extension ModelTaskOutcome {
    fileprivate init(_ outcome: ModelOutcome) {
        switch outcome {
        case .answer(let answer):
            self = .predicted(
                label: answer.label, score: answer.score, words: answer.words, timing: answer.timing,
                reason: answer.reason)
        case .empty: self = .empty
        case .silent: self = .silent
        case .failed(let problem): self = .failed(problem)
        }
    }
}
