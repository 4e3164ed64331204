/// A project's own words for what it asks. They only explain, so a version neither holds nor depends on them.
package struct ProjectWording: Sendable, Hashable {
    package static let maxDescriptionLength = 500

    /// Empty for the default question of the project's kind.
    package var question = ""
    /// By label. Only labels that can be chosen are listed, and no description is empty.
    package var labelDescriptions: [String: String] = [:]
    /// What the lowest and the highest rating mean, or empty.
    package var lowestRating = ""
    package var highestRating = ""

    package init() {}
}
