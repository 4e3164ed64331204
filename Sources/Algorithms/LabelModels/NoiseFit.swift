internal import Glibc

/// Explains the labels as a mixture: most follow the model's probabilities, and a share `rate` was replaced by another
/// class, drawn by the classes' sizes.
///
/// A model that is merely unsure errs less and less as its logits grow, which a lower `sharpness` explains. Wrong labels
/// are as frequent where it is sure, which only a higher `rate` explains.
struct NoiseFit {
    /// The probability of a row's label if it is right, and if it was replaced.
    struct Chances {
        let ifRight: Double
        let ifWrong: Double

        func likelihood(at rate: Double) -> Double { (1 - rate) * ifRight + rate * ifWrong }

        /// The probability that the label is wrong.
        func doubt(at rate: Double) -> Double { rate * ifWrong / likelihood(at: rate) }
    }

    /// The probabilities of one row, seen as a source of labels.
    struct Source {
        private let probabilities: [Float]
        private let shares: [Double]
        private var total = 0.0

        init(_ probabilities: [Float], shares: [Double]) {
            (self.probabilities, self.shares) = (probabilities, shares)
            for label in shares.indices { total += Double(probabilities[label]) / (1 - shares[label]) }
        }

        func chances(of label: Int) -> Chances {
            let own = Double(probabilities[label])
            return Chances(ifRight: own, ifWrong: shares[label] * max(0, total - own / (1 - shares[label])))
        }
    }

    let sharpness: Float
    let rate: Double
    let logLikelihood: Double

    /// Finds the likeliest sharpness between 1/8 and 8, by golden-section search on its logarithm.
    init(_ predictions: HeldOutLogits, maxRate: Double) {
        func fit(_ exponent: Float) -> NoiseFit { NoiseFit(predictions, sharpness: exp2f(exponent), maxRate: maxRate) }
        var (low, middle, high): (Float, Float, Float) = (-3, 0.7, 3)
        var best = fit(middle)
        while high - low > 0.06 {
            var probe = middle + 0.382 * ((high - middle > middle - low ? high : low) - middle)
            let other = fit(probe)
            if other.logLikelihood > best.logLikelihood { (best, middle, probe) = (other, probe, middle) }
            if probe < middle { low = probe } else { high = probe }
        }
        self = best
    }

    /// Finds the likeliest rate by bisection, as the log-likelihood is concave in it.
    init(_ predictions: HeldOutLogits, sharpness: Float, maxRate: Double) {
        let folds = predictions.folds
        var rows: [Chances] = []
        predictions.forEachRow(sharpness: sharpness) { row, probabilities in
            rows.append(Source(probabilities, shares: folds.shares).chances(of: folds.labels[row]))
        }
        var (low, high) = (0.0, maxRate)
        while high - low > 0.1 / Double(rows.count) {
            let rate = (low + high) / 2
            let slope = rows.reduce(0) { $0 + ($1.ifWrong - $1.ifRight) / $1.likelihood(at: rate) }
            if slope > 0 { low = rate } else { high = rate }
        }
        (self.sharpness, rate) = (sharpness, low)
        logLikelihood = rows.reduce(0) { $0 + log($1.likelihood(at: low)) }
    }
}
