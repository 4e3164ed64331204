internal import Glibc

/// A random sample of values in 0...1 from a finite population that is divided into strata.
struct StratifiedSample {
    struct Stratum {
        /// The number of tasks outside the sample.
        var undrawn: Double
        var labels = PowerSums()
        /// The number of drawn tasks without a label.
        var unlabeled = 0.0
    }

    var strata: [Stratum]
    /// The number of drawn tasks that have left the population, and whose strata are unknown.
    let erased: Int
    /// How many tasks of the sample tell as much as one independent task.
    let designEffect: Double

    private static let tail = 0.025

    /// Estimates the population's mean. A stratum without labels is taken to resemble the whole sample.
    var mean: Double {
        let labeled = strata.reduce(0) { $0 + $1.labels.weight }
        guard labeled > 0 else { return 0.5 }
        let sampleMean = strata.reduce(0) { $0 + $1.labels.sum } / labeled
        let total = strata.reduce(0) { total, stratum in
            let mean = stratum.labels.weight > 0 ? stratum.labels.mean : sampleMean
            return total + stratum.labels.sum + (stratum.undrawn + stratum.unlabeled) * mean
        }
        return total / size
    }

    /// The 95 % interval of the population's mean.
    var interval: ClosedRange<Double> {
        guard size > 0 else { return 0...1 }
        var mirrored = self
        for index in strata.indices { mirrored.strata[index].labels = strata[index].labels.mirrored }
        let mean = mean
        return min(mean, max(0, 1 - mirrored.upperTotal / size))...max(mean, min(1, upperTotal / size))
    }

    /// Returns the sample as it would be if more tasks were drawn, and their labels were like the present ones.
    func adding(labels count: Int) -> Self {
        let undrawn = strata.reduce(0) { $0 + $1.undrawn }
        guard count > 0, undrawn > 0 else { return self }
        var sample = self
        for (index, stratum) in strata.enumerated() {
            let added = stratum.undrawn * min(1, Double(count) / undrawn)
            sample.strata[index].undrawn -= added
            if stratum.labels.weight > 0 {
                sample.strata[index].labels = stratum.labels.scaled(by: 1 + added / stratum.labels.weight)
            } else {
                // Nothing is known about this stratum, so assume the largest variance.
                for end in [0.0, 1.0] { sample.strata[index].labels.add(end, weight: added / 2) }
            }
        }
        return sample
    }

    private var size: Double { strata.reduce(0) { $0 + $1.undrawn + $1.labels.weight + $1.unlabeled } }

    /// The upper limit of the population's total, if each drawn task without a label has the value 1.
    private var upperTotal: Double {
        let drawnTotal = strata.reduce(0) { $0 + $1.labels.sum + $1.unlabeled }
        let independent = pessimisticStrata.map {
            Stratum(undrawn: $0.undrawn / designEffect, labels: $0.labels.scaled(by: 1 / designEffect))
        }
        let undrawnTotal = designEffect * max(Self.posteriorLimit(independent), Self.unseenLimit(independent))
        return drawnTotal + min(undrawnTotal, strata.reduce(0) { $0 + $1.undrawn })
    }

    /// The strata that have undrawn tasks, with the label 1 for each unlabeled or erased task.
    ///
    /// Each erased task joins the stratum in which it raises the estimate most.
    private var pessimisticStrata: [Stratum] {
        var strata = strata.filter { $0.undrawn > 0 }
        for index in strata.indices { strata[index].labels.add(1, weight: strata[index].unlabeled) }
        func rise(_ index: Int) -> Double {
            strata[index].undrawn * (1 - strata[index].labels.mean) / (strata[index].labels.weight + 1)
        }
        for _ in 0..<erased {
            if let index = strata.indices.max(by: { rise($0) < rise($1) }) { strata[index].labels.add(1) }
        }
        return strata
    }

    /// Returns the 97.5 % quantile of the posterior distribution of the undrawn tasks' total.
    ///
    /// With one or two strata, each has Jeffreys' prior: half a task at 0 and half a task at 1. More strata share the
    /// prior of two, which would otherwise pull the total towards the middle. A stratum's total is then
    /// Dirichlet-multinomial, and the first three cumulants of the strata add up.
    private static func posteriorLimit(_ strata: [Stratum]) -> Double {
        let prior = 1 / Double(max(2, strata.count))
        var (mean, variance, thirdCumulant) = (0.0, 0.0, 0.0)
        for stratum in strata {
            var posterior = stratum.labels
            for end in [0.0, 1.0] { posterior.add(end, weight: prior) }
            let (undrawn, weight) = (stratum.undrawn, posterior.weight)
            let spread = undrawn * (weight + undrawn) / (weight + 1)
            mean += undrawn * posterior.mean
            variance += spread * posterior.variance
            thirdCumulant += spread * (weight + 2 * undrawn) / (weight + 2) * posterior.thirdCentralMoment
        }
        guard variance > 0 else { return mean }
        return mean + variance.squareRoot() * upperQuantile(skewness: thirdCumulant / pow(variance, 1.5))
    }

    /// Returns the total if one stratum has as many tasks of the value 1 as its sample could have missed altogether.
    ///
    /// Jeffreys' interval alone is too short when the sample shows few or none of the judge's errors.
    private static func unseenLimit(_ strata: [Stratum]) -> Double {
        let rises = strata.map { $0.undrawn * (1 - $0.labels.mean) * (1 - pow(tail, 1 / $0.labels.weight)) }
        return strata.reduce(rises.max() ?? 0) { $0 + $1.undrawn * $1.labels.mean }
    }

    /// Returns the 97.5 % quantile of a standardised gamma distribution (Wilson and Hilferty 1931).
    private static func upperQuantile(skewness: Double) -> Double {
        // The approximation fails beyond a skewness of 3.
        let k = min(max(skewness, -3), 3) / 6
        let shift = Normal.z95 - k
        return shift + k * shift * shift + k * k * shift * shift * shift / 3
    }
}
