import Consensus
import LabelServices
import LabelStore
import QuorumCore
import Statistics

extension QualityJSON {
    private static let maxRecentDays = 30

    /// Leaves out the annotators' names and pauses, which may change while the result is cached.
    init(_ votes: ProjectVotes, models: [String: ModelStatistics]) {
        let (coded, keys) = (votes.coder.coded, votes.coder.answerKeys)
        let type = votes.subject?.question.valueType ?? .record([])
        agreement = Agreement(
            votes.subject.map { QuestionAgreement(coded, keys: keys, to: $0) }
                ?? QuestionAgreement(coded, keys: keys, metric: .nominal))
        let scores = Self.spammerScores(coded, annotators: votes.coder.annotators.values, type: type)
        let hasWords = type.hasWords
        annotators = votes.annotatorStatistics.sorted { $0.key < $1.key }.map { id, statistics in
            let recent = statistics.recentAccuracy
            return Annotator(
                id: id, answers: statistics.answerCount, labels: Share(statistics.labelMatches),
                score: Share(statistics.scores).share,
                experts: Share(statistics.expertMatches), gold: Share(statistics.goldMatches),
                recent: Annotator.Recent(
                    labels: Share(recent.matches), wordErrorRate: hasWords ? Estimate(recent.words) : nil),
                wordErrorRate: hasWords ? Estimate(statistics.wordErrorRate) : nil,
                medianSeconds: statistics.medianSeconds, spammerScore: scores[id])
        }
        self.models = models.sorted { $0.key < $1.key }.map { name, statistics in
            Model(
                model: name, predictions: statistics.total.predictions, labels: Share(statistics.total.labelMatches),
                days: Self.days(of: statistics, type: type),
                wordErrorRate: hasWords ? Estimate(statistics.total.wordErrorRate) : nil)
        }
    }

    private static func days(of statistics: ModelStatistics, type: ValueType) -> [Day] {
        let days = statistics.days.sorted { $0.key < $1.key }
        guard let first = days.first else { return [] }
        return ([first] + days.dropFirst().suffix(maxRecentDays)).map { day, batch in
            Day(
                day: ModelStatistics.start(ofDay: day).dateTime, predictions: batch.predictions,
                labels: Share(batch.labelMatches), meanScore: batch.meanScore,
                labelShift: type.hasDistribution ? batch.labelShift(from: first.value) : nil,
                wordErrorRate: type.hasWords ? Estimate(batch.wordErrorRate) : nil)
        }
    }

    private static func spammerScores(
        _ votes: CodedVotes, annotators: [UserID], type: ValueType
    ) -> [UserID: Double] {
        // The score needs a small set of classes.
        guard type.isClass else { return [:] }
        // Estimate the true labels with one-coin Dawid–Skene, then score each annotator against them.
        guard let model = try? VotingMethod.oneCoin.aggregate(votes) else { return [:] }
        return Dictionary(
            uniqueKeysWithValues: WorkerReliability.all(votes, model.posteriors).compactMap { reliability in
                reliability.spammerScore.map { (annotators[Int(reliability.worker)], $0) }
            })
    }
}

extension QualityJSON.Agreement {
    init(_ found: QuestionAgreement) {
        typealias Estimate = QualityJSON.Estimate
        let (whole, intervals) = (found.whole, found.intervals)
        (metric, overall) = (found.metric, Estimate(found.value, within: found.interval))
        tasks = whole.comparedItems
        answers = whole.comparedVotes
        percent = Estimate(whole.observed, within: intervals.observed)
        fleissKappa = Estimate(whole.fleissKappa, within: intervals.fleissKappa)
        nominalAlpha = Estimate(whole.nominalAlpha, within: intervals.nominalAlpha)
        wordErrorAlpha = metric == .wordError ? overall : nil
        ordinalAlpha = metric == .ordinal ? overall : nil
        similarityAlpha = metric == .similarity ? overall : nil
        meanSimilarity = found.meanSimilarity
    }
}

extension QualityJSON.Share {
    init(_ matches: MatchCounts) {
        let share = QualityJSON.Estimate(matches.share, matches.interval.map { ($0.low, $0.high) })
        self.init(compared: matches.compared, matched: matches.matched, share: share)
    }
}

extension QualityJSON.Estimate {
    init(_ value: Double?, within interval: AgreementIntervals.Interval?) {
        self.init(value, interval.map { ($0.low, $0.high) })
    }

    fileprivate init(_ rate: ErrorRate) {
        self.init(rate.rate, rate.interval.map { ($0.lowerBound, $0.upperBound) })
    }
}

/// Which statistics apply to a question.
extension ValueType {
    fileprivate var hasWords: Bool { if case .text = self { true } else { false } }
    fileprivate var isOrdinal: Bool { if case .integer(_?) = self { true } else { false } }
    fileprivate var isClass: Bool { if case .choice = self { true } else { isOrdinal } }
    /// Whether the same answers recur from task to task.
    fileprivate var hasDistribution: Bool { if case .list(let element) = self { element.isClass } else { isClass } }
}
