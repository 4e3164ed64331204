import Consensus
import LabelStore
import QuorumCore
import Statistics

/// A project's inter-annotator agreement, and the accuracy of each annotator and model.
struct ProjectQuality: Sendable {
    /// A statistic with its 95% confidence interval. Either is nil if there is too little data.
    struct Estimate: Sendable {
        let value: Double?
        let interval: (low: Double, high: Double)?
    }

    /// How well answers or predictions match the final labels of their tasks.
    struct Accuracy: Sendable {
        let labels: MatchCounts
        /// Only for text answers.
        let wordErrorRate: Estimate?
    }

    struct Agreement: Sendable {
        /// The number of tasks with at least two answers.
        let tasks: Int
        let answers: Int
        /// The observed agreement, not corrected for chance.
        let percent: Estimate
        let fleissKappa: Estimate
        /// Krippendorff's alpha, comparing whole answers.
        let nominalAlpha: Estimate
        /// Krippendorff's alpha with word edit distance. Only for text answers.
        let wordErrorAlpha: Estimate?
        /// Krippendorff's alpha with ordinal distance. Only for numeric answers.
        let ordinalAlpha: Estimate?
    }

    struct Annotator: Sendable {
        let id: UserID
        let answers: Int
        let overall: Accuracy
        /// Covers the last `AnnotatorStatistics.recentCount` answers to labeled tasks.
        let recent: Accuracy
        /// Covers only tasks that an expert adjudicated.
        let experts: MatchCounts
        let gold: MatchCounts
        let medianSeconds: Double?
        /// From 0 (answers are independent of the task) to 1 (answers distinguish all labels). Only for single labels
        /// and numbers.
        let spammerScore: Double?
    }

    struct Model: Sendable {
        let name: String
        let predictions: Int
        /// Compares with human labels only, not with accepted predictions.
        let accuracy: Accuracy
        /// The first day with predictions, followed by the most recent ones.
        let days: [Day]
    }

    struct Day: Sendable {
        /// Midnight UTC.
        let start: Timestamp
        let predictions: Int
        let meanScore: Double?
        /// The distance of the predicted label distribution from the first day's, from 0 (identical) to 1 (disjoint).
        /// nil for text and spans.
        let labelShift: Double?
        let accuracy: Accuracy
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

    private static let maxRecentDays = 30

    let agreement: Agreement
    /// Sorted by ID.
    let annotators: [Annotator]
    /// Sorted by name.
    let models: [Model]
    /// nil if everything was measured.
    var sample: Sample?

    var answerCount: Int { annotators.reduce(0) { $0 + $1.answers } }

    init(_ votes: ProjectVotes, models: [String: ModelStatistics], shape: AnswerShape) {
        let coded = votes.coded
        agreement = Agreement(coded, answerKeys: votes.answerKeys, shape: shape)
        let scores = Self.spammerScores(coded, annotators: votes.annotators, shape: shape)
        annotators = votes.annotatorStatistics.sorted { $0.key < $1.key }.map { id, statistics in
            let recent = statistics.recentAccuracy
            return Annotator(
                id: id, answers: statistics.answerCount,
                overall: Accuracy(statistics.labelMatches, statistics.wordErrorRate, shape: shape),
                recent: Accuracy(recent.matches, recent.words, shape: shape), experts: statistics.expertMatches,
                gold: statistics.goldMatches, medianSeconds: statistics.medianSeconds, spammerScore: scores[id])
        }
        self.models = models.sorted { $0.key < $1.key }.map { name, statistics in
            Model(
                name: name, predictions: statistics.total.predictions,
                accuracy: Accuracy(statistics.total.labelMatches, statistics.total.wordErrorRate, shape: shape),
                days: Self.days(of: statistics, shape: shape))
        }
    }

    private static func days(of statistics: ModelStatistics, shape: AnswerShape) -> [Day] {
        let days = statistics.days.sorted { $0.key < $1.key }
        guard let first = days.first else { return [] }
        return ([first] + days.dropFirst().suffix(maxRecentDays)).map { day, batch in
            Day(
                start: ModelStatistics.start(ofDay: day), predictions: batch.predictions, meanScore: batch.meanScore,
                labelShift: shape == .spans ? nil : batch.labelShift(from: first.value),
                accuracy: Accuracy(batch.labelMatches, batch.wordErrorRate, shape: shape))
        }
    }

    private static func spammerScores(
        _ votes: CodedVotes, annotators: [UserID], shape: AnswerShape
    ) -> [UserID: Double] {
        switch shape {
        // The score needs a small set of classes, and almost all answers of these shapes are distinct.
        case .text, .labels, .spans: return [:]
        case .label, .number: break
        }
        // Estimate the true labels with one-coin Dawid–Skene, then score each annotator against them.
        guard let model = try? VotingMethod.oneCoin.aggregate(votes) else { return [:] }
        return Dictionary(
            uniqueKeysWithValues: WorkerReliability.all(votes, model.posteriors).compactMap { reliability in
                reliability.spammerScore.map { (annotators[Int(reliability.worker)], $0) }
            })
    }
}

extension ProjectQuality.Agreement {
    fileprivate init(_ votes: CodedVotes, answerKeys: [String], shape: AnswerShape) {
        typealias Estimate = ProjectQuality.Estimate
        let numbers = shape == .number ? answerKeys.map { Double($0) ?? 0 } : nil
        let agreement = Consensus.Agreement(votes)
        let intervals = AgreementIntervals(votes, values: numbers)
        tasks = agreement.comparedItems
        answers = agreement.comparedVotes
        percent = Estimate(agreement.observed, intervals.observed)
        fleissKappa = Estimate(agreement.fleissKappa, intervals.fleissKappa)
        nominalAlpha = Estimate(agreement.nominalAlpha, intervals.nominalAlpha)
        let transcriptAlpha = shape == .text ? TranscriptAlpha(votes, texts: answerKeys) : nil
        wordErrorAlpha = transcriptAlpha.map { Estimate($0.value, $0.interval) }
        ordinalAlpha = numbers.map { Estimate(MetricAlpha(votes, values: $0).ordinal, intervals.ordinalAlpha) }
    }
}

extension ProjectQuality.Accuracy {
    fileprivate init(_ labels: MatchCounts, _ words: ErrorRate, shape: AnswerShape) {
        self.init(labels: labels, wordErrorRate: shape == .text ? ProjectQuality.Estimate(words) : nil)
    }
}

extension ProjectQuality.Estimate {
    fileprivate init(_ value: Double?, _ interval: AgreementIntervals.Interval?) {
        self.init(value: value, interval: interval.map { ($0.low, $0.high) })
    }

    fileprivate init(_ rate: ErrorRate) {
        self.init(value: rate.rate, interval: rate.interval.map { ($0.lowerBound, $0.upperBound) })
    }

    init(_ matches: MatchCounts) {
        self.init(value: matches.share, interval: matches.interval.map { ($0.low, $0.high) })
    }
}
