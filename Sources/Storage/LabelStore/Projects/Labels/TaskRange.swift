internal import QuorumCore
internal import ServiceRecords

/// Consecutive tasks of a project, in the order of their chunks.
struct TaskRange {
    /// SQL condition on `task t`, for `arguments`.
    static let condition = "t.project = $1 AND t.chunk > $2 AND t.chunk <= $3"

    let project: ProjectID
    let after: Int64
    let last: Int64
    let count: Int

    var arguments: [any SQLConvertible] { [project, after, last] }
}

/// Ranges that cover a small project entirely and are spread evenly over a large one.
struct TaskSample {
    static let maxTasks = 50_000
    fileprivate static let rangeSize = 500

    fileprivate(set) var ranges: [TaskRange] = []
    /// The number of the project's tasks.
    fileprivate let total: Int

    var isComplete: Bool { total <= Self.maxTasks }

    /// Scales a count in the sample to the project.
    func estimate(_ count: Int) -> Int {
        isComplete ? count : count * total / max(1, ranges.reduce(0) { $0 + $1.count })
    }
}

extension ProjectStore.Transaction {
    /// Returns up to `limit` tasks that follow a chunk, or nil if there are none.
    func taskRange(in project: ProjectID, after: Int64, limit: Int) throws(StoreError) -> TaskRange? {
        let (last, count) = try one(
            """
            SELECT MAX(chunk), COUNT(*) FROM (
                SELECT chunk FROM task WHERE project = $1 AND chunk > $2 ORDER BY chunk LIMIT $3) page
            """, project, after, limit
        ).decode(Int64?.self, Int.self)
        return last.map { TaskRange(project: project, after: after, last: $0, count: count) }
    }

    /// - Complexity: Two passes over an index of the project's tasks.
    func taskSample(of project: ProjectID) throws(StoreError) -> TaskSample {
        var sample = TaskSample(total: try fetchOne("SELECT COUNT(*) FROM task WHERE project = $1", project))
        let gap = max(0, sample.total - TaskSample.maxTasks) * TaskSample.rangeSize / TaskSample.maxTasks
        var cursor: Int64 = 0
        while let range = try taskRange(in: project, after: cursor, limit: TaskSample.rangeSize) {
            sample.ranges.append(range)
            cursor = try (gap > 0 ? taskRange(in: project, after: range.last, limit: gap)?.last : nil) ?? range.last
        }
        return sample
    }
}
