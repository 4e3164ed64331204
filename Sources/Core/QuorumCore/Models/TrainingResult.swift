/// How a trained speech model and its base model did on speech that was held out from the training.
package struct TrainingResult: Codable, Sendable {
    package enum Outcome: String, Codable, Sendable, CaseIterable {
        case better, worse, unclear

        /// One or two words are not worth a remark, even if they are all the errors that there are.
        private static let minLeaningErrors = 3

        /// Returns the direction of an unclear outcome whose word errors have at least doubled or halved, or else nil.
        ///
        /// A change in a few clips is never significant, however large it is.
        package func leaning(from before: Int, to after: Int) -> Outcome? {
            let isMultiplied = max(before, after) >= 2 * min(before, after)
            guard self == .unclear, isMultiplied, abs(after - before) >= Self.minLeaningErrors else { return nil }
            return after < before ? .better : .worse
        }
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

    /// A clip on which a model repeated itself, or wrote far more than was said.
    package struct Runaway: Codable, Sendable {
        package enum Model: String, Codable, Sendable, CaseIterable {
            case base, trained, both
        }

        /// The clip's task.
        package let task: TaskID
        /// Its label.
        package let truth: String
        /// The base model's transcript.
        package let before: String
        /// The trained model's transcript.
        package let after: String
        /// The model that ran away.
        package let model: Model

        package init(_ clip: Clip, model: Model) {
            task = clip.task
            truth = clip.truth
            before = clip.before
            after = clip.after
            self.model = model
        }
    }

    /// The comparison on a part of the clips.
    package struct Part: Codable, Sendable {
        /// How the trained model's word error rate compares on these clips.
        package let outcome: Outcome
        /// The number of these clips.
        package let clips: Int
        /// The number of their words.
        package let words: Int
        /// The base model's errors in them.
        package let errorsBefore: Int
        /// The trained model's errors in them.
        package let errorsAfter: Int

        package init(outcome: Outcome, clips: Int, words: Int, errorsBefore: Int, errorsAfter: Int) {
            self.outcome = outcome
            self.clips = clips
            self.words = words
            self.errorsBefore = errorsBefore
            self.errorsAfter = errorsAfter
        }
    }

    /// How the trained model's word error rate compares. It is `unclear` if the difference could be chance.
    package var outcome = Outcome.unclear
    /// The direction of an `unclear` outcome, if the errors have at least doubled or halved.
    package var leaning: Outcome?
    /// Whether the base model had the glossary as its prompt, as it does for suggestions and captions.
    package var baseHadGlossary = false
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
    /// The number of clips on which the base model repeated itself, or wrote far more than was said.
    package var runawaysBefore = 0
    /// The number of clips on which the trained model did so.
    package var runawaysAfter = 0
    /// Examples of these clips, the trained model's first. Their errors count in `errors_before` and `errors_after`.
    package var runaways: [Runaway] = []
    /// The comparison on the other clips. It is absent if no clip is a runaway, or if all are.
    package var withoutRunaways: Part?

    package init() {}

    /// What may be kept after some of the speech has been erased.
    package var withoutQuotes: TrainingResult {
        var result = self
        result.terms = []
        result.improved = []
        result.worsened = []
        result.runaways = []
        return result
    }
}
