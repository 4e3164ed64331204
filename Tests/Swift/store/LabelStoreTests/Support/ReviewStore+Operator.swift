import LabelStore
import QuorumCore
import ServiceRecords

/// Reads as the operator, so that looking at a task keeps nobody from answering it.
extension ReviewStore {
    func task(_ id: TaskID) async throws -> TaskDetail { try await task(id, for: nil) }

    func tasks(in project: ProjectID, state: TaskState?, after: TaskID?, limit: Int) async throws -> [TaskDetail] {
        try await tasks(in: project, state: state, after: after, limit: limit, for: nil)
    }
}
