import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A project's uploaded files.
struct SourceController: Controller {
    let tag = APITag.uploads
    let store: LabelStore
    let uploads: UploadService

    private let filename = QueryParameter.filename
    private let group = QueryParameter.string("group")
    private let language = QueryParameter.string("language")
    private let licence = QueryParameter.string("licence")
    private let consent = QueryParameter.string("consent")
    private let cut = QueryParameter.choice("cut", of: UploadMetadata.Cut.self)
    private let channels = QueryParameter.choice("channels", of: UploadMetadata.Channels.self)
    private let stream = QueryParameter.optionalInteger("stream", in: Cutting.streams)
    /// These three are for transcripts and archives.
    private let content = QueryParameter.choice("as", of: UploadMetadata.Content.self).ignoringEmptyValue
    private let model = QueryParameter.string("model")
    private let author = QueryParameter.string("author")
    private let text = QueryParameter.string("q")
    private let state = QueryParameter.choice("state", of: SourceState.self).ignoringEmptyValue
    private let before = QueryParameter.before
    private let limit = QueryParameter.limit(max: 1000, default: 100)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/sources", name: "list_sources",
            summary: "List a project's uploaded files",
            access: .member(.results, scopes: [.read]),
            response: .json([SourceJSON].self, under: "sources")
        ) { _, context in
            try await store.sources.json(of: store.sources.all(in: context.project))
        }

        Endpoint(
            .get, "projects/:project/source-search", name: "search_sources",
            summary: "Find a project's files by name or group, newest first",
            access: .member(.results, scopes: [.read]),
            query: [text, state, before, limit],
            response: .json(SourcePageJSON.self)
        ) { request, context in
            let (state, before, limit) = try (request[state], request[before], request[limit])
            let text = try Self.searchText(request[text])
            let page = try await store.sources.searchSources(
                in: context.project, matching: text, state: state, before: before, limit: limit)
            return SourcePageJSON(page, sources: try await store.sources.json(of: page.sources))
        }

        Endpoint(
            .post, "projects/:project/sources", name: "upload_source",
            summary: "Upload a file in a single request",
            access: .member(.curate, scopes: [.manage]),
            query: [filename, group, language, licence, consent, cut, channels, stream, content, model, author],
            body: .bytes(),
            response: .json(SourceJSON.self, status: .created)
        ) { request, context, bytes in
            let metadata = try UploadMetadata(
                filename: request[filename], group: request[group], language: request[language],
                licence: request[licence], consent: request[consent], cut: request[cut], channels: request[channels],
                stream: request[stream], content: request[content], model: request[model], author: request[author])
            let source = try await uploads.receive(bytes, metadata, into: context.project, by: context.user)
            return try await store.sources.json(of: [source])[0]
        }

        Endpoint(
            .post, "projects/:project/source-language", name: "set_source_language",
            summary: "Set the language of many files",
            access: .member(.curate, scopes: [.manage]),
            body: .json(LanguageDraft.self),
            response: .json(LanguageChangeJSON.self)
        ) { _, context, draft in
            let language = try FieldRules.name(
                draft.language, field: "language", maxLength: UploadMetadata.maxDetailLength)
            let changed = try await store.sources.setLanguage(
                language, of: draft.sources.map { Set($0) }, matching: Self.searchText(draft.q),
                onlyIfMissing: draft.onlyMissing ?? false, in: context.project, by: context.user.id, at: .now)
            return LanguageChangeJSON(changed: changed)
        }

        Endpoint(
            .delete, "projects/:project/sources/:source", name: "delete_source",
            summary: "Delete a file that failed to process",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await uploads.remove(context.id("source"), from: context.project, by: context.user)
        }
    }

    private static func searchText(_ text: String?) throws -> String {
        try FieldRules.text(FieldRules.normalised(text ?? ""), field: "q", maxLength: 255)
    }
}
