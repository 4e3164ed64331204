/// The progress of a task towards a label.
package enum TaskState: String, Sendable, Codable, CaseIterable {
    /// The task needs more answers.
    case open
    /// Enough answers match.
    case settled
    /// The quorum can no longer be reached, so an expert must decide.
    case contested
    /// An expert excluded the task from the dataset.
    case discarded
}
