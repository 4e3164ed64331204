internal import Glibc
internal import Statistics

/// A model of how workers answer given the true label. This is what distinguishes the variants of Dawid-Skene.
protocol LabelModel {
    /// The M-step: fits the workers' parameters to the label posteriors (items × labels).
    mutating func maximise(_ posteriors: UnsafeBufferPointer<Double>, _ votes: CodedVotes)
    /// Multiplies each label's element of `row` by the vote's likelihood given that label, up to a common factor.
    ///
    /// - Returns: The logarithm of the omitted factor.
    func weigh(vote: Int, _ votes: CodedVotes, _ row: UnsafeMutableBufferPointer<Double>) -> Double
    /// One parameter per worker, or empty if the model has no scalar skill.
    var skills: [Double] { get }
}

/// Fits a `LabelModel` and the label priors with EM, starting from the majority vote's proportions.
struct ExpectationMaximisation {
    let rounds: Int
    let tolerance: Double
    /// How many likelihoods to multiply before taking a logarithm. Each exceeds 1e-30, so the product cannot underflow.
    private static let votesPerProduct = 8

    func run(_ votes: CodedVotes, _ model: inout some LabelModel) -> Aggregate {
        var posteriors = Self.majorityShares(votes)
        var bound = -Double.infinity
        var iterations = 0
        var hasConverged = votes.voteCount == 0
        posteriors.withUnsafeMutableBufferPointer { posteriors in
            while iterations < rounds, !hasConverged {
                model.maximise(UnsafeBufferPointer(posteriors), votes)
                let priors = Self.frequencies(UnsafeBufferPointer(posteriors), votes)
                let newBound = Self.expect(posteriors, votes, model, priors: priors.map { max($0, DawidSkene.floor) })
                iterations += 1
                hasConverged = newBound - bound < tolerance * Double(votes.voteCount)
                bound = newBound
            }
        }
        return Aggregate(
            LabelPosteriors(full: posteriors, votes: votes), rounds: iterations, hasConverged: hasConverged,
            skills: model.skills)
    }

    /// The E-step: updates the posteriors and returns the log-likelihood of all votes.
    ///
    /// For an item with few votes, multiplying likelihoods instead of adding logarithms saves one `exp` per label.
    private static func expect(
        _ posteriors: UnsafeMutableBufferPointer<Double>, _ votes: CodedVotes, _ model: some LabelModel,
        priors: [Double]
    ) -> Double {
        let labelCount = votes.labelCount
        var logarithms = [Double](repeating: 0, count: labelCount)
        var total = 0.0
        for item in 0..<votes.itemCount {
            let range = votes.votes(of: item)
            if range.isEmpty { continue }
            let row = UnsafeMutableBufferPointer(
                rebasing: posteriors[item * labelCount..<(item + 1) * labelCount])
            for label in 0..<labelCount { row[label] = priors[label] }
            if range.count <= votesPerProduct {
                for vote in range { total += model.weigh(vote: vote, votes, row) }
                total += log(scale(row))
            } else {
                total += weighInLogSpace(range, votes, model, row, &logarithms)
            }
        }
        return total
    }

    /// The E-step for an item whose likelihood could underflow: adds the logarithms of partial products.
    private static func weighInLogSpace(
        _ range: Range<Int>, _ votes: CodedVotes, _ model: some LabelModel,
        _ row: UnsafeMutableBufferPointer<Double>, _ logarithms: inout [Double]
    ) -> Double {
        var total = 0.0
        for label in logarithms.indices { logarithms[label] = 0 }
        for start in stride(from: range.lowerBound, to: range.upperBound, by: votesPerProduct) {
            for vote in start..<min(start + votesPerProduct, range.upperBound) {
                total += model.weigh(vote: vote, votes, row)
            }
            for label in logarithms.indices {
                logarithms[label] += log(row[label])
                row[label] = 1
            }
        }
        total += Softmax.normalise(&logarithms)
        for label in logarithms.indices { row[label] = logarithms[label] }
        return total
    }

    /// Scales a row to sum to 1 and returns its previous sum.
    @inline(__always)
    private static func scale(_ row: UnsafeMutableBufferPointer<Double>) -> Double {
        var sum = 0.0
        for weight in row { sum += weight }
        let factor = 1 / sum
        for label in row.indices { row[label] *= factor }
        return sum
    }

    static func majorityShares(_ votes: CodedVotes) -> [Double] {
        var shares = [Double](repeating: 0, count: votes.itemCount * votes.labelCount)
        shares.withUnsafeMutableBufferPointer { shares in
            for item in 0..<votes.itemCount {
                let range = votes.votes(of: item)
                let share = 1 / Double(range.count)
                for vote in range { shares[item * votes.labelCount + Int(votes.labels[vote])] += share }
            }
        }
        return shares
    }

    /// The labels' mean probability over the items that have votes.
    private static func frequencies(_ posteriors: UnsafeBufferPointer<Double>, _ votes: CodedVotes) -> [Double] {
        let labelCount = votes.labelCount
        var items = 0
        let sums = [Double](unsafeUninitializedCapacity: labelCount) { sums, count in
            sums.initialize(repeating: 0)
            count = labelCount
            for item in 0..<votes.itemCount where !votes.votes(of: item).isEmpty {
                items += 1
                for label in 0..<labelCount { sums[label] += posteriors[item * labelCount + label] }
            }
        }
        return sums.map { $0 / Double(items) }
    }
}
