import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

extension LabelStore {
    /// The task in the request's path.
    ///
    /// - Throws: `DomainError` unless the user may see results or was assigned the task.
    func accessibleTask(of member: MemberContext) async throws -> TaskID {
        let task: TaskID = try member.id("task")
        if member.role.may(.results) { return task }
        guard try await labeling.wasAssigned(task, to: member.user.id) else {
            throw DomainError.forbidden("This task was not assigned to you; take one from the project's page.")
        }
        return task
    }
}
