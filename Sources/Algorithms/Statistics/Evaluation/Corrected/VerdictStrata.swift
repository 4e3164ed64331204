/// The division of tasks by the judge's answer.
///
/// An answer with enough labeled tasks is a stratum of its own. The rarer answers are pooled in their order, and "no
/// verdict" counts as the last answer. All figures use the same strata, so the shares of the labels add up to 1.
struct VerdictStrata: Sendable {
    /// For each stratum, the number of its tasks outside the sample.
    let undrawn: [Int]
    private let strataByAnswer: [Int]

    private static let minLabels = 5

    /// - Parameter usesJudge: If false, all tasks form one stratum.
    init(verdicts: [Int], unjudged: Int, drawn: [JudgedTasks.Drawn], usesJudge: Bool) {
        let sizes = verdicts + [unjudged]
        var labels = [Int](repeating: 0, count: sizes.count)
        for task in drawn where task.label != nil { labels[task.verdict ?? verdicts.count] += 1 }

        var strataByAnswer = [Int](repeating: 0, count: sizes.count)
        var undrawn: [Int] = []
        var pool: (stratum: Int, labels: Int)?
        for answer in sizes.indices {
            let isPooled = !usesJudge || labels[answer] < Self.minLabels
            let stratum = isPooled ? pool?.stratum ?? undrawn.count : undrawn.count
            if stratum == undrawn.count { undrawn.append(0) }
            strataByAnswer[answer] = stratum
            undrawn[stratum] += sizes[answer]
            if isPooled {
                let pooledLabels = (pool?.labels ?? 0) + labels[answer]
                pool = usesJudge && pooledLabels >= Self.minLabels ? nil : (stratum, pooledLabels)
            }
        }
        self.strataByAnswer = strataByAnswer
        self.undrawn = undrawn
    }

    func stratum(of task: JudgedTasks.Drawn) -> Int { strataByAnswer[task.verdict ?? strataByAnswer.count - 1] }
}
