package import QuorumCore

/// The choices of `quorum evaluate`. What is nil is detected.
package struct EvaluationOptions: Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        case text, `class`, labels, spans, tags, rating, ranking, segments, relations
    }

    /// What to do with a row that a model has no prediction for.
    package enum Missing: String, CaseIterable, Sendable {
        case refuse, empty, skip
    }

    /// What a project knows about a row, beyond its columns.
    package struct RowDetails: Sendable {
        /// The ID that it was imported with.
        let otherID: String?
        /// A JSON object with further values to slice by.
        let fields: String
        /// Whether its true answer was itself given by a model.
        let isPredicted: Bool

        package init(otherID: String?, fields: String, isPredicted: Bool) {
            self.otherID = otherID
            self.fields = fields
            self.isPredicted = isPredicted
        }
    }

    /// By the value of the column `id`.
    package var details: [String: RowDetails] = [:]
    /// For a project's version, how its validation and test were chosen.
    package var testOrigin: TestOrigin?
    package var split: String?
    /// The question of a form to score.
    package var question: String?
    package var kind: Kind?
    package var names: [String] = []
    package var missing = Missing.refuse
    package var slices: [String] = []
    /// Names and terms to count in transcripts.
    package var terms: [String] = []
    package var normalisation = TextNormalisation.default
    package var exactLabels = false
    package var ignoresGroups = false
    /// Whether the labeled rows are a random sample of all predicted rows, so that they can correct a model's figures.
    package var isRandomSample = false

    package init() {}
}
