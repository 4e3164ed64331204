import HTTPTypes
import Hummingbird
import MediaStorage
import QuorumCore

/// Tasks with their answers, and their audio.
struct TaskController: Controller {
    let tag = APITag.labeling
    let labeling: LabelingService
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
            let (project, task) = try await labeling.task(context.id("task"), for: context.user)
            return try await TaskJSON(task, policy: project.policy, names: labeling.userNames())
        }

        Endpoint(
            .get, "tasks/:task/audio", name: "get_task_audio",
            summary: "Download a task's audio",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .file("audio/flac")
        ) { request, context in
            let span = try await labeling.recording(of: context.id("task"), for: context.user, as: context.role)
            return try await files.response(
                to: request, context, key: MediaKey.chunk(span.mediaKey), redirectingBrowsers: true)
        }

        Endpoint(
            .get, "tasks/:task/peaks", name: "get_task_peaks",
            summary: "Get a task's waveform",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .file("application/json")
        ) { request, context in
            let span = try await labeling.recording(of: context.id("task"), for: context.user, as: context.role)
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
            let (project, tasks) = try await labeling.tasks(
                in: context.project, state: request[state], after: request[after], limit: limit, for: context.user)
            return try await TaskPageJSON(tasks, of: project, limit: limit, names: labeling.userNames())
        }
    }
}

extension AudioSpan {
    /// The storage key of the chunk's waveform, which is stored next to its audio.
    var peaksKey: String {
        guard let dot = mediaKey.lastIndex(of: ".") else { return mediaKey + ".peaks.json" }
        return mediaKey[..<dot] + ".peaks.json"
    }
}
