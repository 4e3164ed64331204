import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The bounds of the number of tasks that the caller can answer now. They are equal if the number is exact.
struct TasksLeftJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "TasksLeft"

    /// Counting stops here, so that it takes no longer in a larger project.
    static let maxCount = 10_000

    /// At least this many tasks are left.
    let min: Int
    /// At most this many are left. null if there may be any number more.
    @Nullable var max: Int?

    /// An exact number would not fall after an answer to a gold task. So annotators get large numbers in hundreds,
    /// with or without gold tasks, and small ones only without them.
    init(_ count: Int, hasGold: Bool, for role: ProjectRole) {
        let step = PendingWork.maxCount
        let isExact = count == 0 || role.may(.results) || (count < step && !hasGold)
        let lowest = isExact ? count : count - count % step
        min = isExact ? count : Swift.max(1, lowest)
        max = count >= Self.maxCount ? nil : isExact ? count : lowest + step - 1
    }
}
