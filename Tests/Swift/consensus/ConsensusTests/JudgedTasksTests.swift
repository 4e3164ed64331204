import QuorumCore
import Statistics
import TestSupport
import Testing

@Suite struct JudgedTasksTests {
    private typealias Drawn = JudgedTasks.Drawn

    /// How drawn tasks that the judge gets wrong leave the sample.
    enum Loss: CaseIterable { case kept, unlabeled, erased }

    /// Returns tasks that were drawn singly, from the counts of each verdict and label.
    private func sample(_ cells: (verdict: Int?, label: Int?, count: Int)...) -> [Drawn] {
        cells.flatMap { repeatElement($0, count: $0.count) }.enumerated().map { unit, cell in
            Drawn(verdict: cell.verdict, label: cell.label, unit: unit)
        }
    }

    /// The ends are from `scipy.stats.beta.ppf([0.025, 0.975], passed + 0.5, failed + 0.5)`.
    @Test(arguments: [(50, 50, 0.4032, 0.5968), (10, 90, 0.0526, 0.1701), (24, 6, 0.6334, 0.9119)])
    func peopleAloneGiveJeffreysInterval(passed: Int, failed: Int, low: Double, high: Double) {
        let drawn = sample((nil, 1, passed), (nil, 0, failed))
        let mean = JudgedTasks(answers: 2, verdicts: [0, 0], unjudged: 1_000_000, drawn: drawn).mean(of: [0, 1])
        #expect(abs(mean.interval.lowerBound - low) < 0.005 && abs(mean.interval.upperBound - high) < 0.005)
        #expect(mean.judge == nil && !mean.usesJudge)
    }

    /// The bound is the largest number of bad rows for which `scipy.stats.hypergeom.cdf(bad, …)` exceeds 0.05.
    @Test(arguments: [(3000, 160, 24, 617), (3000, 160, 0, 57), (50, 40, 3, 11), (1_000_000, 200, 10, 83338)])
    func boundIsHypergeometric(rows: Int, labels: Int, bad: Int, bound: Int) {
        let drawn = sample((1, 0, bad), (1, 1, labels - bad), (0, 0, 30), (0, 1, 10))
        let found = JudgedTasks(answers: 2, verdicts: [400, rows], unjudged: 0, drawn: drawn).badRows(keeping: [1])
        #expect(found.bound == bound)
        #expect(found.rows == rows && found.goodLeftOut == 100)
        #expect(found.expected == Int((Double(rows * bad) / Double(labels)).rounded()))
    }

    @Test(.slow, arguments: Loss.allCases, [1, 5])
    func intervalAndBoundHold(loss: Loss, groupSize: Int) {
        var generator = SplitMix64(seed: 1)
        let draws = 1000
        var (covered, held) = (0, 0)
        for _ in 0..<draws {
            // The tasks of a group are all alike, which is the worst case.
            let (passRate, errorRate) = (generator.unit(), 0.3 * generator.unit())
            let all = (0..<1000 / groupSize).flatMap { unit -> [Drawn] in
                let label = generator.unit() < passRate ? 1 : 0
                let verdict = generator.unit() < errorRate ? 1 : label
                return Array(repeating: Drawn(verdict: verdict, label: label, unit: unit), count: groupSize)
            }
            let undrawn = all.dropFirst(100)
            let remaining = all.prefix(100).filter { loss != .erased || $0.verdict == $0.label }
            let drawn = remaining.map { task in
                var task = task
                if loss == .unlabeled, task.verdict != task.label { task.label = nil }
                return task
            }
            let tasks = JudgedTasks(
                answers: 2, verdicts: [0, 1].map { verdict in undrawn.count { $0.verdict == verdict } }, unjudged: 0,
                drawn: drawn, erased: 100 - drawn.count)
            let truth = Double((remaining + undrawn).count { $0.label == 1 }) / Double(remaining.count + undrawn.count)
            if tasks.mean(of: [0, 1]).interval.contains(truth) { covered += 1 }
            if undrawn.count(where: { $0.verdict != $0.label }) <= tasks.badRows(keeping: [1]).bound { held += 1 }
        }
        #expect(covered >= 935 && held >= 950)
    }

    @Test func thinStrataDoNotInflateARareShare() {
        let drawn = (0..<120).map { Drawn(verdict: $0 % 20, label: $0 % 20, unit: $0) }
        let tasks = JudgedTasks(
            answers: 21, verdicts: Array(repeating: 500, count: 20) + [0], unjudged: 0, drawn: drawn)
        let unseen = tasks.mean(of: Array(repeating: 0, count: 20) + [1])
        #expect(unseen.value == 0 && unseen.interval.lowerBound == 0)
        #expect((0.02...0.04).contains(unseen.interval.upperBound))
    }

    @Test func figureIsExactWhenAllTasksAreLabeled() {
        let tasks = JudgedTasks(answers: 2, verdicts: [0, 0], unjudged: 0, drawn: sample((1, 0, 10), (1, 1, 30)))
        #expect(tasks.mean(of: [1, 5]).interval == 4...4)
    }

    @Test func nothingIsKnownWithoutLabels() {
        let tasks = JudgedTasks(answers: 2, verdicts: [30, 70], unjudged: 0, drawn: sample((1, nil, 5)))
        #expect(tasks.mean(of: [1, 5]).interval == 1...5)
        #expect(tasks.badRows(keeping: [1]).bound == 70)
    }

    @Test func judgeThatStoppedEarlyMayHaveReachedAllTheBadRows() {
        let drawn = sample((1, 0, 10), (1, 1, 90))
        let tasks = JudgedTasks(answers: 2, verdicts: [0, 300], unjudged: 2700, drawn: drawn)
        #expect(!tasks.usesJudge && tasks.badRows(keeping: [1]).bound == 300)
        #expect(JudgedTasks(answers: 2, verdicts: [0, 2980], unjudged: 20, drawn: drawn).usesJudge)
    }

    @Test func halfWidthPredictsALargerSample() {
        func tasks(scale: Int) -> JudgedTasks {
            let drawn = sample((1, 1, 69 * scale), (1, 0, 12 * scale), (0, 1, 3 * scale), (0, 0, 16 * scale))
            return JudgedTasks(answers: 2, verdicts: [19, 81].map { $0 * (40 - scale) }, unjudged: 0, drawn: drawn)
        }
        for scale in [1, 4, 40] {
            let interval = tasks(scale: scale).mean(of: [0, 1]).interval
            let predicted = tasks(scale: 1).halfWidth(of: [0, 1], afterMore: 100 * (scale - 1))
            #expect(abs(predicted - (interval.upperBound - interval.lowerBound) / 2) < 1e-9)
        }
    }
}
