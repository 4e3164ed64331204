internal import Glibc
internal import Statistics

/// Multi-annotator competence estimation (Hovy, Berg-Kirkpatrick, Vaswani and Hovy 2013).
///
/// On each item, a worker either knows the label or guesses, using a personal strategy that ignores the item. The model
/// is fitted with variational Bayes and the authors' priors: Beta(0.5, 0.5) on knowing, and 10 pseudocounts per label
/// on the strategy.
///
/// Every worker starts with competence 0.5 and a uniform strategy, so the result is deterministic and independent of
/// worker order. `Aggregate.skills` holds the competences, that is, the probabilities of knowing.
public struct MACE: Sendable {
    /// The exact number of iterations. There is no convergence test.
    public var rounds = 50
    private static let knowingPrior = 0.5
    private static let strategyPrior = 10.0

    public init() {}

    /// Fits the model and returns the posterior label probabilities.
    ///
    /// - Complexity: O(*r n* + *i k*) for *r* iterations, *n* votes, *i* items and *k* labels.
    public func aggregate(_ votes: CodedVotes) throws(AggregationError) -> Aggregate {
        try VotingMethod.mace.checkSize(votes, rows: votes.itemCount)
        var model = Model(votes)
        for _ in 0..<rounds { model.iterate(votes) }
        return Aggregate(
            LabelPosteriors(full: model.posteriors(votes), votes: votes), rounds: rounds,
            skills: model.competences)
    }

    private struct Model {
        private let pairs: WorkerLabelPairs
        /// Each worker's variational weights for knowing and guessing, which sum to less than 1.
        private var knowing: [Double]
        private var guessing: [Double]
        /// For each (worker, label) pair, the probability of that label when the worker guesses.
        private var strategy: [Double]
        /// The E-step's expected counts: known answers per worker, and guesses per (worker, label) pair.
        private var knownCounts: [Double]
        private var guessedCounts: [Double]
        /// For the current item, the log weight of each label relative to a label without votes.
        private var logWeights: [Double]
        private var isCounted: [Bool]

        init(_ votes: CodedVotes) {
            pairs = WorkerLabelPairs(votes, byWorker: VotesByWorker(votes))
            knowing = [Double](repeating: 0.5, count: votes.workerCount)
            guessing = knowing
            strategy = [Double](repeating: 1 / Double(max(votes.labelCount, 1)), count: pairs.count)
            knownCounts = [Double](repeating: 0, count: votes.workerCount)
            guessedCounts = [Double](repeating: 0, count: pairs.count)
            logWeights = [Double](repeating: 0, count: votes.labelCount)
            isCounted = [Bool](repeating: false, count: votes.labelCount)
        }

        var competences: [Double] { zip(knowing, guessing).map { $0 / ($0 + $1) } }

        /// The log-likelihood ratio of a vote when its label is the true one: log(1 + P(knowing) / P(guessing it)).
        private func gain(_ vote: Int, _ votes: CodedVotes) -> Double {
            let worker = Int(votes.workers[vote])
            return log1p(knowing[worker] / (guessing[worker] * strategy[Int(pairs.pairs[vote])]))
        }

        mutating func iterate(_ votes: CodedVotes) {
            for worker in knownCounts.indices { knownCounts[worker] = 0 }
            for pair in guessedCounts.indices { guessedCounts[pair] = 0 }
            for item in 0..<votes.itemCount { expect(item, votes) }
            for worker in knownCounts.indices { normalise(worker, labelCount: votes.labelCount) }
        }

        /// The E-step: adds one item's votes to the expected counts.
        private mutating func expect(_ item: Int, _ votes: CodedVotes) {
            let range = votes.votes(of: item)
            for vote in range { logWeights[Int(votes.labels[vote])] += gain(vote, votes) }
            // A label without votes has log weight 0 and contributes exp(0 − greatest).
            var greatest = 0.0
            for vote in range { greatest = max(greatest, logWeights[Int(votes.labels[vote])]) }
            var sum = Double(votes.labelCount) * exp(-greatest)
            for vote in range {
                let label = Int(votes.labels[vote])
                if isCounted[label] { continue }
                isCounted[label] = true
                sum += exp(logWeights[label] - greatest) - exp(-greatest)
            }
            for vote in range {
                let worker = Int(votes.workers[vote])
                let pair = Int(pairs.pairs[vote])
                let posterior = exp(logWeights[Int(votes.labels[vote])] - greatest) / sum
                let knew = posterior * knowing[worker] / (knowing[worker] + guessing[worker] * strategy[pair])
                knownCounts[worker] += knew
                guessedCounts[pair] += 1 - knew
            }
            for vote in range {
                logWeights[Int(votes.labels[vote])] = 0
                isCounted[Int(votes.labels[vote])] = false
            }
        }

        /// The variational M-step for one worker.
        private mutating func normalise(_ worker: Int, labelCount: Int) {
            let rows = pairs.workerOffsets[worker]..<pairs.workerOffsets[worker + 1]
            var totalGuessed = 0.0
            for pair in rows { totalGuessed += guessedCounts[pair] }
            let competenceNormaliser = Digamma.of(knownCounts[worker] + totalGuessed + 2 * MACE.knowingPrior)
            knowing[worker] = exp(Digamma.of(knownCounts[worker] + MACE.knowingPrior) - competenceNormaliser)
            guessing[worker] = exp(Digamma.of(totalGuessed + MACE.knowingPrior) - competenceNormaliser)
            let strategyNormaliser = Digamma.of(totalGuessed + MACE.strategyPrior * Double(labelCount))
            for pair in rows {
                strategy[pair] = exp(Digamma.of(guessedCounts[pair] + MACE.strategyPrior) - strategyNormaliser)
            }
        }

        /// Returns the label posteriors as a row-major matrix of items × labels.
        func posteriors(_ votes: CodedVotes) -> [Double] {
            var posteriors = [Double](repeating: 0, count: votes.itemCount * votes.labelCount)
            var row = [Double](repeating: 0, count: votes.labelCount)
            for item in 0..<votes.itemCount where !votes.votes(of: item).isEmpty {
                for label in row.indices { row[label] = 0 }
                for vote in votes.votes(of: item) { row[Int(votes.labels[vote])] += gain(vote, votes) }
                _ = Softmax.normalise(&row)
                for label in row.indices { posteriors[item * votes.labelCount + label] = row[label] }
            }
            return posteriors
        }
    }
}

/// The derivative of the logarithm of the gamma function.
enum Digamma {
    /// Uses the recurrence up to 10, then the asymptotic series (Abramowitz and Stegun 6.3.18). The error is about
    /// 1e-14.
    ///
    /// - Precondition: `x > 0`.
    static func of(_ x: Double) -> Double {
        var x = x
        var shift = 0.0
        while x < 10 {
            shift -= 1 / x
            x += 1
        }
        let square = 1 / (x * x)
        let series =
            square
            * (1.0 / 12 - square * (1.0 / 120 - square * (1.0 / 252 - square * (1.0 / 240 - square * (1.0 / 132)))))
        return shift + log(x) - 0.5 / x - series
    }
}
