package import QuorumCore

/// The one figure that says how well people agree on a question. Pages, reports, dataset cards and `quorum consensus`
/// all take it from here.
package struct QuestionAgreement: Sendable {
    /// The raw value is its name in reports.
    package enum Metric: String, Sendable, Codable, CaseIterable {
        /// Krippendorff's alpha, with each of four distances. The last is 1 minus the question's score.
        case nominal, ordinal
        case wordError = "word_error"
        case similarity
        /// The mean score of two answers. Most speech resembles that of any other recording, and a few long recordings
        /// leave nothing to estimate chance from, so segments have no alpha.
        case meanSimilarity = "mean_similarity"

        package var title: String {
            switch self {
            case .nominal, .ordinal, .similarity: "Krippendorff's alpha, \(rawValue)"
            case .wordError: "Krippendorff's alpha, word errors"
            case .meanSimilarity: "Mean similarity of two answers"
            }
        }

        package var givesPartialCredit: Bool { self == .similarity || self == .meanSimilarity }
    }

    /// How many bytes of answers are compared to estimate the disagreement by chance.
    private static let chanceBytes = 4_000_000

    package let metric: Metric
    /// nil if there is nothing to compare, or if all answers are equal.
    package private(set) var value: Double?
    package private(set) var interval: AgreementIntervals.Interval?
    /// The coefficients that compare whole answers, whatever the metric.
    package let whole: Agreement
    package let intervals: AgreementIntervals
    /// With partial credit: the mean score of two answers, for each task that has several and in which somebody marked
    /// something.
    package private(set) var tasks: [(item: Int, similarity: Double)] = []

    /// - Parameter keys: The answer of each label code.
    package init(_ votes: CodedVotes, keys: [String], to settings: QuestionSettings) {
        self.init(votes, keys: keys, metric: settings.agreementMetric, score: settings.question.score)
    }

    package init(
        _ votes: CodedVotes, keys: [String], metric: Metric, score: (String, String) -> Double = { $0 == $1 ? 1 : 0 }
    ) {
        let scale = metric == .ordinal ? keys.map { Double($0) ?? 0 } : nil
        (self.metric, whole, intervals) = (metric, Agreement(votes), AgreementIntervals(votes, values: scale))
        func similarity(_ a: Int32, _ b: Int32) -> Double { a == b ? 1 : score(keys[Int(a)], keys[Int(b)]) }
        for item in 0..<votes.itemCount where metric.givesPartialCredit {
            let given = votes.labels[votes.votes(of: item)]
            guard given.count > 1, given.contains(where: { keys[Int($0)] != "[]" }) else { continue }
            let pairs = given.indices.flatMap { second in given[..<second].map { similarity($0, given[second]) } }
            tasks.append((item, pairs.reduce(0, +) / Double(pairs.count)))
        }
        switch metric {
        case .nominal: (value, interval) = (whole.nominalAlpha, intervals.nominalAlpha)
        case .ordinal: (value, interval) = (MetricAlpha(votes, values: scale ?? []).ordinal, intervals.ordinalAlpha)
        case .wordError:
            let alpha = TranscriptAlpha(votes, texts: keys)
            (value, interval) = (alpha.value, alpha.interval)
        case .similarity:
            let meanBytes = keys.reduce(0) { $0 + $1.utf8.count } / max(keys.count, 1)
            let pairLimit = min(max(Self.chanceBytes / max(meanBytes, 1), 100), 20_000)
            let alpha = TranscriptAlpha(votes, pairLimit: pairLimit) { 1 - similarity($0, $1) }
            (value, interval) = (alpha.value, alpha.interval)
        case .meanSimilarity: value = meanSimilarity
        }
    }

    package var meanSimilarity: Double? {
        tasks.isEmpty ? nil : tasks.map(\.similarity).reduce(0, +) / Double(tasks.count)
    }
}

extension QuestionSettings {
    package var agreementMetric: QuestionAgreement.Metric {
        switch kind.answerShape {
        case .text: .wordError
        case .number: .ordinal
        case .segments: .meanSimilarity
        case .labels, .spans, .ranking, .relations: .similarity
        case .label, .form: matching.match == .path ? .similarity : .nominal
        }
    }

    /// Whether people answer it without seeing each other's answers, so that their agreement means something.
    package var isIndependent: Bool { isVoted && matching.match != .verify }
}
