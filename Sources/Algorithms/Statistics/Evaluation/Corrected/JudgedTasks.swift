/// Tasks that a judge has answered, of which people have labeled a random sample.
///
/// The type estimates what people would have said about all tasks. It divides the tasks by the judge's answer, estimates
/// each stratum from its labeled tasks, and adds the strata up. A poor judge makes the interval wider, but does not bias
/// it. Nothing is simulated, so equal tasks give equal figures. Decision 0033 explains the method.
///
///     let tasks = JudgedTasks(answers: 2, verdicts: [740, 3060], unjudged: 0, drawn: sample)
///     let passRate = tasks.mean(of: [0, 1])
package struct JudgedTasks: Sendable {
    /// A task of the random sample.
    package struct Drawn: Sendable {
        /// The index of the judge's answer, or nil if the judge gave none.
        package var verdict: Int?
        /// The index of people's answer, or nil if the task has no usable label.
        package var label: Int?
        /// Identifies what was drawn: tasks that were drawn together as a group have the same unit.
        package var unit: Int

        package init(verdict: Int?, label: Int?, unit: Int) {
            self.verdict = verdict
            self.label = label
            self.unit = unit
        }
    }

    /// With fewer labels, an interval is too wide to be worth showing.
    package static let minLabels = 20

    /// Whether the judge has answered enough tasks, in the sample and outside it, for the figures to use its answers.
    package let usesJudge: Bool

    let verdicts: [Int]
    let unjudged: Int
    let drawn: [Drawn]
    let erased: Int
    let strata: VerdictStrata
    /// Whether any two drawn tasks have the same unit.
    let hasGroups: Bool

    private static let maxUnjudgedShare = 0.1
    /// A smaller difference between the unjudged shares of the sample and of the other tasks is ignored.
    private static let negligibleShare = 0.02
    private static let significance = 0.001

    /// - Parameters:
    ///   - answers: The number of possible answers. List a rating's answers in the order of its scale.
    ///   - verdicts: For each answer, the number of tasks outside the sample to which the judge gave it.
    ///   - unjudged: The number of tasks outside the sample without a verdict.
    ///   - drawn: The tasks of the sample, with or without a label.
    ///   - erased: The number of tasks that were drawn and then deleted. The figures do not describe these tasks, but
    ///     allow that similar tasks remain outside the sample.
    /// - Complexity: O(answers + drawn tasks), as is each figure unless it says otherwise.
    package init(answers: Int, verdicts: [Int], unjudged: Int, drawn: [Drawn], erased: Int = 0) {
        precondition(verdicts.count == answers, "Each answer needs a count of verdicts.")
        self.verdicts = verdicts
        self.unjudged = unjudged
        self.drawn = drawn
        self.erased = erased
        hasGroups = Set(drawn.lazy.map(\.unit)).count < drawn.count
        usesJudge = Self.isJudgedThroughout(judged: verdicts.reduce(0, +), unjudged: unjudged, drawn: drawn)
        strata = VerdictStrata(verdicts: verdicts, unjudged: unjudged, drawn: drawn, usesJudge: usesJudge)
    }

    /// The number of tasks outside the sample.
    var undrawn: Int { verdicts.reduce(unjudged, +) }

    /// Returns whether nearly all tasks have a verdict, and the sample has about the same share as the other tasks.
    ///
    /// A run that stops early has judged the sample and the first tasks, which need not resemble the sample.
    private static func isJudgedThroughout(judged: Int, unjudged: Int, drawn: [Drawn]) -> Bool {
        let drawnUnjudged = drawn.count { $0.verdict == nil }
        let (undrawn, total) = (judged + unjudged, judged + unjudged + drawn.count)
        guard total > 0, Double(unjudged + drawnUnjudged) <= maxUnjudgedShare * Double(total) else { return false }
        guard undrawn > 0, !drawn.isEmpty else { return true }
        let difference = Double(unjudged) / Double(undrawn) - Double(drawnUnjudged) / Double(drawn.count)
        let table = [[judged, unjudged], [drawn.count - drawnUnjudged, drawnUnjudged]]
        return abs(difference) <= negligibleShare || ChiSquare.likelihoodRatio(table).p >= significance
    }
}
