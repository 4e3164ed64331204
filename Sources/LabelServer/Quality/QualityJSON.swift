import LabelServices
import LabelStore
import QuorumCore

/// A project's inter-annotator agreement, and the accuracy of each annotator and model.
struct QualityJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Quality"

    /// A statistic with its 95% confidence interval. Either is nil if there is too little data.
    struct Estimate: Codable, Sendable, NamedSchema {
        static let schemaName = "Estimate"

        struct Interval: Codable, Sendable {
            let low: Double
            let high: Double
        }

        @Nullable var value: Double?
        @Nullable var interval: Interval?
    }

    /// An accuracy: how many answers were compared with a reference label, and how many matched it.
    struct Share: Codable, Sendable, NamedSchema {
        static let schemaName = "Share"

        let compared: Int
        let matched: Int
        let share: Estimate
    }

    struct Agreement: Codable, Sendable {
        /// The number of tasks with at least two answers.
        let tasks: Int
        let answers: Int
        /// The observed agreement, not corrected for chance.
        let percent: Estimate
        let fleissKappa: Estimate
        /// Krippendorff's alpha, comparing whole answers.
        let nominalAlpha: Estimate
        /// Krippendorff's alpha with word edit distance. Only for text answers.
        @Nullable var wordErrorAlpha: Estimate?
        /// Krippendorff's alpha with ordinal distance. Only for numeric answers.
        @Nullable var ordinalAlpha: Estimate?
    }

    struct Annotator: Codable, Sendable {
        struct Recent: Codable, Sendable {
            let labels: Share
            @Nullable var wordErrorRate: Estimate?
        }

        let id: UserID
        var name = ""
        let answers: Int
        /// The accuracy against all final labels, against experts' labels only, and on gold tasks.
        let labels: Share
        let experts: Share
        let gold: Share
        /// Covers the last `AnnotatorStatistics.recentCount` answers to labeled tasks.
        let recent: Recent
        /// Only for text answers.
        @Nullable var wordErrorRate: Estimate?
        @Nullable var paused: Pause.Reason?
        @Nullable var medianSeconds: Double?
        /// From 0 (answers are independent of the task) to 1 (answers distinguish all labels). Only for single labels
        /// and numbers.
        @Nullable var spammerScore: Double?
    }

    struct Model: Codable, Sendable {
        let model: String
        let predictions: Int
        /// Compares with human labels only, not with accepted predictions.
        let labels: Share
        /// The first day with predictions, followed by the most recent ones.
        let days: [Day]
        @Nullable var wordErrorRate: Estimate?
    }

    struct Day: Codable, Sendable {
        /// Midnight UTC.
        let day: DateTime
        let predictions: Int
        let labels: Share
        @Nullable var meanScore: Double?
        /// The distance of the predicted label distribution from the first day's, from 0 (identical) to 1 (disjoint).
        /// null for text and spans.
        @Nullable var labelShift: Double?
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

    let agreement: Agreement
    /// Sorted by ID.
    var annotators: [Annotator]
    /// Sorted by name.
    let models: [Model]
    /// Only if the statistics come from a sample.
    var sample: Sample?

    var answerCount: Int { annotators.reduce(0) { $0 + $1.answers } }
}
