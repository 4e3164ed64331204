import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import QuorumCore
import ServiceRecords

/// Erasing a file or a speaker's data, on request or by retention rules.
struct ErasureController: Controller {
    let tag = APITag.storage
    let store: LabelStore
    let fileSweep: ErasedFileSweep

    private let limit = QueryParameter.limit(max: 200, default: 50)
    private let before = QueryParameter.before

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/erasures", name: "list_erasures",
            summary: "List past erasures, newest first",
            access: .member(.results, scopes: [.read]),
            query: [before, limit],
            response: .json(ErasurePageJSON.self)
        ) { request, context in
            let limit = try request[limit]
            let page = try await store.erasure.tombstones(of: context.project, before: request[before], limit: limit)
            return ErasurePageJSON(page, limit: limit, names: try await store.accounts.userNames())
        }

        Endpoint(
            .post, "projects/:project/erasures", name: "erase_data",
            summary: "Erase a file or all of a speaker's data, or preview the erasure",
            access: .member(.people, scopes: [.manage]),
            body: .json(ErasureDraft.self),
            response: .json(ErasureJSON.self)
        ) { _, context, draft in
            let subject = try draft.subject()
            let unread = try await unreadUploads(about: subject, in: context.project)
            guard draft.confirm ?? false else {
                return ErasureJSON(
                    try await store.erasure.previewErasure(of: subject, in: context.project, at: .now),
                    unreadFiles: unread)
            }
            let erasure = try await store.erasure.erase(subject, in: context.project, by: context.user.id, at: .now)
            try await fileSweep.run()
            // The first step empties the write-ahead log. Maintenance takes the others, and reports any failure.
            try? await store.erasure.scrub(maxSteps: 1)
            return ErasureJSON(erasure, unreadFiles: unread)
        }

        Endpoint(
            .get, "projects/:project/storage/retention", name: "list_expired_sources",
            summary: "List the files that the retention rules will erase next",
            access: .member(.results, scopes: [.read]),
            response: .json([ExpiredSourceJSON].self, under: "expired")
        ) { _, context in
            try await store.erasure.expiredSources(of: context.project, at: .now).map(ExpiredSourceJSON.init)
        }

        Endpoint(
            .get, "projects/:project/storage/retention/fields", name: "get_spared_files",
            summary: "See which files in fields are spared by retention until a manager confirms",
            access: .member(.results, scopes: [.read]),
            response: .json(SparedFilesJSON.self)
        ) { _, context in
            let due = try await store.erasure.sparedSources(of: context.project, at: .now)
            return SparedFilesJSON(spared: due != nil, due: (due ?? []).map(ExpiredSourceJSON.init))
        }

        Endpoint(
            .post, "projects/:project/storage/retention/fields", name: "extend_retention",
            summary: "Let retention delete the files in fields from now on",
            access: .member(.curate, scopes: [.manage]),
            body: .json(RetentionConfirmation.self),
            response: .noContent
        ) { _, context, input in
            try await store.erasure.extendRetention(
                of: context.project, havingSeen: input.due, by: context.user.id, at: .now)
        }
    }

    /// Gives the workers a moment for uploads that were acknowledged earlier, and counts those that are still unread.
    private func unreadUploads(about subject: ErasureSubject, in project: ProjectID) async throws -> Int {
        guard case .speaker = subject else { return 0 }
        let deadline = ContinuousClock.now + .seconds(10)
        while true {
            let count = try await store.erasure.unreadUploads(in: project)
            if count == 0 || .now > deadline { return count }
            try await Task.sleep(for: .milliseconds(200))
        }
    }
}

private struct SparedFilesJSON: Codable, Sendable {
    /// True for a project from a release whose retention kept the pictures and recordings in fields.
    let spared: Bool
    /// The imports whose files would be deleted at once.
    let due: [ExpiredSourceJSON]
}

private struct RetentionConfirmation: Decodable {
    /// How many imports were listed as due. If there are more by now, nothing changes.
    let due: Int
}
