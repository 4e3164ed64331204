/// An estimate of the mean of people's answers over all tasks.
package struct CorrectedMean: Equatable, Sendable {
    package let value: Double
    /// The 95 % interval. It holds whatever the labels of the unlabeled and erased tasks of the sample would have been.
    package let interval: ClosedRange<Double>
    /// The mean of the judge's own answers, or nil if it gave none.
    package let judge: Double?
    /// If false, the estimate rests on people's labels alone.
    package let usesJudge: Bool
}

extension JudgedTasks {
    /// Estimates the mean value of the answers that people would give to all tasks.
    ///
    /// - Parameter values: A value for each answer: 0 or 1 for a share, the steps of a rating, or 1, 0.5 and 0 for a win
    ///   rate.
    package func mean(of values: [Double]) -> CorrectedMean {
        let scale = UnitScale(values)
        let sample = stratifiedSample(of: values.map(scale.fraction))
        let (mean, interval) = (sample.mean, sample.interval)
        return CorrectedMean(
            value: scale.value(at: mean),
            interval: scale.value(at: interval.lowerBound)...scale.value(at: interval.upperBound),
            judge: judgeMean(of: values), usesJudge: usesJudge)
    }

    /// Predicts half the width of the interval after more tasks are drawn and labeled like those so far.
    package func halfWidth(of values: [Double], afterMore labels: Int) -> Double {
        let scale = UnitScale(values)
        let interval = stratifiedSample(of: values.map(scale.fraction)).adding(labels: labels).interval
        return (scale.value(at: interval.upperBound) - scale.value(at: interval.lowerBound)) / 2
    }

    private func judgeMean(of values: [Double]) -> Double? {
        var counts = verdicts
        for case let verdict? in drawn.lazy.map(\.verdict) { counts[verdict] += 1 }
        let judged = counts.reduce(0, +)
        return judged == 0 ? nil : zip(counts, values).reduce(0) { $0 + Double($1.0) * $1.1 } / Double(judged)
    }

    private func stratifiedSample(of fractions: [Double]) -> StratifiedSample {
        precondition(fractions.count == verdicts.count, "Each answer needs a value.")
        var parts = strata.undrawn.map { StratifiedSample.Stratum(undrawn: Double($0)) }
        for task in drawn {
            if let label = task.label {
                parts[strata.stratum(of: task)].labels.add(fractions[label])
            } else {
                parts[strata.stratum(of: task)].unlabeled += 1
            }
        }
        var designEffect = 1.0
        if hasGroups {
            designEffect = DesignEffect.of(
                drawn.compactMap { task in
                    task.label.map { (task.unit, fractions[$0] - parts[strata.stratum(of: task)].labels.mean) }
                })
        }
        return StratifiedSample(strata: parts, erased: erased, designEffect: designEffect)
    }
}

/// Maps the range of some values to 0...1 and back.
private struct UnitScale {
    private let low: Double
    private let high: Double

    init(_ values: [Double]) {
        low = values.min() ?? 0
        high = values.max() ?? 0
    }

    func fraction(of value: Double) -> Double { high > low ? (value - low) / (high - low) : 0 }

    func value(at fraction: Double) -> Double { min(high, low + fraction * (high - low)) }
}
