import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Finds tasks, and decides whose answers the reader sees.
///
/// Whoever sees a task's answers is never asked that task. So that browsing costs nobody any tasks, the answers to
/// open, contested and gold tasks are hidden from those who may label, until they ask for them.
struct TaskSearchService: Sendable {
    /// A search can read a whole project. Each lane runs one at a time, which leaves connections for labeling.
    private enum Lane: String { case page, background }

    let store: LabelStore
    private let lanes = KeyedLock()

    init(store: LabelStore) { self.store = store }

    /// - Parameters:
    ///   - revealing: Whether the reader asked for the answers to unsettled and gold tasks.
    ///   - isBulk: Whether the page is one of many that nobody waits for singly.
    func search(
        _ filter: TaskFilter, order: TaskOrder, after cursor: TaskCursor?, limit: Int, revealing: Bool,
        predictions: FoundPrediction.Request?, isBulk: Bool = false, for reader: MemberContext
    ) async throws -> (tasks: [FoundTask], next: TaskCursor?) {
        let project = try await store.projects.project(reader.project)
        let (viewer, revealing) = (reader.user.viewer, revealing || !reader.role.may(.label))
        let page = try await lanes.withLock((isBulk ? Lane.background : .page).rawValue) {
            try await store.review.searchTasks(
                in: project, matching: filter, order: order, after: cursor, limit: limit, revealing: revealing,
                predictions: predictions, for: viewer)
        }
        return (page.tasks, page.next)
    }

    func counts(_ filter: TaskFilter, in project: ProjectID, for viewer: Viewer) async throws -> [TaskState: Int] {
        let project = try await store.projects.project(project)
        return try await lanes.withLock(Lane.background.rawValue) {
            try await store.review.countTasks(in: project, matching: filter, for: viewer)
        }
    }
}
