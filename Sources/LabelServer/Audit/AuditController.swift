import HTTPTypes
import Hummingbird
import LabelStore
import NIOCore
import QuorumCore
import ServiceRecords

/// The audit log.
struct AuditController: Controller {
    let tag = APITag.service
    let store: LabelStore

    private let limit = QueryParameter.limit(max: 500, default: 50)
    private let before = QueryParameter.before
    /// An event hash that was saved outside the database. It reveals a truncated or completely rewritten log.
    private let knownHash = QueryParameter.string("known")

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "audit", name: "list_audit_events",
            summary: "List audit events, newest first",
            access: .admin(scopes: [.read]),
            query: [before, limit],
            response: .json(AuditPageJSON.self)
        ) { request, _ in
            let limit = try request[limit]
            let events = try await store.audit.auditEvents(before: request[before], limit: limit)
            return AuditPageJSON(events, limit: limit, names: try await store.accounts.userNames())
        }

        Endpoint(
            .get, "audit/verification", name: "verify_audit_log",
            summary: "Check the audit log for tampering",
            access: .admin(scopes: [.read]),
            query: [knownHash],
            response: .json(AuditVerificationJSON.self)
        ) { request, _ in
            AuditVerificationJSON(try await store.audit.verifyAudit(known: request[knownHash]))
        }

        Endpoint(
            .get, "audit/events.jsonl", name: "export_audit_log",
            summary: "Download the audit log as JSON Lines",
            access: .admin(scopes: [.read]),
            response: .raw(
                "application/jsonl; charset=utf-8",
                headers: [.cacheControl: "no-store", .contentDisposition: "attachment; filename=\"audit.jsonl\""])
        ) { _, _ in
            ResponseBody { try await writeAllEvents(to: &$0) }
        }
    }

    private func writeAllEvents(to writer: inout any ResponseBodyWriter) async throws {
        var cursor: Int64 = 0
        while true {
            let page = try await store.audit.auditEvents(after: cursor, limit: 1000)
            guard let last = page.last else { break }
            cursor = last.sequence
            try await writer.write(ByteBuffer(string: page.map { $0.jsonLine + "\n" }.joined()))
        }
        try await writer.finish(nil)
    }
}
