/// A project's own words for a question. They only explain, so a version's digest does not depend on them.
package struct QuestionWording: Sendable, Hashable {
    package static let maxDescriptionLength = 500

    /// Empty for the default question of the kind.
    package var question = ""
    /// By label. Only labels that can be chosen are listed, and no description is empty.
    package var labelDescriptions: [String: String] = [:]
    /// What the lowest and the highest rating mean, or empty.
    package var lowestRating = ""
    package var highestRating = ""
    /// The field under which the question stands, such as one of two replies.
    package var about: String?

    package init() {}
}
