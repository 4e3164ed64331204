import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The tags, glossary and known words that help people write transcripts.
struct TranscriptionAidsController: Controller {
    let tag = APITag.projects
    let store: LabelStore
    let settledWords: SettledWords

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/transcription-aids", name: "get_transcription_aids",
            summary: "Get a project's tags, speaker tags and glossary",
            access: .member(.see, scopes: [.read, .annotate]),
            response: .jsonWithETag(TranscriptionAidsJSON.self)
        ) { _, context in
            try tagged(await store.projects.transcriptionAids(of: context.project))
        }

        Endpoint(
            .put, "projects/:project/transcription-aids", name: "set_transcription_aids",
            summary: "Set a project's tags, speaker tags and glossary",
            access: .member(.curate, scopes: [.manage]),
            headers: [.ifMatch],
            body: .json(TranscriptionAidsJSON.self),
            response: .jsonWithETag(TranscriptionAidsJSON.self)
        ) { request, context, input in
            let before = try await store.projects.transcriptionAids(of: context.project)
            try tagged(before).etag.checkIfMatch(in: request)
            let after = try input.validated()
            try await store.projects.changeTranscriptionAids(
                from: before, to: after, of: context.project, by: context.user.id, at: .now)
            return try tagged(after)
        }

        Endpoint(
            .get, "projects/:project/words", name: "list_settled_words",
            summary: "List the frequent words of a project's settled transcripts",
            access: .member(.label, scopes: [.read, .annotate]),
            response: .json([String].self, under: "words")
        ) { _, context in
            let project = try await store.projects.project(context.project)
            guard project.form.mainQuestion?.kind == .transcription,
                try await store.projects.transcriptionAids(of: context.project).suggestsSettledWords
            else { return [] }
            return try await settledWords.words(of: project, for: context.user.id)
        }
    }

    private func tagged(_ aids: TranscriptionAids) throws -> (json: TranscriptionAidsJSON, etag: EntityTag) {
        let json = TranscriptionAidsJSON(aids)
        return (json, try EntityTag(of: json))
    }
}
