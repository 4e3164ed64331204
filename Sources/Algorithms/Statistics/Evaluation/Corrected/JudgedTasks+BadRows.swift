internal import Glibc

/// The errors of keeping tasks by the judge's verdict. All counts are about the tasks outside the sample.
package struct BadRows: Equatable, Sendable {
    /// The number of tasks that are kept.
    package let rows: Int
    /// The estimated number of kept tasks that people would not keep.
    package let expected: Int
    /// The one-sided 95 % upper bound of that number. Unlabeled and erased tasks of the sample count as bad.
    package let bound: Int
    /// The estimated number of tasks that people would keep, but that have another verdict or none.
    package let goodLeftOut: Int
}

extension JudgedTasks {
    private static let confidence = 0.95

    /// Estimates and bounds the errors of keeping the tasks outside the sample that have one of these verdicts.
    ///
    /// The bound is a count, so it also holds for any subset of the kept tasks.
    ///
    /// - Complexity: O(drawn tasks + the bound).
    package func badRows(keeping answers: Set<Int>) -> BadRows {
        let rows = answers.reduce(0) { $0 + verdicts[$1] }
        func isKept(_ answer: Int?) -> Bool { answer.map(answers.contains) ?? false }
        func goodShare(_ tasks: [Drawn]) -> Double? {
            tasks.isEmpty ? nil : Double(tasks.count { isKept($0.label) }) / Double(tasks.count)
        }

        let labeled = drawn.filter { $0.label != nil }
        let overall = goodShare(labeled) ?? 0.5
        let kept = goodShare(labeled.filter { isKept($0.verdict) }) ?? overall
        let rejected = goodShare(labeled.filter { $0.verdict != nil && !isKept($0.verdict) }) ?? overall
        let goodLeftOut = Double(undrawn - unjudged - rows) * rejected + Double(unjudged) * overall

        // If the judge has answered only a part of the tasks, that part may have all the bad rows. The bound is then
        // about all tasks, and a drawn task without a verdict may be one that the judge would keep.
        let evidence = usesJudge ? drawn.filter { isKept($0.verdict) } : drawn
        let outcomes = evidence.map { task in
            (unit: task.unit, isBad: (task.verdict == nil || isKept(task.verdict)) && !isKept(task.label))
        }
        let bound = min(rows, upperBound(outcomes, among: usesJudge ? rows : undrawn))
        return BadRows(
            rows: rows, expected: min(bound, Int((Double(rows) * (1 - kept)).rounded())), bound: bound,
            goodLeftOut: Int(goodLeftOut.rounded()))
    }

    /// Bounds the number of bad tasks among undrawn tasks, from the outcomes of comparable drawn tasks.
    private func upperBound(_ outcomes: [(unit: Int, isBad: Bool)], among tasks: Int) -> Int {
        let bad = outcomes.count { $0.isBad }
        guard bad < outcomes.count else { return tasks }
        let share = Double(bad) / Double(outcomes.count)
        let effect = hasGroups ? DesignEffect.of(outcomes.map { ($0.unit, ($0.isBad ? 1 : 0) - share) }) : 1
        // With one more bad task, the quantile is the exact hypergeometric bound: Clopper–Pearson for a finite population.
        let quantile = Self.betaBinomialQuantile(
            trials: Int((Double(tasks) / effect).rounded(.up)), a: Double(bad + erased) / effect + 1,
            b: Double(outcomes.count - bad) / effect)
        return Int((Double(quantile) * effect).rounded(.up))
    }

    private static func betaBinomialQuantile(trials: Int, a: Double, b: Double) -> Int {
        let n = Double(trials)
        var logProbability = logGamma(n + b) + logGamma(a + b) - logGamma(n + a + b) - logGamma(b)
        var cumulative = 0.0
        for successes in 0..<trials {
            cumulative += exp(logProbability)
            if cumulative >= confidence { return successes }
            let k = Double(successes)
            logProbability += log((n - k) * (k + a) / ((k + 1) * (n - k - 1 + b)))
        }
        return trials
    }
}
