package import QuorumCore
package import ServiceRecords

package typealias ModelRunID = Identifier<ModelRun>

/// A background job that sends a project's tasks to its model.
package struct ModelRun: Sendable, Hashable {
    package let id: ModelRunID
    package let project: ProjectID
    package let state: JobState
    /// Whether new tasks started the run, rather than a person.
    package let isAutomatic: Bool
    /// Earlier tasks are left out.
    package let firstTask: TaskID
    package let maxTasks: Int?
    /// The name of its predictions, or nil until it has started.
    package let model: String?
    /// The number of tasks to send, or nil until they are counted.
    package let tasks: Int?
    package let predicted: Int
    package let empty: Int
    package let failed: Int
    /// Includes an estimate for each request whose response has not arrived.
    package let usage: ModelUsage
    package let cost: Double
    /// Why the run failed or is waiting.
    package let problem: ModelProblem?
    package let retryAt: Timestamp?
    package let createdAt: Timestamp
    package let finishedAt: Timestamp?
    /// The share of a local model that the run has downloaded, or nil if it needed no download.
    package let downloaded: Double?
    /// The empty tasks that got no words because nobody speaks in them.
    package let silent: Int
    package let scope: RunScope
    /// The name of its first predictions. It differs from `model` if the model or its instructions changed under way.
    let firstModel: String?

    /// The number of tasks that have an outcome.
    package var finishedTasks: Int { predicted + empty + failed }
}

extension ModelRun: RowRecord {
    /// Columns of `model_run r`.
    static let columns: ColumnList = """
        r.id, r.project, r.state, r.automatic, r.first_task, r.max_tasks, r.model, r.tasks, r.predicted, r.empty, \
        r.failed, \(ModelUsage.columns), r.cost, \(ModelProblem.columns), r.retry_at, r.created_at, r.finished_at, \
        r.downloaded, r.silent, r.scope, r.first_model
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            id: row.next(), project: row.next(), state: row.next(), isAutomatic: row.next(), firstTask: row.next(),
            maxTasks: row.next(), model: row.next(), tasks: row.next(), predicted: row.next(), empty: row.next(),
            failed: row.next(), usage: row.next(), cost: row.next(), problem: row.next(), retryAt: row.next(),
            createdAt: row.next(), finishedAt: row.next(), downloaded: row.next(), silent: row.next(),
            scope: row.next(), firstModel: row.next())
    }
}

extension ModelUsage: RowRecord {
    /// Columns of `model_run`.
    static let columns: ColumnList = "requests, audio_seconds, input_tokens, output_tokens"

    init(row: inout Row) throws(StoreError) {
        try self.init(requests: row.next(), audioSeconds: row.next(), inputTokens: row.next(), outputTokens: row.next())
    }
}

extension ModelProblem.Code: ColumnValue {}

extension ModelProblem: RowRecord {
    /// Columns of `model_run` or `model_task`.
    static let columns: ColumnList = "problem, problem_status, problem_detail"

    init(row: inout Row) throws(StoreError) {
        try self.init(row.next(), status: row.next(), detail: row.next())
    }
}
