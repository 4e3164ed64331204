import LabelStore
import QuorumCore
import Statistics

/// What a judge and people say to one question, about all tasks of a project or about one slice of them.
struct GradedTasks: Sendable {
    /// An index of the question's answers for people's label, and another for the verdict.
    struct Cell: Hashable, Sendable {
        let label: Int?
        let verdict: Int?
    }

    private let question: GradedQuestion
    /// All tasks but discarded ones.
    private(set) var cells: [Cell: Int] = [:]
    /// The tasks whose labels are older than the instructions, once the figures rest on newer ones.
    private var known: [Cell: Int] = [:]
    private var drawn: [JudgedTasks.Drawn] = []
    private var undrawn: [Int?: Int] = [:]
    private let erased: Int
    /// The tasks of the sample by their label and verdict.
    private(set) var drawnCells: [Cell: Int] = [:]
    /// How many of those labels a reviewer corrected to the verdict. The estimates treat them as missing.
    private(set) var revised = 0

    init(_ evidence: JudgeEvidence, of question: GradedQuestion) {
        self = Self.divide(evidence, of: question) { _ in nil }[nil] ?? Self(question, erased: evidence.erased)
    }

    private init(_ question: GradedQuestion, erased: Int) {
        self.question = question
        self.erased = erased
    }

    /// Divides the tasks by their slices. The erased tasks of the sample count in each, because theirs is not known.
    static func slices(of evidence: JudgeEvidence, of question: GradedQuestion) -> [String?: GradedTasks] {
        divide(evidence, of: question) { $0 }
    }

    private static func divide(
        _ evidence: JudgeEvidence, of question: GradedQuestion, by part: (String?) -> String?
    ) -> [String?: GradedTasks] {
        let empty = Self(question, erased: evidence.erased)
        var parts: [String?: GradedTasks] = [:]
        for task in evidence.drawn {
            parts[part(task.slice), default: empty].add(task)
        }
        for (tally, tasks) in evidence.others {
            let cell = Cell(label: question.index(in: tally.label), verdict: question.index(in: tally.verdict))
            parts[part(tally.slice), default: empty].cells[cell, default: 0] += tasks
            if evidence.usesNewerLabels, tally.isOlder, cell.label != nil {
                parts[part(tally.slice), default: empty].known[cell, default: 0] += tasks
            } else {
                parts[part(tally.slice), default: empty].undrawn[cell.verdict, default: 0] += tasks
            }
        }
        return parts
    }

    private mutating func add(_ task: JudgeEvidence.Drawn) {
        let cell = Cell(label: question.index(in: task.label), verdict: question.index(in: task.verdict))
        let followsVerdict = task.isRevised && cell.label != nil && cell.label == cell.verdict
        drawn.append(.init(verdict: cell.verdict, label: followsVerdict ? nil : cell.label, unit: task.unit))
        drawnCells[cell, default: 0] += 1
        if followsVerdict { revised += 1 }
        if !task.isDiscarded { cells[cell, default: 0] += 1 }
    }

    /// The number of tasks that are asked the question, by their label or else by their verdict.
    var count: Int { count { isAsked($0) } }

    /// How many of the tasks that are asked have a verdict.
    var judged: Int { count { isAsked($0) && isAnswer($0.verdict) } }

    var isAllLabeled: Bool { count > 0 && count { $0.label == nil } == 0 }

    /// The number of labels that the figures rest on.
    var labelCount: Int { isAllLabeled ? count : drawn.count { isAnswer($0.label) } }

    var usesJudge: Bool { !isAllLabeled && judged > 0 && judgedTasks.usesJudge }

    func isAnswer(_ index: Int?) -> Bool { index != nil && index != question.blank }

    /// Returns the mean of the judge's own answers, or nil if it gave none.
    ///
    /// - Parameter values: A value for each of the question's answers, here and below.
    func judgeMean(of values: [Double]) -> Double? {
        let judged = count { isAnswer($0.verdict) }
        return judged == 0 ? nil : total(of: padded(values), by: \.verdict, in: cells) / Double(judged)
    }

    /// Estimates the mean of people's answers over the tasks that are asked the question.
    ///
    /// If only some tasks are asked, the mean is a ratio of two estimates. Its interval is that of the residuals
    /// (Cochran 1977, section 2.14).
    func correctedMean(of values: [Double]) -> QualityJSON.Estimate {
        let overall = mean(of: padded(values))
        guard question.blank != nil else { return .init(overall.value, within: overall.interval) }
        let asked = askedShare
        guard asked > 0, let min = values.min(), let max = values.max() else { return .unknown }
        let ratio = overall.value / asked
        let residual = mean(of: padded(values.map { $0 - ratio })).interval
        let interval =
            (ratio + Swift.min(0, residual.lowerBound) / asked)...(ratio + Swift.max(0, residual.upperBound) / asked)
        return .init(ratio.clamped(to: min...max), within: interval.clamped(to: min...max))
    }

    /// Predicts half the width of that interval after more tasks are drawn and labeled.
    func halfWidth(of values: [Double], afterMore labels: Int) -> Double? {
        let now = correctedMean(of: values)
        guard let mean = now.value, let interval = now.interval else { return nil }
        let width = judgedTasks.halfWidth(of: padded(values.map { $0 - mean }), afterMore: labels)
        return min(width * (1 - knownShare) / askedShare, (interval.high - interval.low) / 2)
    }

    private var judgedTasks: JudgedTasks {
        let answers = padded(question.answers.map { _ in 0 }).indices
        return JudgedTasks(
            answers: answers.count, verdicts: answers.map { undrawn[$0] ?? 0 }, unjudged: undrawn[nil] ?? 0,
            drawn: drawn, erased: erased)
    }

    private var askedShare: Double {
        question.blank == nil ? 1 : mean(of: padded(question.answers.map { _ in 1 })).value
    }

    private var knownShare: Double { Double(known.values.reduce(0, +)) / Double(max(1, count { _ in true })) }

    /// Estimates a mean over all tasks, within the limits that people's labels leave.
    ///
    /// Labels outside the sample may have been chosen in any way, so they only set these limits.
    private func mean(of values: [Double]) -> (value: Double, interval: ClosedRange<Double>) {
        let (tasks, unlabeled) = (Double(max(1, count { _ in true })), Double(count { $0.label == nil }))
        let labeled = total(of: values, by: \.label, in: cells)
        let possible =
            (labeled + unlabeled * (values.min() ?? 0)) / tasks...(labeled + unlabeled * (values.max() ?? 0)) / tasks
        guard unlabeled > 0 else { return (possible.lowerBound, possible) }

        let estimate = judgedTasks.mean(of: values)
        let (knownPart, share) = (total(of: values, by: \.label, in: known) / tasks, 1 - knownShare)
        func withKnown(_ mean: Double) -> Double { knownPart + share * mean }
        let interval = withKnown(estimate.interval.lowerBound)...withKnown(estimate.interval.upperBound)
        return (
            withKnown(estimate.value).clamped(to: possible),
            interval.overlaps(possible) ? interval.clamped(to: possible) : possible
        )
    }

    /// Adds the value 0 for the tasks that are not asked.
    private func padded(_ values: [Double]) -> [Double] { question.blank == nil ? values : values + [0] }

    private func isAsked(_ cell: Cell) -> Bool { (cell.label ?? cell.verdict).map(isAnswer) ?? true }

    private func count(where matches: (Cell) -> Bool) -> Int {
        cells.reduce(0) { matches($1.key) ? $0 + $1.value : $0 }
    }

    /// Adds in the order of the answers, so that rounding does not depend on the order of a dictionary.
    private func total(of values: [Double], by answer: (Cell) -> Int?, in cells: [Cell: Int]) -> Double {
        var counts = values.map { _ in 0 }
        for (cell, tasks) in cells { if let index = answer(cell) { counts[index] += tasks } }
        return zip(counts, values).reduce(0) { $0 + Double($1.0) * $1.1 }
    }
}

extension Double {
    fileprivate func clamped(to range: ClosedRange<Double>) -> Double {
        min(max(self, range.lowerBound), range.upperBound)
    }
}
