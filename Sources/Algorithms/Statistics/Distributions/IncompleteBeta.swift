internal import Glibc

/// The regularised incomplete beta function.
package enum IncompleteBeta {
    /// Evaluates I_x(a, b) to about 1e-13 with Lentz's continued fraction, on the side where it converges quickly.
    package static func value(_ a: Double, _ b: Double, _ x: Double) -> Double {
        guard x > 0 else { return 0 }
        guard x < 1 else { return 1 }
        let scale = exp(logGamma(a + b) - logGamma(a) - logGamma(b) + a * log(x) + b * log1p(-x))
        return x < (a + 1) / (a + b + 2)
            ? scale * continuedFraction(a, b, x) / a : 1 - scale * continuedFraction(b, a, 1 - x) / b
    }

    /// The quantile function of the beta distribution, by bisection.
    package static func inverse(_ a: Double, _ b: Double, _ probability: Double) -> Double {
        var (low, high) = (0.0, 1.0)
        for _ in 0..<50 {
            let middle = (low + high) / 2
            if value(a, b, middle) < probability { low = middle } else { high = middle }
        }
        return (low + high) / 2
    }

    private static func continuedFraction(_ a: Double, _ b: Double, _ x: Double) -> Double {
        var c = 1.0
        var d = 1 / awayFromZero(1 - (a + b) * x / (a + 1))
        var result = d
        for m in 1...10_000 {
            let n = Double(m)
            for term in [
                n * (b - n) * x / ((a + 2 * n - 1) * (a + 2 * n)),
                -(a + n) * (a + b + n) * x / ((a + 2 * n) * (a + 2 * n + 1)),
            ] {
                d = 1 / awayFromZero(1 + term * d)
                c = awayFromZero(1 + term / c)
                result *= d * c
            }
            if abs(d * c - 1) < 1e-16 { break }
        }
        return result
    }
}
