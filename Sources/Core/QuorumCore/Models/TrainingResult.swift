/// How a trained speech model and its base model did on speech that was held out from the training.
package struct TrainingResult: Codable, Sendable {
    package enum Outcome: String, Codable, Sendable, CaseIterable {
        case better, worse, unclear
    }

    package struct Term: Codable, Sendable {
        /// The glossary's entry.
        package let term: String
        /// How often it was said.
        package let count: Int
        /// How often the base model got it right.
        package let before: Int
        /// How often the trained model got it right.
        package let after: Int
        /// What the base model most often wrote instead.
        package let heardAs: String?

        package init(_ term: String, count: Int, before: Int, after: Int, heardAs: String?) {
            self.term = term
            self.count = count
            self.before = before
            self.after = after
            self.heardAs = heardAs
        }
    }

    package struct Clip: Codable, Sendable {
        /// The clip's task.
        package let task: TaskID
        /// Its label.
        package let truth: String
        /// The base model's transcript.
        package let before: String
        /// The trained model's transcript.
        package let after: String

        package init(task: TaskID, truth: String, before: String, after: String) {
            self.task = task
            self.truth = truth
            self.before = before
            self.after = after
        }
    }

    /// How the trained model's word error rate compares. It is `unclear` if the difference could be chance.
    package var outcome = Outcome.unclear
    /// Whether clips were compared, because there are too few recordings or speakers to say anything about others.
    package var onlyTheseRecordings = true
    /// The number of clips that were scored.
    package var clips = 0
    /// The number of clips that were not scored, because the training data has the same sound.
    package var leakedClips = 0
    /// The number of words in the scored clips.
    package var words = 0
    /// The base model's wrong, missing and added words.
    package var errorsBefore = 0
    /// The trained model's wrong, missing and added words.
    package var errorsAfter = 0
    /// The number of words that only the trained model got right.
    package var fixedWords = 0
    /// The number of words that only the base model got right.
    package var spoiledWords = 0
    /// The glossary's terms that the clips contain, the most frequent first.
    package var terms: [Term] = []
    /// The clips that improved most.
    package var improved: [Clip] = []
    /// The clips that gained the most errors.
    package var worsened: [Clip] = []

    package init() {}

    /// What may be kept after some of the speech has been erased.
    package var withoutQuotes: TrainingResult {
        var result = self
        result.terms = []
        result.improved = []
        result.worsened = []
        return result
    }
}
