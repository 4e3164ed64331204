import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Tags of dataset versions, and the differences between versions.
struct VersionHistoryController: Controller {
    let tag = APITag.versions
    let store: LabelStore

    private let base = QueryParameter.string("base")
    private let limit = QueryParameter.integer("limit", in: 0...1000, default: 10)

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/versions/:version", name: "get_version",
            summary: "Get a dataset version by its name, tag or digest",
            access: .member(.results, scopes: [.read]),
            response: .json(VersionJSON.self)
        ) { _, context in
            let history = try await store.versions.versionHistory(of: context.project)
            return VersionJSON(try history.version(named: context.pathParameter("version")), in: history)
        }

        Endpoint(
            .get, "projects/:project/versions/:version/splits", name: "count_version_splits",
            summary: "Count the examples in each split of a version, without erased ones",
            access: .member(.results, scopes: [.read]),
            response: .json([String: Int].self, under: "splits")
        ) { _, context in
            let version = try await store.versions.version(named: context.pathParameter("version"), of: context.project)
            let sizes = try await store.versions.splitSizes(of: version.id)
            return Dictionary(uniqueKeysWithValues: Split.allCases.map { ($0.rawValue, sizes[$0] ?? 0) })
        }

        Endpoint(
            .get, "projects/:project/versions/:version/diff", name: "diff_versions",
            summary: "Compare a version with a base version, by default its parent",
            access: .member(.results, scopes: [.read]),
            query: [base, limit],
            response: .json(VersionDiffJSON.self)
        ) { request, context in
            let history = try await store.versions.versionHistory(of: context.project)
            let version = try history.version(named: context.pathParameter("version"))
            guard let base = try request[base].map({ try history.version(named: $0) }) ?? history.parent(of: version)
            else {
                throw DomainError.invalid("base", "\(version.name) has no parent; name a version to compare it with.")
            }
            return try await VersionDiffJSON(
                store.versions.diff(from: base, to: version, maxExamples: request[limit], for: context.user.viewer))
        }

        Endpoint(
            .post, "projects/:project/versions/:version/tags", name: "tag_version",
            summary: "Add a tag to a version, or move it there from another",
            access: .member(.curate, scopes: [.manage]),
            body: .json(TagInput.self),
            response: .json(VersionJSON.self)
        ) { _, context, input in
            let version = try await store.versions.version(named: context.pathParameter("version"), of: context.project)
            try await store.versions.addTag(
                input.tag, to: version, moving: input.move ?? false, by: context.user.id, at: .now)
            return VersionJSON(version, in: try await store.versions.versionHistory(of: context.project))
        }

        Endpoint(
            .delete, "projects/:project/tags/:tag", name: "delete_tag",
            summary: "Remove a tag from its version",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.versions.removeTag(
                context.pathParameter("tag"), in: context.project, by: context.user.id, at: .now)
        }
    }
}

private struct TagInput: Decodable {
    /// A name for the version, such as `release`.
    let tag: String
    /// Whether to take the tag from another version that has it.
    let move: Bool?
}
