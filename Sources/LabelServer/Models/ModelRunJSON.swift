import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

struct ModelRunJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelRun"

    let id: ModelRunID
    /// Whether it waits, runs or has ended.
    let state: JobState
    /// Whether new tasks started the run, rather than a person.
    let automatic: Bool
    /// Which tasks it sends: the `tasks` that it was started with.
    let scope: RunScope
    /// The number of tasks that the run is limited to, or null.
    @Nullable var maxTasks: Int?
    /// The name of its predictions. null until the run has started.
    @Nullable var model: String?
    /// The number of tasks to send. null until the run has started.
    @Nullable var tasks: Int?
    /// The share of a local model that the run has downloaded, from 0 to 1. null if it needed no download.
    @Nullable var downloaded: Double?
    /// The number of tasks that got a prediction.
    let predicted: Int
    /// Tasks for which the model had nothing to suggest, such as silence.
    let empty: Int
    /// The empty tasks that got no words because nobody speaks in them.
    let silent: Int
    /// The number of tasks on which the model failed.
    let failed: Int
    /// What it has used and cost so far.
    let usage: ModelUsageJSON
    /// Why the run failed, or why it is waiting until `retry_at`.
    @Nullable var problem: ModelProblemJSON?
    /// When a waiting run tries again.
    @Nullable var retryAt: DateTime?
    let createdAt: DateTime
    /// When it ended.
    @Nullable var finishedAt: DateTime?

    init(_ run: ModelRun) {
        id = run.id
        state = run.state
        automatic = run.isAutomatic
        scope = run.scope
        predicted = run.predicted
        empty = run.empty
        silent = run.silent
        failed = run.failed
        usage = ModelUsageJSON(run.usage, cost: run.cost)
        createdAt = run.createdAt.dateTime
        maxTasks = run.maxTasks
        model = run.model
        tasks = run.tasks
        downloaded = run.downloaded
        problem = run.problem.map(ModelProblemJSON.init)
        retryAt = run.retryAt?.dateTime
        finishedAt = run.finishedAt?.dateTime
    }
}

struct ModelRunPageJSON: Codable, Sendable {
    /// The runs, newest first.
    let runs: [ModelRunJSON]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: ModelRunID?
}

struct ModelProblemJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelProblem"

    /// The kind of problem.
    let code: ModelProblem.Code
    /// The problem in words.
    let message: String
    /// The HTTP status from the model's server, if any.
    @Nullable var status: Int?
    /// What the model's server said, if anything.
    @Nullable var detail: String?

    init(_ problem: ModelProblem) {
        code = problem.code
        message = problem.message
        status = problem.status
        detail = problem.detail
    }
}

struct ModelFailurePageJSON: Codable, Sendable {
    struct Failure: Codable, Sendable, NamedSchema {
        static let schemaName = "ModelFailure"

        /// The task that got no prediction.
        let task: TaskID
        /// Why it got none.
        let problem: ModelProblemJSON
    }

    /// The tasks on which the model failed.
    let failures: [Failure]
    /// Their number on all pages.
    let total: Int
    /// The `after` cursor of the next page, or null on the last page.
    @Nullable var next: TaskID?

    init(_ failures: [ModelFailure], total: Int, limit: Int) {
        self.failures = failures.map { Failure(task: $0.task, problem: ModelProblemJSON($0.problem)) }
        self.total = total
        next = failures.last(ifFull: limit)?.task
    }
}
