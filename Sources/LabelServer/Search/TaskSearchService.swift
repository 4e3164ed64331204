import LabelServices
import LabelStore
import QuorumCore

/// A found task with what its reader may see of it.
struct ListedTask: Sendable {
    let found: FoundTask
    /// If false, its answers and how far they agree must not be shown.
    let showsAnswers: Bool
}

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
        isBulk: Bool = false, for reader: MemberContext
    ) async throws -> (tasks: [ListedTask], next: TaskCursor?) {
        let project = try await store.projects.project(reader.project)
        let user = reader.user.id
        let page = try await lanes.withLock((isBulk ? Lane.background : .page).rawValue) {
            try await store.review.searchTasks(
                in: project, matching: filter, order: order, after: cursor, limit: limit, for: user)
        }
        return (try await list(page.tasks, revealing: revealing, for: reader), page.next)
    }

    func counts(_ filter: TaskFilter, in project: ProjectID) async throws -> [TaskState: Int] {
        let project = try await store.projects.project(project)
        return try await lanes.withLock(Lane.background.rawValue) {
            try await store.review.countTasks(in: project, matching: filter)
        }
    }

    /// Decides which answers are shown, and records that the reader has seen them.
    func list(_ tasks: [FoundTask], revealing: Bool, for reader: MemberContext) async throws -> [ListedTask] {
        let showsAll = revealing || !reader.role.may(.label)
        let listed = tasks.map { task in
            // An expert can send a contested task back for more answers.
            let isUnsettled = [.open, .contested].contains(task.detail.task.state)
            let isGold = task.detail.consensus?.method == ConsensusLabel.gold
            let canBeServed = (isUnsettled || isGold) && !task.isRevealed
            return ListedTask(found: task, showsAnswers: showsAll || !canBeServed)
        }
        let seen = listed.filter { $0.showsAnswers && !$0.found.isRevealed }.map(\.found.detail)
        try await store.review.recordViewing(of: seen, by: reader.user.id, at: .now)
        return listed
    }
}
