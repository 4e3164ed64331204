import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A project's inter-annotator agreement, and the accuracy of each annotator and model.
struct QualityJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Quality"

    /// A statistic with its 95% confidence interval. Either is nil if there is too little data.
    struct Estimate: Codable, Sendable, NamedSchema {
        static let schemaName = "Estimate"

        struct Interval: Codable, Sendable {
            /// The lower bound.
            let low: Double
            /// The upper bound.
            let high: Double
        }

        /// The statistic, or null if there is too little data.
        @Nullable var value: Double?
        /// Its 95% confidence interval, or null if there is too little data.
        @Nullable var interval: Interval?
    }

    /// An accuracy: how many answers were compared with a reference label, and how many matched it.
    struct Share: Codable, Sendable, NamedSchema {
        static let schemaName = "Share"

        /// The number of answers or predictions that were compared.
        let compared: Int
        /// How many of them matched.
        let matched: Int
        /// `matched` divided by `compared`.
        let share: Estimate
    }

    struct Agreement: Codable, Sendable {
        /// How `overall` is computed. It follows from the kind of question.
        let metric: QuestionAgreement.Metric
        /// The agreement that suits the question. Reports and dataset cards give the same figure.
        let overall: Estimate
        /// The number of tasks with at least two answers.
        let tasks: Int
        /// The number of answers to them.
        let answers: Int
        /// The observed agreement, not corrected for chance.
        let percent: Estimate
        /// Fleiss' kappa.
        let fleissKappa: Estimate
        /// Krippendorff's alpha, comparing whole answers.
        let nominalAlpha: Estimate
        /// Krippendorff's alpha with word edit distance. Only for text answers.
        @Nullable var wordErrorAlpha: Estimate?
        /// Krippendorff's alpha with ordinal distance. Only for numeric answers.
        @Nullable var ordinalAlpha: Estimate?
        /// Krippendorff's alpha with partial credit. Only for sets of labels, spans, rankings, relations and trees.
        var similarityAlpha: Estimate?
        /// The mean similarity of two answers to a task. Only for those, and for segments.
        var meanSimilarity: Double?
    }

    struct Annotator: Codable, Sendable {
        struct Recent: Codable, Sendable {
            /// How many of those answers match the final label.
            let labels: Share
            /// Their word error rate. Only for text answers.
            @Nullable var wordErrorRate: Estimate?
        }

        let id: UserID
        /// The annotator's name.
        var name = ""
        /// The number of their answers.
        let answers: Int
        /// How many of their answers are correct by the final label.
        let labels: Share
        /// Their reliability from 0 to 1: the mean score of their answers against the final labels. A near miss gets
        /// partial credit, and each question counts equally.
        let score: Estimate
        /// The same on the tasks that an expert decided.
        let experts: Share
        /// The same on gold tasks.
        let gold: Share
        /// The accuracy of their last 50 answers to labeled tasks.
        let recent: Recent
        /// Their word error rate against the final labels. Only for text answers.
        @Nullable var wordErrorRate: Estimate?
        /// Why they are paused, or null.
        @Nullable var paused: Pause.Reason?
        /// The median time that they take for an answer.
        @Nullable var medianSeconds: Double?
        /// From 0 (answers are independent of the task) to 1 (answers distinguish all labels), so higher is better.
        /// Only for single labels and numbers.
        @Nullable var spammerScore: Double?
    }

    struct Model: Codable, Sendable {
        /// The name of its predictions.
        let model: String
        /// The number of its predictions.
        let predictions: Int
        /// How many of them match the label that people gave. Those tasks are not representative; the model's report has
        /// its accuracy on the random sample.
        let labels: Share
        /// The first day with predictions, followed by the most recent ones.
        let days: [Day]
        /// Their word error rate. Only for text answers.
        @Nullable var wordErrorRate: Estimate?
        /// How often the model and a person agree with the other people. Only these two figures can be compared, because
        /// an annotator's `labels` and `score` count their own vote. null without tasks of several answers.
        @Nullable var agreement: AlikeAgreementJSON?
    }

    struct Day: Codable, Sendable {
        /// Midnight UTC at the start of the day.
        let day: DateTime
        /// The number of that day's predictions.
        let predictions: Int
        /// How many of them match the label that people gave.
        let labels: Share
        /// Their mean confidence score.
        @Nullable var meanScore: Double?
        /// The distance of their labels from the first day's, from 0 (identical) to 1 (disjoint). null for text,
        /// spans and forms.
        @Nullable var labelShift: Double?
        /// Their word error rate. Only for text answers.
        @Nullable var wordErrorRate: Estimate?
    }

    /// The extent of the sample that a large project was measured on.
    struct Sample: Codable, Sendable {
        /// Agreement covers this many tasks, the ones that were answered last.
        let tasks: Int
        /// Each annotator's statistics cover at most this many answers, their latest.
        let answersPerPerson: Int
        /// The number of people who have answered. Only those who did so most recently are listed.
        let people: Int
    }

    /// How well annotators agree with each other.
    var agreement: Agreement
    /// The accuracy of each annotator.
    var annotators: [Annotator]
    /// The accuracy of each model.
    var models: [Model]
    /// The extent of the sample. Only if the statistics come from one.
    var sample: Sample?
    /// The quality of each question that is voted on. Only for a form, whose other statistics compare whole answers.
    var questions: [QuestionQualityJSON]?

    var answerCount: Int { annotators.reduce(0) { $0 + $1.answers } }
}
