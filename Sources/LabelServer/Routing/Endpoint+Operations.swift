import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

extension Endpoint {
    /// The calls that decide or download tasks, or change what an operation depends on.
    ///
    /// Erasing joins the list at once. Freezing, copying and undoing an action wait in the store.
    private static let decisions: Set = [
        "act_on_tasks", "adjudicate_task", "correct_label", "undo_adjudication", "apply_group_action",
        "undo_group_action", "record_spot_check", "undo_spot_check", "return_answer", "accept_predictions",
        "undo_acceptance", "change_labels", "update_project", "resolve_flag", "reopen_flag", "import_file",
        "import_previewed_file", "delete_source", "set_archived", "download_tasks", "draw_sample", "remove_sample",
        "start_classifier", "create_offer", "create_offer_choices", "accept_offer", "set_source_language",
        "preview_spelling", "correct_captions", "download_captions", "download_caption_archive",
    ]

    /// Finishes the operations that were acknowledged before this call, as far as it depends on them.
    func wait(for operations: OperationStore, in project: ProjectID) async throws {
        guard case .member(let permission, let subject) = access, permission != .label else { return }
        if Self.decisions.contains(name) {
            try await operations.finish(in: project, at: .now)
        } else if permission != .see && subject == .task || ["list_tasks", "list_inbox"].contains(name)
            || path.contains("/versions/")
        {
            // These could show what is about to be erased.
            try await operations.finish(in: project, through: .erasure, .conversion, at: .now)
        } else if permission != .see {
            // These could mix answers of both forms.
            try await operations.finish(in: project, through: .conversion, at: .now)
        }
    }
}
