import LabelStore
import QuorumCore

/// The options for freezing a dataset version (an immutable snapshot of the labeled tasks), before validation.
package struct VersionDraft: Decodable, Sendable, Equatable {
    struct Ratios: Decodable, Sendable, Equatable {
        /// The share of the training split. It can be 0, for a benchmark.
        let train: Double
        /// The share of the validation split.
        let validation: Double
        /// The share of the test split.
        let test: Double
    }

    /// The shares of the splits, which add up to 1. The default is 0.8, 0.1 and 0.1.
    let ratios: Ratios?
    /// The seed that assigns groups to splits. The default is 0.
    package let seed: Seed?
    /// Whether gold tasks become examples too. The default is false.
    package let includeGold: Bool?
    /// Whether examples keep the splits that they were imported with, in the field `split` of their metadata. The
    /// ratios then divide only the others. The default is false.
    package let keepSplits: Bool?
    /// Whether to tie texts that say the same in other words, so that they share a split in this and every later
    /// version. The default is false.
    let tieRewordings: Bool?
    /// Freezes only the settled tasks that match.
    package var filter: TaskFilterJSON?
    /// The name of a model whose latest verdicts label the tasks that nobody has answered. Tasks of the random sample
    /// never take a verdict, and the project itself does not change.
    var judge: String?

    /// - Throws: `DomainError` if the filter is invalid, or cannot match the judge's tasks.
    func versionFilter() throws -> VersionFilter? {
        let validated = try filter?.versionFilter()
        guard judge == nil || validated?.filter.label == nil else {
            throw DomainError.invalid(
                "judge",
                "A filter by label finds no task that has only a verdict; freeze without it, and keep rows by their "
                    + "label when you export.")
        }
        guard judge == nil || validated?.filter.verdict?.includesUnsettled != false else {
            throw DomainError.invalid(
                "judge",
                "A filter by verdict would skip the tasks that have only a verdict; add \"reveal\" to it, or freeze "
                    + "without it and keep rows by their label when you export.")
        }
        return validated
    }
}
