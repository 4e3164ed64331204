import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import QuorumCore
import ServiceRecords

/// A project's storage usage, quota, and upload and retention rules.
struct StorageController: Controller {
    let tag = APITag.storage
    let store: LabelStore
    let meter: StorageMeter

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/storage", name: "get_storage",
            summary: "Get a project's storage usage, quota and rules",
            access: .member(.results, scopes: [.read]),
            response: .jsonWithETag(StorageJSON.self)
        ) { _, context in
            try await describe(context.project, with: store.sources.storageRules(of: context.project))
        }

        Endpoint(
            .put, "projects/:project/storage/quota", name: "set_quota",
            summary: "Set a project's storage quota",
            access: .admin(scopes: [.manage]),
            headers: [.ifMatch],
            body: .json(QuotaInput.self),
            response: .jsonWithETag(StorageJSON.self)
        ) { request, context, input in
            let project: ProjectID = try context.id("project")
            if let bytes = input.bytes, bytes < 0 {
                throw DomainError.invalid("bytes", "The quota must be 0 or more bytes; null removes it.")
            }
            return try await changeRules(of: project, request, by: context.user) { $0.quota = input.bytes }
        }

        Endpoint(
            .put, "projects/:project/storage/rules", name: "set_storage_rules",
            summary: "Set a project's upload and retention rules",
            access: .member(.curate, scopes: [.manage]),
            headers: [.ifMatch],
            body: .json(StorageRulesDraft.self),
            response: .jsonWithETag(StorageJSON.self)
        ) { request, context, draft in
            // Rules that the draft omits are turned off.
            let types = try draft.validatedTypes()
            let retention = try draft.retention?.validated() ?? RetentionRules.none
            return try await changeRules(of: context.project, request, by: context.user) { rules in
                rules = StorageRules(
                    quota: rules.quota, types: types, needsConsent: draft.needsConsent ?? false,
                    needsLicence: draft.needsLicence ?? false, retention: retention)
            }
        }
    }

    private func changeRules(
        of project: ProjectID, _ request: Request, by user: User, _ edit: (inout StorageRules) -> Void
    ) async throws -> (StorageJSON, EntityTag) {
        let before = try await store.sources.storageRules(of: project)
        try before.etag.checkIfMatch(in: request)
        var after = before
        edit(&after)
        try await store.sources.changeStorageRules(from: before, to: after, of: project, by: user.id, at: .now)
        return try await describe(project, with: after)
    }

    private func describe(_ project: ProjectID, with rules: StorageRules) async throws -> (StorageJSON, EntityTag) {
        (try await StorageJSON(rules, store.sources.storageUsage(of: project), meter.read(project)), rules.etag)
    }
}

private struct QuotaInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["bytes": .range(0...Int.max)]

    /// The most that the project's uploads may take, or null for no limit.
    let bytes: Int64?
}
