package import QuorumCore

/// Drawn tasks that lack a usable label, or are not in a version's validation and test, for the same reason.
package struct SampleGap: Sendable, Hashable {
    package enum Reason: String, Sendable, Codable, CaseIterable {
        /// They wait for answers or a reviewer.
        case undecided
        /// They are flagged as private, or wait to be erased.
        case withheld
        case discarded
        /// A cut was moved, so other tasks took their place.
        case replaced
        /// Retention has deleted their files.
        case expired
        /// They were erased, or their file was cut again.
        case deleted
        /// The version has them in train.
        case train
        /// They have a label, but the version does not include them.
        case omitted
    }

    private static let maxListed = 100

    package let reason: Reason
    package let count: Int
    /// The first of them. Deleted ones have no ID.
    package let tasks: [TaskID]

    /// One gap for each reason that occurs.
    static func list(_ tasks: [Reason: [TaskID]], deleted: Int) -> [SampleGap] {
        Reason.allCases.compactMap { reason in
            let ids = tasks[reason] ?? []
            let count = reason == .deleted ? deleted : ids.count
            return count == 0 ? nil : SampleGap(reason: reason, count: count, tasks: Array(ids.prefix(maxListed)))
        }
    }
}

extension SampleGap.Reason: ColumnValue {}
