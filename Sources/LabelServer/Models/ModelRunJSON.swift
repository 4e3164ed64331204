import LabelServices
import LabelStore
import QuorumCore

struct ModelRunJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelRun"

    let id: ModelRunID
    let state: JobState
    /// Whether new tasks started the run, rather than a person.
    let automatic: Bool
    /// null if the run was not limited to a number of tasks.
    @Nullable var maxTasks: Int?
    /// The name of its predictions. null until the run has started, like `tasks`.
    @Nullable var model: String?
    @Nullable var tasks: Int?
    let predicted: Int
    /// Tasks for which the model had nothing to suggest, such as silence.
    let empty: Int
    let failed: Int
    let usage: ModelUsageJSON
    /// Why the run failed, or why it is waiting until `retry_at`.
    @Nullable var problem: ModelProblemJSON?
    @Nullable var retryAt: DateTime?
    let createdAt: DateTime
    @Nullable var finishedAt: DateTime?

    init(_ run: ModelRun) {
        id = run.id
        state = run.state
        automatic = run.isAutomatic
        predicted = run.predicted
        empty = run.empty
        failed = run.failed
        usage = ModelUsageJSON(run.usage, cost: run.cost)
        createdAt = run.createdAt.dateTime
        maxTasks = run.maxTasks
        model = run.model
        tasks = run.tasks
        problem = run.problem.map(ModelProblemJSON.init)
        retryAt = run.retryAt?.dateTime
        finishedAt = run.finishedAt?.dateTime
    }
}

struct ModelRunPageJSON: Codable, Sendable {
    let runs: [ModelRunJSON]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: ModelRunID?
}

struct ModelProblemJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelProblem"

    let code: ModelProblem.Code
    let message: String
    /// The HTTP status and the words of the model's server, if any.
    @Nullable var status: Int?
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

        let task: TaskID
        let problem: ModelProblemJSON
    }

    let failures: [Failure]
    let total: Int
    /// The `after` cursor of the next page, or null on the last page.
    @Nullable var next: TaskID?

    init(_ failures: [ModelFailure], total: Int, limit: Int) {
        self.failures = failures.map { Failure(task: $0.task, problem: ModelProblemJSON($0.problem)) }
        self.total = total
        next = failures.last(ifFull: limit)?.task
    }
}
