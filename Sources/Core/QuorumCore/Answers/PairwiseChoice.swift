/// The answers to a pairwise task.
package enum PairwiseChoice: String, Sendable, Codable, CaseIterable {
    /// The first text is better.
    case a
    /// The second text is better.
    case b
    /// Neither text is better.
    case tie
}
