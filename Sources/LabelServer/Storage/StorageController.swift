import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore

/// A project's storage usage, quota, and upload and retention rules.
struct StorageController: Controller {
    let tag = APITag.storage
    let storage: StorageService

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/storage", name: "get_storage",
            summary: "Get a project's storage usage, quota and rules",
            access: .member(.results, scopes: [.read]),
            response: .jsonWithETag(StorageJSON.self)
        ) { _, context in
            let (rules, usage) = try await storage.storage(of: context.project)
            return (StorageJSON(rules, usage), rules.etag)
        }

        Endpoint(
            .put, "projects/:project/storage/quota", name: "set_quota",
            summary: "Set a project's storage quota",
            access: .admin(scopes: [.manage]),
            headers: [.ifMatch],
            body: .json(QuotaInput.self),
            response: .jsonWithETag(StorageJSON.self)
        ) { request, context, input in
            let (rules, usage) = try await storage.setQuota(
                input.bytes, of: context.id("project"), by: context.user,
                precondition: { try $0.etag.checkIfMatch(in: request) })
            return (StorageJSON(rules, usage), rules.etag)
        }

        Endpoint(
            .put, "projects/:project/storage/rules", name: "set_storage_rules",
            summary: "Set a project's upload and retention rules",
            access: .member(.curate, scopes: [.manage]),
            headers: [.ifMatch],
            body: .json(StorageRulesDraft.self),
            response: .jsonWithETag(StorageJSON.self)
        ) { request, context, draft in
            let (rules, usage) = try await storage.setRules(
                draft, of: context.project, by: context.user, precondition: { try $0.etag.checkIfMatch(in: request) })
            return (StorageJSON(rules, usage), rules.etag)
        }
    }
}

private struct QuotaInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["bytes": .range(0...Int.max)]

    let bytes: Int64?
}
