internal import Statistics

/// How often a person and a judge agree with the other people, measured in the same way on the same tasks.
///
/// Each person's answer is set aside in turn, and that answer and the judge's are each compared with the remaining answers.
///
/// A quorum asks for more answers only when people disagree, and the late answers would flatter people. So every task
/// contributes the same number of answers, its earliest ones: as many as the task with the fewest answers has.
package struct AlikeAgreement: Equatable, Sendable {
    package struct Task: Sendable {
        /// The keys of people's answers, in the order in which they were submitted.
        package var people: [String]
        /// The key of the judge's answer.
        package var judge: String
        /// The group with which the task was drawn, or nil if tasks are independent. Groups widen the intervals.
        package var unit: Int?

        package init(people: [String], judge: String, unit: Int? = nil) {
            self.people = people
            self.judge = judge
            self.unit = unit
        }
    }

    package struct Estimate: Equatable, Sendable {
        package let value: Double
        /// The 95 % interval.
        package let interval: ClosedRange<Double>
    }

    /// The number of tasks with at least two people's answers. The other tasks do not count.
    package let tasks: Int
    package let person: Estimate
    package let judge: Estimate
    /// The judge's agreement minus a person's, paired by task. It is negative if a person does better.
    package let difference: Estimate

    /// Measures the agreement, where answers match if the question counts one as correct against the other.
    package init?(_ tasks: [Task], question: any Question) {
        self.init(tasks) { question.isCorrect($0, truth: $1) }
    }

    /// Measures the agreement. Fails if no task has two people's answers.
    ///
    /// - Parameter matches: Whether an answer agrees with another person's answer.
    /// - Complexity: O(tasks · answers per task²).
    package init?(_ tasks: [Task], matches: (_ answer: String, _ other: String) -> Bool = { $0 == $1 }) {
        let tasks = tasks.filter { $0.people.count >= 2 }
        guard let count = tasks.lazy.map(\.people.count).min() else { return nil }
        var personShares: [Double] = []
        var judgeShares: [Double] = []
        for task in tasks {
            let people = task.people.prefix(count)
            let pairs = people.indices.reduce(0) { pairs, aside in
                pairs + people.indices.count { $0 != aside && matches(people[aside], people[$0]) }
            }
            personShares.append(Double(pairs) / Double(count * (count - 1)))
            judgeShares.append(Double(people.count { matches(task.judge, $0) }) / Double(count))
        }
        let units = tasks.allSatisfy { $0.unit != nil } ? tasks.compactMap(\.unit) : nil
        self.tasks = tasks.count
        person = Self.share(personShares, units: units)
        judge = Self.share(judgeShares, units: units)
        difference = Self.difference(zip(judgeShares, personShares).map { $0 - $1 }, units: units)
    }

    /// Returns the mean of shares with Wilson's interval, which is on the safe side for shares between 0 and 1.
    private static func share(_ shares: [Double], units: [Int]?) -> Estimate {
        let (mean, size) = meanAndEffectiveSize(shares, units: units)
        let interval = ProportionInterval(successes: mean * Double(size), trials: size)
        return Estimate(value: mean, interval: (interval?.low ?? 0)...(interval?.high ?? 1))
    }

    /// Returns the mean of paired differences. The interval adds one task at -1 and one at 1 (Bonett and Price 2012).
    private static func difference(_ differences: [Double], units: [Int]?) -> Estimate {
        let (mean, effectiveSize) = meanAndEffectiveSize(differences, units: units)
        let size = Double(effectiveSize)
        let meanSquare = differences.reduce(0) { $0 + $1 * $1 } / Double(differences.count)
        let center = mean * size / (size + 2)
        let variance = (meanSquare * size + 2) / (size + 2) - center * center
        let margin = Normal.z95 * (variance / (size + 2)).squareRoot()
        return Estimate(value: mean, interval: max(-1, center - margin)...min(1, center + margin))
    }

    private static func meanAndEffectiveSize(_ values: [Double], units: [Int]?) -> (mean: Double, size: Int) {
        let mean = values.reduce(0, +) / Double(values.count)
        let effect = units.map { DesignEffect.of(zip($0, values).map { ($0, $1 - mean) }) } ?? 1
        return (mean, max(1, Int(Double(values.count) / effect)))
    }
}
