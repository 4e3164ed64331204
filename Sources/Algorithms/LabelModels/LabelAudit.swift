internal import Glibc

/// The labels that a cross-validated model doubts, and how far that model can be trusted.
package struct LabelAudit: Sendable {
    package struct Doubt: Hashable, Sendable {
        package let row: Int
        package let suggested: Int
        /// The model's probability of the given label.
        package let confidence: Double
    }

    /// A label that is this likely to be wrong is worth a look. The model learns some of the noise, so more really are.
    private static let minDoubt = 0.2
    private static let maxRate = 0.45
    /// The share of wrong labels that `sensitivity` assumes.
    private static let typicalRate = 0.05
    /// The share of wrong labels that the blunders of a simple model can mimic.
    private static let blunderRate = 0.005
    /// The likelihood-ratio statistic for a one-sided level of 5 %.
    private static let criticalValue = 2.71

    /// The least confident first.
    package let doubts: [Doubt]
    /// The share of rows whose label is the model's first choice.
    package let accuracy: Double
    /// The share of the labels' entropy that the model explains (McFadden's R²).
    package let skill: Double
    /// The share of randomly replaced labels that would be doubted.
    package let sensitivity: Double
    /// Whether the doubts are more than the model's own mistakes explain.
    package let isSignificant: Bool

    /// - Parameter sampleSize: The number of rows on which the model is calibrated and the noise is tested. Among many
    ///   more rows, the slightest misfit of the model would be significant.
    package init(_ predictions: HeldOutLogits, sampleSize: Int) {
        let (folds, sample) = (predictions.folds, predictions.prefix(sampleSize))
        let sampleFit = NoiseFit(sample, maxRate: Self.maxRate)
        let fit =
            sample.rowCount == predictions.rowCount
            ? sampleFit : NoiseFit(predictions, sharpness: sampleFit.sharpness, maxRate: Self.maxRate)
        var (doubts, mixUps, correct, noticed) = ([Doubt](), MixUps(folds), 0, 0.0)
        predictions.forEachRow(sharpness: fit.sharpness) { row, probabilities in
            let source = NoiseFit.Source(probabilities, shares: folds.shares)
            let best = probabilities.indices.max { probabilities[$0] < probabilities[$1] }!
            let given = source.chances(of: folds.labels[row])
            let doubt = Doubt(row: row, suggested: best, confidence: given.ifRight)
            if best == folds.labels[row] {
                correct += 1
            } else if given.doubt(at: fit.rate) >= Self.minDoubt {
                doubts.append(doubt)
            }
            mixUps.add(doubt, probability: probabilities[best], from: source, rate: fit.rate)
            for label in probabilities.indices where label != best {
                let chances = source.chances(of: label)
                if chances.doubt(at: Self.typicalRate) >= Self.minDoubt { noticed += chances.ifWrong }
            }
        }
        let (count, mixedUp) = (Double(predictions.rowCount), mixUps.doubts)
        self.doubts = Set(doubts + mixedUp).sorted { ($0.confidence, $0.row) < ($1.confidence, $1.row) }
        (accuracy, sensitivity) = (Double(correct) / count, noticed / count)
        skill = 1 - fit.logLikelihood / count / folds.shares.reduce(0) { $0 + $1 * log($1) }
        isSignificant = !mixedUp.isEmpty || Self.isSignificant(sampleFit, doubts.filter { $0.row < sampleSize }, sample)
    }

    private static func isSignificant(_ fit: NoiseFit, _ doubts: [Doubt], _ predictions: HeldOutLogits) -> Bool {
        guard fit.rate > blunderRate, !doubts.isEmpty else { return false }
        let statistic = 2 * (fit.logLikelihood - NoiseFit(predictions, maxRate: blunderRate).logLikelihood)
        // A model that errs on one row errs on its relatives too, so they count as one piece of evidence.
        let clusters = Dictionary(grouping: doubts) { predictions.folds.clusters[$0.row] }.values
        let designEffect = Double(clusters.reduce(0) { $0 + $1.count * $1.count }) / Double(doubts.count)
        return clusters.count > 1 && statistic / designEffect >= criticalValue
    }
}
