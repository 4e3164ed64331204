import LabelServices
import LabelStore
import QuorumCore

/// Serves tasks, accepts answers, and controls who can see what about a task.
struct LabelingService: Sendable {
    private static let maxAnswerLength = 100_000

    let store: LabelStore
    /// How long an annotator keeps a task without a heartbeat.
    let lease: Duration

    /// Leases up to `count` tasks. The result is empty if none are left for this user.
    func take(_ count: Int, in project: ProjectID, for user: User) async throws -> [ServedTask] {
        try await store.labeling.serve(project: project, to: user.id, serveOptions(count), at: .now)
    }

    func renew(_ assignment: AssignmentID, by user: User) async throws -> Assignment {
        try await store.labeling.renew(assignment, by: user.id, lease: lease, at: .now)
    }

    func claimSuggestion(for assignment: AssignmentID, by user: User) async throws -> LateSuggestion {
        try await store.labeling.claimSuggestion(for: assignment, by: user.id)
    }

    /// Releases the task. It is not served to this user again.
    func skip(_ assignment: AssignmentID, by user: User) async throws {
        try await store.labeling.skip(assignment, by: user.id, at: .now)
    }

    /// - Parameter count: The number of tasks to lease next, which may be 0.
    func submit(
        _ answer: String, isSwapped: Bool, to assignment: AssignmentID, task: TaskID?, by user: User, taking count: Int
    ) async throws -> Submission {
        let answer = try validated(answer)
        guard (0...ServeOptions.maxTasks).contains(count) else {
            throw DomainError.invalid(
                "take", "The field \"take\" is \(count); ask for 0 to \(ServeOptions.maxTasks) tasks.")
        }
        return try await store.labeling.submit(
            assignment, task: task, by: user.id, answer: answer, isSwapped: isSwapped,
            serving: count == 0 ? nil : serveOptions(count), at: .now)
    }

    func correct(
        _ answer: String, isSwapped: Bool, to assignment: AssignmentID, task: TaskID?, by user: User
    ) async throws -> Annotation {
        try await store.labeling.correctAnswer(
            to: assignment, task: task, by: user.id, answer: validated(answer), isSwapped: isSwapped, at: .now)
    }

    /// Takes the answer back and leases the task to its author again.
    func withdrawAnswer(to assignment: AssignmentID, by user: User) async throws {
        try await store.labeling.withdrawAnswer(to: assignment, by: user.id, lease: lease, at: .now)
    }

    func releaseLeases(of user: User, in project: ProjectID, keeping kept: [AssignmentID]) async throws {
        try await store.labeling.releaseLeases(of: user.id, in: project, keeping: Set(kept), at: .now)
    }

    private func validated(_ answer: String) throws -> String {
        let answer = try FieldRules.text(answer, field: "answer", maxLength: Self.maxAnswerLength)
        guard !FieldRules.trimmed(answer).isEmpty else {
            throw DomainError.invalid(
                "answer", "The answer is empty; write one, or skip the task. If nobody speaks, write [silence].")
        }
        return answer
    }

    private func serveOptions(_ count: Int) -> ServeOptions {
        ServeOptions(lease: lease, taskCount: count)
    }

    /// A task's audio, for users who were assigned the task or may see results.
    func recording(of task: TaskID, for user: User, as role: ProjectRole) async throws -> AudioSpan {
        try await store.requireAccess(to: task, for: user, as: role)
        guard case .audio(let span) = try await store.labeling.chunk(of: task).content else {
            throw DomainError.notFound("This is a text task; it has no recording.")
        }
        return span
    }

    /// A page of tasks with all their answers. To keep answers independent, the reader can no longer answer a task
    /// whose answers they have seen.
    func tasks(
        in project: ProjectID, state: TaskState?, after: TaskID?, limit: Int, for reader: User
    ) async throws -> (Project, [TaskDetail]) {
        let project = try await store.projects.project(project)
        let tasks = try await store.review.tasks(
            in: project.id, state: state, after: after, limit: limit, for: reader.viewer)
        return (project, tasks)
    }

    /// A task with all its answers. The reader can no longer answer it, unless it has none yet.
    func task(_ id: TaskID, for reader: User) async throws -> (Project, TaskDetail) {
        let detail = try await store.review.task(id, for: reader.viewer)
        return (try await store.projects.project(detail.task.project), detail)
    }

    func userNames() async throws -> UserNames { try await store.accounts.userNames() }
}
