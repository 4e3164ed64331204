import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import MediaStorage
import QuorumCore
import ServiceRecords
import Transcripts

/// A project's model and its runs.
struct ModelController: Controller {
    let tag = APITag.models
    let store: ModelStore
    let models: ModelService
    let files: MediaServer

    private let before = QueryParameter.before
    private let after = QueryParameter.after(TaskID.self, noun: "task")
    private let limit = QueryParameter.limit(max: 200, default: 25)
    private let token = QueryParameter.string("token")
    private let ifMatch = Parameter(
        name: "If-Match", schema: .nonEmptyString, isRequired: false,
        description: "The ETag of the settings that are replaced. The response is 412 if it is out of date.")

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/model", name: "get_model",
            summary: "Get a project's model and what it has cost",
            access: .member(.results, scopes: [.read]),
            response: .jsonWithETag(ModelStatusJSON.self)
        ) { _, context in
            try await status(for: context)
        }

        Endpoint(
            .put, "projects/:project/model", name: "connect_model",
            summary: "Connect a model, or replace its settings",
            access: .member(.curate, scopes: [.manage]),
            headers: [ifMatch],
            body: .json(ModelDraft.self),
            response: .jsonWithETag(ModelStatusJSON.self)
        ) { request, context, draft in
            let current = try await store.model(of: context.project)
            guard try etag(of: current, for: context).isListed(in: request.headers[.ifMatch] ?? "*") else {
                throw StoreError.staleModel
            }
            try await models.connect(
                draft, replacing: current, requestOrigin: request.head.authority.map { "http://\($0)" }, by: context)
            return try await status(for: context)
        }

        Endpoint(
            .get, "projects/:project/model/local", name: "list_local_models",
            summary: "List the models that Quorum can run itself",
            access: .member(.curate, scopes: [.manage]),
            response: .json(LocalModelsJSON.self)
        ) { _, context in
            try await LocalModelsJSON(models.local, in: context.project)
        }

        Endpoint(
            .get, "projects/:project/model/versions", name: "list_judge_versions",
            summary: "List the versions of a chat model's instructions, newest first",
            access: .member(.results, scopes: [.read]),
            response: .json(JudgeVersionListJSON.self)
        ) { _, context in
            JudgeVersionListJSON(versions: try await models.judgeVersions(of: context.project))
        }

        Endpoint(
            .post, "projects/:project/model/trials", name: "try_model",
            summary: "Try a model's settings on a made-up item, without saving them",
            access: .member(.curate, scopes: [.manage]),
            body: .json(ModelDraft.self),
            response: .json(ModelTrialJSON.self)
        ) { _, context, draft in
            ModelTrialJSON(problem: try await models.problem(with: draft, by: context).map(ModelProblemJSON.init))
        }

        Endpoint(
            .delete, "projects/:project/model", name: "disconnect_model",
            summary: "Disconnect the model and delete its key",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.disconnectModel(of: context.project, by: context.user.id, at: .now)
        }

        Endpoint(
            .post, "projects/:project/model/runs", name: "start_model_run",
            summary: "Send tasks to the model",
            access: .member(.curate, scopes: [.manage]),
            body: .json(ModelRunDraft.self),
            response: .json(ModelRunJSON.self, status: .accepted)
        ) { _, context, draft in
            ModelRunJSON(
                try await models.startRun(
                    on: draft.tasks ?? .waiting, maxTasks: draft.maxTasks, retriesFailed: draft.retryFailed ?? false,
                    by: context))
        }

        Endpoint(
            .get, "projects/:project/model/runs", name: "list_model_runs",
            summary: "List the model's runs, newest first",
            access: .member(.results, scopes: [.read]),
            query: [before, limit],
            response: .json(ModelRunPageJSON.self)
        ) { request, context in
            let limit = try request[limit]
            let runs = try await store.modelRuns(in: context.project, before: request[before], limit: limit)
            return ModelRunPageJSON(runs: runs.map(ModelRunJSON.init), next: runs.last(ifFull: limit)?.id)
        }

        Endpoint(
            .get, "projects/:project/model/runs/:run", name: "get_model_run",
            summary: "Get a run's progress",
            access: .member(.results, scopes: [.read]),
            response: .json(ModelRunJSON.self)
        ) { _, context in
            ModelRunJSON(try await store.modelRun(context.id("run"), in: context.project))
        }

        Endpoint(
            .delete, "projects/:project/model/runs/:run", name: "cancel_model_run",
            summary: "Cancel a run",
            access: .member(.curate, scopes: [.manage]),
            response: .json(ModelRunJSON.self)
        ) { _, context in
            try await ModelRunJSON(
                store.cancelModelRun(context.id("run"), in: context.project, by: context.user.id, at: .now))
        }

        Endpoint(
            .get, "projects/:project/model/failures", name: "list_model_failures",
            summary: "List the tasks for which the model gave no prediction",
            access: .member(.results, scopes: [.read]),
            query: [after, limit],
            response: .json(ModelFailurePageJSON.self)
        ) { request, context in
            let limit = try request[limit]
            let (failures, total) = try await store.modelFailures(
                in: context.project, after: request[after], limit: limit)
            return ModelFailurePageJSON(failures, total: total, limit: limit)
        }

        Endpoint(
            .get, "model-audio/:task/audio.flac", name: "get_model_audio",
            summary: "Download a task's audio with the token that a Label Studio backend is sent",
            access: .anybody,
            query: [token],
            response: .file("audio/flac")
        ) { request, context in
            let key = try await audioKey(of: context.id("task"), token: request[token])
            return try await files.response(to: request, context, key: key)
        }

        Endpoint(
            .get, "model-audio/:task/:file", name: "get_named_model_audio",
            summary: "Download a task's audio under any file name, as in the link that a Label Studio backend is sent",
            access: .anybody,
            query: [token],
            response: .file("audio/flac")
        ) { request, context in
            let key = try await audioKey(of: context.id("task"), token: request[token])
            return try await files.response(to: request, context, key: key)
        }
    }

    private func audioKey(of task: TaskID, token: String?) async throws -> String {
        guard let span = try await store.audio(of: task, forModelWith: Secret(token ?? "").hash) else {
            throw DomainError.notFound("This link works only while the model is answering the task.")
        }
        return MediaKey.chunk(span.mediaKey)
    }

    private func status(for member: MemberContext) async throws -> (ModelStatusJSON, EntityTag) {
        let model = try await store.model(of: member.project)
        let spending = try await store.modelSpending(in: member.project)
        let mismatches = try await store.languageMismatches(
            in: member.project, limit: 100, where: WhisperLanguage.contradicts)
        let status = ModelStatusJSON(
            model.map { ModelJSON($0, for: member.role) }, spending: spending, mismatches: mismatches,
            detected: try await store.detectedLanguages(in: member.project))
        return (status, try etag(of: model, for: member))
    }

    /// Covers only the settings, so that a run's spending does not make an edit stale.
    private func etag(of model: ConnectedModel?, for member: MemberContext) throws -> EntityTag {
        try EntityTag(of: model.map { ModelJSON($0, for: member.role) })
    }
}

private struct ModelRunDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["max_tasks": .integer(minimum: 1)]

    /// Which tasks to send: those that are `waiting` for people (the default), those that people have `labeled`, or
    /// `all`. Each choice includes the random sample and the gold tasks.
    let tasks: RunScope?
    /// Omit it to send all of those tasks.
    let maxTasks: Int?
    /// Whether to send the tasks that failed again, which may be billed again. The default is false.
    let retryFailed: Bool?
}
