import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import MediaStorage
import QuorumCore
import ServiceRecords

/// Tasks with their answers, and their audio.
struct TaskController: Controller {
    let tag = APITag.labeling
    let store: LabelStore
    let files: MediaServer

    private let limit = QueryParameter.limit(max: 500, default: 50)
    private let state = QueryParameter.choice("state", of: TaskState.self)
    private let after = QueryParameter.after(TaskID.self, noun: "task")

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "tasks/:task", name: "get_task",
            summary: "Get a task with its answers and consensus",
            access: .member(.results, via: .task, scopes: [.read]),
            response: .json(TaskJSON.self)
        ) { _, context in
            let task = try await store.review.task(context.id("task"), for: context.user.viewer)
            let project = try await store.projects.project(context.project)
            return try await TaskJSON(task, of: project, names: store.accounts.userNames())
        }

        Endpoint(
            .get, "tasks/:task/audio", name: "get_task_audio",
            summary: "Download a task's audio",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .file("audio/flac")
        ) { request, context in
            let span = try await recording(context)
            return try await files.response(
                to: request, context, key: MediaKey.chunk(span.mediaKey), redirectingBrowsers: true)
        }

        Endpoint(
            .get, "tasks/:task/fields/:field/:position", name: "get_task_file",
            summary: "Download an image or a recording in a task's field",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .file("*/*")
        ) { request, context in
            let file = try await fieldFile(context)
            return try await files.response(
                to: request, context, key: MediaKey.blob(file.sha256), headers: [.contentType: file.type])
        }

        Endpoint(
            .get, "tasks/:task/peaks", name: "get_task_peaks",
            summary: "Get a task's waveform",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .file("application/json")
        ) { request, context in
            let span = try await recording(context)
            return try await files.response(to: request, context, key: MediaKey.chunk(span.peaksKey))
        }

        Endpoint(
            .get, "projects/:project/tasks", name: "list_tasks",
            summary: "List tasks with their answers and consensus",
            access: .member(.results, scopes: [.read]),
            query: [after, limit, state],
            response: .json(TaskPageJSON.self)
        ) { request, context in
            let limit = try request[limit]
            let project = try await store.projects.project(context.project)
            let tasks = try await store.review.tasks(
                in: project.id, state: request[state], after: request[after], limit: limit, for: context.user.viewer)
            return try await TaskPageJSON(tasks, of: project, limit: limit, names: store.accounts.userNames())
        }
    }

    /// The task's audio, for users who were assigned the task or may see results.
    private func visibleContent(_ context: MemberContext) async throws -> ChunkContent {
        let task = try await store.accessibleTask(of: context)
        if !context.role.may(.results), try await store.labeling.isPrivate(task, from: context.user.id) {
            throw DomainError.forbidden("This task is flagged as private; take the next one.")
        }
        return try await store.labeling.chunk(of: task).content
    }

    private func fieldFile(_ context: MemberContext) async throws -> FieldFile {
        let content = try await visibleContent(context)
        let name = try context.pathParameter("field")
        let form = try await store.projects.project(context.project).form
        guard let files = form[field: name]?.storedFiles(in: TaskFields(of: form, in: content).values[name]),
            let position = Int(try context.pathParameter("position")), files.indices.contains(position),
            try await !store.sources.hasExpiredFiles(context.id("task"))
        else { throw DomainError.notFound("There is no such file.") }
        return files[position]
    }

    private func recording(_ context: MemberContext) async throws -> AudioSpan {
        guard case .audio(let span) = try await visibleContent(context) else {
            throw DomainError.notFound("This is a text task; it has no recording.")
        }
        return span
    }
}
