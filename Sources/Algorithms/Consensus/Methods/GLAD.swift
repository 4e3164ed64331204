internal import Glibc
internal import Statistics

/// The generative model of labels, abilities and difficulties (Whitehill, Ruvolo, Wu, Bergsma and Movellan 2009).
///
/// An answer is correct with probability 1 / (1 + exp(−*a* *b*)), where *a* is the worker's ability and *b* > 0 is the
/// item's easiness. Wrong answers are equally likely, and the prior over labels is uniform. As in the paper, *a* and
/// log *b* have the prior N(1, 1).
///
/// Expectation-maximisation uses coordinate ascent over workers and items. It stops when the log posterior improves by
/// less than `tolerance` per vote. `Aggregate.skills` holds the abilities.
public struct GLAD: Sendable {
    public var rounds = 100
    public var tolerance = 1e-8
    /// The number of passes over workers and items in each M-step.
    private static let sweeps = 2

    public init() {}

    /// Fits the model and returns the posterior label probabilities.
    ///
    /// - Complexity: O(*r* (*n* + *i k*)) for *r* iterations, *n* votes, *i* items and *k* labels.
    public func aggregate(_ votes: CodedVotes) throws(AggregationError) -> Aggregate {
        try VotingMethod.glad.checkSize(votes, rows: votes.itemCount)
        // The model needs at least one wrong label.
        guard votes.labelCount > 1 else { return MajorityVote.aggregate(votes) }
        let byWorker = VotesByWorker(votes)
        var model = GLADParameters(votes)
        var posteriors = [Double](repeating: 0, count: votes.itemCount * votes.labelCount)
        var logPosterior = -Double.infinity
        var iterations = 0
        var hasConverged = false
        while iterations < rounds, !hasConverged {
            let newLogPosterior = model.expect(&posteriors, votes)
            iterations += 1
            hasConverged = newLogPosterior - logPosterior < tolerance * Double(votes.voteCount)
            logPosterior = newLogPosterior
            if hasConverged { break }
            for _ in 0..<Self.sweeps {
                for worker in 0..<votes.workerCount { model.optimise(worker: worker, byWorker[worker]) }
                for item in 0..<votes.itemCount { model.optimise(item: item, votes) }
            }
        }
        return Aggregate(
            LabelPosteriors(full: posteriors, votes: votes), rounds: iterations, hasConverged: hasConverged,
            skills: model.abilities)
    }
}

/// The current estimates of the abilities and easinesses, with the EM steps that update them.
private struct GLADParameters {
    private(set) var abilities: [Double]
    /// The log easiness of each item.
    private var logEasiness: [Double]
    /// For each vote: its item's easiness, and the probability that the vote is correct.
    private var slopes: [Double]
    private var correctness: [Double]
    private static let priorMean = 1.0

    init(_ votes: CodedVotes) {
        abilities = [Double](repeating: Self.priorMean, count: votes.workerCount)
        logEasiness = [Double](repeating: Self.priorMean, count: votes.itemCount)
        slopes = [Double](repeating: exp(Self.priorMean), count: votes.voteCount)
        correctness = [Double](repeating: 0, count: votes.voteCount)
    }

    /// The E-step: updates the posteriors and returns the log-likelihood plus the log prior, up to a constant.
    mutating func expect(_ posteriors: inout [Double], _ votes: CodedVotes) -> Double {
        let labelCount = votes.labelCount
        let logWrongLabelCount = log(Double(labelCount - 1))
        var row = [Double](repeating: 0, count: labelCount)
        var total = 0.0
        for item in 0..<votes.itemCount where !votes.votes(of: item).isEmpty {
            var logAllWrong = -log(Double(labelCount))
            for label in row.indices { row[label] = 0 }
            for vote in votes.votes(of: item) {
                let logit = abilities[Int(votes.workers[vote])] * slopes[vote]
                let logWrong = Logistic.log(-logit) - logWrongLabelCount
                logAllWrong += logWrong
                row[Int(votes.labels[vote])] += Logistic.log(logit) - logWrong
            }
            for label in row.indices { row[label] += logAllWrong }
            total += Softmax.normalise(&row)
            for label in row.indices { posteriors[item * labelCount + label] = row[label] }
            for vote in votes.votes(of: item) { correctness[vote] = row[Int(votes.labels[vote])] }
        }
        for ability in abilities { total -= (ability - Self.priorMean) * (ability - Self.priorMean) / 2 }
        for value in logEasiness { total -= (value - Self.priorMean) * (value - Self.priorMean) / 2 }
        return total
    }

    /// Optimises one worker's ability with bracketed Newton steps. The objective is concave in it.
    mutating func optimise(worker: Int, _ votes: ArraySlice<Int32>) {
        var ability = abilities[worker]
        var low = -Double.infinity
        var high = Double.infinity
        for _ in 0..<20 {
            var gradient = Self.priorMean - ability
            var curvature = -1.0
            for index in votes {
                let vote = Int(index)
                let pCorrect = Logistic.value(ability * slopes[vote])
                gradient += (correctness[vote] - pCorrect) * slopes[vote]
                curvature -= pCorrect * (1 - pCorrect) * slopes[vote] * slopes[vote]
            }
            if gradient > 0 { low = ability } else { high = ability }
            var next = ability - gradient / curvature
            if next <= low || next >= high {
                next = low.isFinite && high.isFinite ? (low + high) / 2 : ability + (gradient > 0 ? 1 : -1)
            }
            let step = abs(next - ability)
            ability = next
            if step < 1e-6 { break }
        }
        abilities[worker] = ability
    }

    /// Improves one item's easiness with Newton steps and a backtracking line search.
    mutating func optimise(item: Int, _ votes: CodedVotes) {
        let range = votes.votes(of: item)
        var value = logEasiness[item]
        var objective = objective(of: value, range, votes)
        for _ in 0..<10 {
            let factor = exp(value)
            var gradient = Self.priorMean - value
            var curvature = -1.0
            for vote in range {
                let logit = abilities[Int(votes.workers[vote])] * factor
                let pCorrect = Logistic.value(logit)
                gradient += (correctness[vote] - pCorrect) * logit
                curvature += (correctness[vote] - pCorrect) * logit - pCorrect * (1 - pCorrect) * logit * logit
            }
            var step = curvature < 0 ? -gradient / curvature : gradient
            step = min(max(step, -1), 1)
            var next = self.objective(of: value + step, range, votes)
            while next < objective, abs(step) > 1e-7 {
                step /= 2
                next = self.objective(of: value + step, range, votes)
            }
            guard next >= objective else { break }
            value += step
            objective = next
            if abs(step) < 1e-6 { break }
        }
        logEasiness[item] = value
        for vote in range { slopes[vote] = exp(value) }
    }

    /// The expected log-likelihood of an item's votes plus the log prior, at the log easiness `value`.
    private func objective(of value: Double, _ range: Range<Int>, _ votes: CodedVotes) -> Double {
        let factor = exp(value)
        var objective = -(value - Self.priorMean) * (value - Self.priorMean) / 2
        for vote in range {
            let logit = abilities[Int(votes.workers[vote])] * factor
            objective += correctness[vote] * Logistic.log(logit) + (1 - correctness[vote]) * Logistic.log(-logit)
        }
        return objective
    }
}

private enum Logistic {
    /// 1 / (1 + exp(−x)).
    @inline(__always)
    static func value(_ x: Double) -> Double { 1 / (1 + exp(-x)) }

    /// The logarithm of `value(x)`, computed without overflow.
    @inline(__always)
    static func log(_ x: Double) -> Double { x > 0 ? -log1p(exp(-x)) : x - log1p(exp(x)) }
}
