/// Which tasks are in a version's validation and test.
package enum TestOrigin: String, Sendable, Codable, CaseIterable {
    /// Any, in a project where no model has chosen or labeled tasks.
    case any
    /// Those of the random sample.
    case sample
    /// Others too, or those of a biased sample, in a project with a model or a sample. They are not representative.
    case chosen

    /// What everybody who uses the version should know.
    package var warning: Message? {
        guard self == .chosen else { return nil }
        return
            "Validation and test are not representative, because they are not a random sample of all tasks. Scores on "
            + "them can be far too high or too low."
    }
}
