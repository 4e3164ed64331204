internal import Consensus
package import QuorumCore
internal import Statistics

/// How many of the rows that have a judge's verdict are bad.
///
/// With conditions, a row is bad if people's label would fail one of them. Without any, it is bad if its verdict is
/// wrong.
package struct JudgeErrors: Sendable, Hashable {
    /// The rows with a verdict, by whether the verdict meets the conditions.
    package struct Rows: Sendable, Hashable {
        package private(set) var kept = 0
        package private(set) var leftOut = 0

        package init() {}

        package mutating func add(_ rows: Int, areKept: Bool) {
            if areKept { kept += rows } else { leftOut += rows }
        }
    }

    package let rows: Rows
    /// The estimated number of bad rows among the kept ones. nil if the evidence has a problem.
    package let expected: Int?
    /// The one-sided 95 % upper bound of that number. It is also nil if the evidence flatters the judge.
    package let bound: Int?
    /// The estimated number of rows that are left out although people's label would meet the conditions.
    package let goodLeftOut: Int?
}

extension JudgeEvidence {
    private static let (bad, good) = (0, 1)

    /// Why no bound can be promised, or nil if one can.
    package var warning: Message? {
        switch problem {
        case .noSample: "Nothing bounds the bad rows among the judge's, because the project had no random sample."
        case .tooFewLabels:
            "Nothing bounds the bad rows among the judge's, because the random sample had fewer than "
                + "\(RandomSample.minLabels) labels."
        case .notRandom:
            "Nothing bounds the bad rows among the judge's, because the sample did not represent all tasks."
        case .tooManyLost:
            "Nothing bounds the bad rows among the judge's, because the sample had lost too many tasks; undo their "
                + "discarding, or draw a new sample."
        case nil where flatters:
            "Nothing bounds the bad rows among the judge's, because it was changed after people had "
                + "labeled the sample. A bound needs \(RandomSample.minLabels) newer labels."
        case nil: nil
        }
    }

    /// Estimates and bounds the errors of taking the judge's verdicts as labels.
    ///
    /// - Parameter rows: The rows in question, if they are only some of the tasks that nobody has answered.
    package func errors(keeping conditions: [KeepCondition], of form: Form, among rows: JudgeErrors.Rows? = nil)
        -> JudgeErrors
    {
        func isKept(_ key: String) -> Bool { conditions.matches(label: key, of: form) }
        func isGood(_ label: String?, _ isCorrect: Bool?) -> Bool? {
            conditions.isEmpty ? isCorrect : label.map(isKept)
        }

        var verdicts = [0, 0]
        var unanswered = JudgeErrors.Rows()
        var (unjudged, knownBad, excluded) = (0, 0, 0)
        for (tally, tasks) in others {
            guard let keeps = tally.verdict.map(isKept) else {
                unjudged += tasks
                continue
            }
            verdicts[keeps ? Self.good : Self.bad] += tasks
            if tally.kind != .other { unanswered.add(tasks, areKept: keeps) }
            if keeps, tally.kind == .excluded { excluded += tasks }
            if keeps, isGood(tally.label, tally.isCorrect) == false { knownBad += tasks }
        }
        let rows = rows ?? unanswered
        guard problem == nil else { return JudgeErrors(rows: rows, expected: nil, bound: nil, goodLeftOut: nil) }

        func index(_ isGood: Bool?) -> Int? { isGood.map { $0 ? Self.good : Self.bad } }
        let sample = drawn.map { task in
            let (verdict, label) = (index(task.verdict.map(isKept)), index(isGood(task.label, task.isCorrect)))
            return JudgedTasks.Drawn(
                verdict: verdict, label: task.isRevised && label == verdict ? nil : label, unit: task.unit)
        }
        func badRows(among verdicts: [Int], unjudged: Int) -> BadRows {
            JudgedTasks(answers: 2, verdicts: verdicts, unjudged: unjudged, drawn: sample, erased: erased)
                .badRows(keeping: [Self.good])
        }
        let ofRows = badRows(among: [rows.leftOut, rows.kept], unjudged: 0)
        // The sample stands for all other tasks. People or a filter may have chosen the rows among those, so the rows can
        // have every bad task that people have not found.
        let remaining = badRows(among: verdicts, unjudged: unjudged).bound - knownBad + excluded
        return JudgeErrors(
            rows: rows, expected: ofRows.expected, bound: flatters ? nil : min(rows.kept, max(ofRows.bound, remaining)),
            goodLeftOut: ofRows.goodLeftOut)
    }
}
