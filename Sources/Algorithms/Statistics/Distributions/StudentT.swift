/// Student's t distribution.
package enum StudentT {
    /// The two-sided p-value of `t`.
    static func twoSided(_ t: Double, freedom: Double) -> Double {
        guard t.isFinite else { return t.isNaN ? 1 : 0 }
        return IncompleteBeta.value(freedom / 2, 0.5, freedom / (freedom + t * t))
    }

    /// The 0.975 quantile.
    static func t95(freedom: Double) -> Double {
        (freedom / IncompleteBeta.inverse(freedom / 2, 0.5, 0.05) - freedom).squareRoot()
    }

    /// The two-sided p-value of a correlation between `count` pairs. It is exact for Pearson's r on normal data and
    /// approximate for Spearman's rho.
    package static func twoSided(correlation r: Double, count: Int) -> Double? {
        guard count > 2 else { return nil }
        let freedom = Double(count - 2)
        let unexplainedVariance = (1 - r) * (1 + r)
        return unexplainedVariance <= 0
            ? 0 : twoSided(r * (freedom / unexplainedVariance).squareRoot(), freedom: freedom)
    }
}
