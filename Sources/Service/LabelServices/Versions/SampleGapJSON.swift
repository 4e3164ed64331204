package import LabelStore
internal import QuorumCore

/// Tasks of the random sample that are missing for the same reason.
package struct SampleGapJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "SampleGap"

    /// `withheld` tasks are flagged as private, `replaced` ones had a cut moved, `expired` ones lost their files to
    /// retention, and `deleted` ones were erased or cut again. In a version, they may also be `undecided`, in `train`,
    /// or `omitted` although they have a label.
    let reason: SampleGap.Reason
    /// The number of tasks.
    let count: Int
    /// The IDs of up to 100 of them. Deleted ones have none.
    let tasks: [TaskID]

    package init(_ gap: SampleGap) {
        reason = gap.reason
        count = gap.count
        tasks = gap.tasks
    }
}
