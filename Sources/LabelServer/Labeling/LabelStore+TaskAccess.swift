import LabelServices
import LabelStore
import QuorumCore

extension LabelStore {
    /// - Throws: `DomainError` unless the user may see results or was assigned the task.
    func requireAccess(to task: TaskID, for user: User, as role: ProjectRole) async throws {
        if role.may(.results) { return }
        guard try await labeling.wasAssigned(task, to: user.id) else {
            throw DomainError.forbidden("This task was not assigned to you; take one from the project's page.")
        }
    }
}
