import HTTPTypes
import Hummingbird
import LabelStore
import LabelWorker
import MediaStorage
import QuorumCore
import ServiceRecords

/// The chunks next to a task, and moving the cuts between them. These endpoints never return an answer.
struct CutController: Controller {
    let tag = APITag.labeling
    let contexts: ContextService
    let cuts: CutService
    let files: MediaServer

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "tasks/:task/context", name: "get_task_context",
            summary: "Get the chunks before and after a task's chunk",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .json(ContextJSON.self)
        ) { _, context in
            let (current, before, after) = try await contexts.context(for: context)
            return ContextJSON(before: before, after: after, of: current.task)
        }

        Endpoint(
            .get, "tasks/:task/context/:chunk/audio", name: "get_context_audio",
            summary: "Download the audio of a chunk next to a task",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .file("audio/flac")
        ) { request, context in
            let span = try await contexts.recording(of: context.id("chunk"), for: context)
            return try await files.response(
                to: request, context, key: MediaKey.chunk(span.mediaKey), redirectingBrowsers: true)
        }

        Endpoint(
            .get, "tasks/:task/context/:chunk/peaks", name: "get_context_peaks",
            summary: "Get the waveform of a chunk next to a task",
            access: .member(.see, via: .task, scopes: [.read, .annotate]),
            response: .file("application/json")
        ) { request, context in
            let span = try await contexts.recording(of: context.id("chunk"), for: context)
            return try await files.response(to: request, context, key: MediaKey.chunk(span.peaksKey))
        }

        Endpoint(
            .post, "tasks/:task/cut", name: "move_cut",
            summary: "Move a cut of a task's recording, or propose it if others' work would be lost",
            access: .member(.label, via: .task, scopes: [.annotate]),
            body: .json(CutDraft.self),
            response: .json(CutJSON.self)
        ) { _, context, draft in
            CutJSON(try await cuts.move(draft.edge, to: draft.sample, by: context))
        }
    }
}
