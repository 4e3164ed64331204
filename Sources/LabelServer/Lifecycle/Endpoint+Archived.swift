import HTTPTypes
import QuorumCore
import ServiceRecords

extension Endpoint {
    /// The endpoints that change something but stay available in an archived project. All others are refused.
    static let allowedWhenArchived: Set<String> = [
        "set_archived", "copy_project", "delete_project",
        // Erasing data and revoking access cannot wait.
        "erase_data", "delete_source", "delete_upload", "remove_member", "update_member", "revoke_invitation",
        "delete_webhook", "disconnect_model", "cancel_model_run", "delete_trained_model", "delete_captions",
        // The store refuses these itself, and keeps the answer as late.
        "submit_answer", "correct_answer",
        // Frozen versions can still be measured and exported.
        "measure_version", "export_version", "delete_export", "cancel_job",
    ]

    var isAllowedWhenArchived: Bool {
        // Whatever a read-only token may call changes nothing, even if it is a POST.
        method == .get || scopes.contains(.read) || Self.allowedWhenArchived.contains(name)
    }
}
