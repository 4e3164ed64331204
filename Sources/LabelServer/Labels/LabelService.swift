import LabelServices
import LabelStore
import LabelWorker
import QuorumCore

/// Reports the use of a project's labels, and changes them.
struct LabelService: Sendable {
    enum ChangeState: String, Codable, CaseIterable, Sendable {
        /// Nothing was changed.
        case preview
        /// The labels have changed, and the server is still rewriting the stored answers.
        case applying
        case done
    }

    let store: LabelStore

    func usage(in project: ProjectID) async throws -> LabelUsage { try await store.projects.labelUsage(in: project) }

    /// Counts what a change touches, and applies it if the draft is confirmed.
    func change(
        _ draft: LabelChangeDraft, in project: ProjectID, by manager: User
    ) async throws -> (LabelChangePreview, ChangeState) {
        let change = try draft.validated()
        let preview = try await store.projects.preview(change, in: project, at: .now)
        guard draft.confirm ?? false else { return (preview, .preview) }
        try await store.projects.apply(change, in: project, by: manager.id, at: .now)
        return (preview, try await BatchedWork.relabelings(in: store).advance(project) ? .done : .applying)
    }
}
