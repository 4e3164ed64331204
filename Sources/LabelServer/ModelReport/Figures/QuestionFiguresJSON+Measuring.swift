import Consensus
import LabelStore
import QuorumCore

/// What the figures of all of a project's models and questions have in common.
struct FigureContext: Sendable {
    let sample: LabeledSample?
    let sampleCanGrow: Bool
    let sliceColumns: [String]
    /// The answers to tasks of the sample, and those to any tasks.
    let blindAnswers: (ofSample: [BlindAnswers], ofAll: [BlindAnswers])

    /// - Parameter drawn: The tasks of the sample to measure on, or nil for any tasks.
    fileprivate func agreement(
        of model: String, on question: GradedQuestion, among drawn: [JudgeEvidence.Drawn]?
    ) -> AlikeAgreementJSON? {
        var units: [TaskID: Int] = [:]
        for member in drawn ?? [] { if let task = member.task { units[task] = member.unit } }
        let answers = drawn == nil ? blindAnswers.ofAll : blindAnswers.ofSample.filter { units[$0.task] != nil }
        return AlikeAgreementJSON(of: model, on: answers, to: question.settings, of: question.form, units: units)
    }
}

extension QuestionFiguresJSON {
    init(
        of model: String, _ evidence: JudgeEvidence, to question: GradedQuestion, isSliced: Bool,
        in context: FigureContext
    ) {
        let graded = GradedTasks(evidence, of: question)
        let lacksLabels = graded.labelCount < RandomSample.minLabels
        let problem = graded.isAllLabeled ? nil : evidence.problem ?? (lacksLabels ? .tooFewLabels : nil)
        let figures = Figures(of: graded, to: question, isCorrected: problem == nil, showsJudge: true)
        // After a fair test, only the newer labels say how good the judge is, even if every task has a label.
        let drawnTable = Cell.all(in: graded.drawnCells, of: question)
        let usesSample = !drawnTable.isEmpty && (!graded.isAllLabeled || evidence.usesNewerLabels)
        let table = usesSample ? drawnTable : Cell.all(in: graded.cells, of: question)
        let matches = Matches(counting: table, of: question)
        let hasOlderLabels = evidence.others.keys.contains { $0.isOlder && $0.verdict != nil }

        self.init(
            model: model, question: question.settings.name, kind: question.kind, answers: question.answers,
            tasks: graded.count, judged: graded.judged,
            sample: context.sample.map { Sample($0, evidence, revised: graded.revised) },
            basis: problem != nil ? nil : graded.isAllLabeled ? .allLabeled : .sample, problem: problem,
            usesJudge: graded.usesJudge, shares: figures.shares, mean: figures.mean, winRate: figures.winRate,
            table: table, tableBasis: usesSample ? .sample : .labeled, compared: matches.compared,
            matched: matches.matched,
            agreement: context.agreement(of: model, on: question, among: usesSample ? evidence.drawn : nil),
            olderLabels: evidence.olderLabels, flatters: evidence.flatters || !usesSample && hasOlderLabels,
            usesNewerLabels: evidence.usesNewerLabels, mayKnowLabels: evidence.mayKnowLabels,
            fairTest: evidence.flatters ? FairTest(evidence, in: context) : nil,
            narrowing: problem == nil && !graded.isAllLabeled ? Narrowing(graded, to: question, in: context) : nil,
            kept: question.answers.indices.map { Kept($0, to: question, evidence, graded, hasBasis: problem == nil) },
            sliceColumns: context.sliceColumns,
            slices: isSliced ? Slice.all(of: evidence, to: question, hasBasis: problem == nil) : [])
    }
}

/// The figures that suit a question's kind.
private struct Figures {
    let shares: [QuestionFiguresJSON.Share]
    let mean: QuestionFiguresJSON.Figure?
    let winRate: QuestionFiguresJSON.Figure?

    init(of tasks: GradedTasks, to question: GradedQuestion, isCorrected: Bool, showsJudge: Bool) {
        func figure(_ values: [Double]) -> QuestionFiguresJSON.Figure {
            .init(
                corrected: isCorrected ? tasks.correctedMean(of: values) : .unknown,
                judge: showsJudge ? tasks.judgeMean(of: values) : nil)
        }
        shares = zip(question.answers, question.indicators.map(figure)).map {
            .init(answer: $0, corrected: $1.corrected, judge: $1.judge)
        }
        let scored = question.scores.map(figure)
        mean = question.kind == .rating ? scored : nil
        winRate = question.kind == .comparison ? scored : nil
    }
}

extension QuestionFiguresJSON.Sample {
    fileprivate init(_ sample: LabeledSample, _ evidence: JudgeEvidence, revised: Int) {
        self.revised = revised
        drawn = evidence.usesNewerLabels ? evidence.newer.drawn + evidence.erased : evidence.sampleSize
        labeled = evidence.labelCount
        unlabeled = drawn - labeled
        lost = evidence.drawn.count - labeled + evidence.erased
        let undecided = Set(sample.undecided)
        begun = evidence.drawn.count { $0.task.map(undecided.contains) == true }
        unit = sample.settings.unit
        groups = Set(evidence.drawn.filter { $0.label != nil }.map(\.unit)).count
    }
}

extension QuestionFiguresJSON.Cell {
    fileprivate static func all(in cells: [GradedTasks.Cell: Int], of question: GradedQuestion) -> [Self] {
        let answers = question.answers
        return cells.compactMap { cell, tasks -> (label: Int, verdict: Int, tasks: Int)? in
            guard let label = cell.label, let verdict = cell.verdict, max(label, verdict) < answers.count else {
                return nil
            }
            return (label, verdict, tasks)
        }
        .sorted { $0 < $1 }.map { Self(label: answers[$0.label], verdict: answers[$0.verdict], tasks: $0.tasks) }
    }
}

extension QuestionFiguresJSON.Matches {
    init(_ evidence: JudgeEvidence, with other: JudgeEvidence, to question: GradedQuestion) {
        let tasks = Set(other.drawn.compactMap(\.task))
        var cells: [GradedTasks.Cell: Int] = [:]
        for drawn in evidence.drawn where drawn.task.map(tasks.contains) == true {
            let cell = GradedTasks.Cell(
                label: question.index(in: drawn.label), verdict: question.index(in: drawn.verdict))
            cells[cell, default: 0] += 1
        }
        self.init(counting: QuestionFiguresJSON.Cell.all(in: cells, of: question), of: question)
    }

    fileprivate init(counting table: [QuestionFiguresJSON.Cell], of question: GradedQuestion) {
        let rule = question.settings.question
        compared = table.reduce(0) { $0 + $1.tasks }
        matched = table.filter { rule.isCorrect($0.verdict, truth: $0.label) }.reduce(0) { $0 + $1.tasks }
    }
}

extension QuestionFiguresJSON.FairTest {
    /// The newer labels to aim at. The minimum would give a wide interval, and a draw can fall short of it.
    private static let size = 100

    /// Fails if the sample cannot get enough newer labels.
    fileprivate init?(_ evidence: JudgeEvidence, in context: FigureContext) {
        guard let sample = context.sample else { return nil }
        let newer = evidence.newer.labeled + evidence.newer.waiting
        let waiting = sample.members.count { $0.gap == .undecided && !$0.isReached }
        if waiting > 0, newer >= RandomSample.minLabels {
            self.init(labels: waiting, share: sample.settings.share)
            return
        }
        guard context.sampleCanGrow, let growth = SampleGrowth(of: sample, by: Self.size - newer),
            newer + growth.tasks >= RandomSample.minLabels
        else { return nil }
        self.init(labels: waiting + growth.tasks, share: growth.share)
    }
}

extension QuestionFiguresJSON.Narrowing {
    /// Fails if the sample cannot grow.
    fileprivate init?(_ tasks: GradedTasks, to question: GradedQuestion, in context: FigureContext) {
        guard context.sampleCanGrow, let sample = context.sample,
            let growth = SampleGrowth(of: sample, by: SampleGrowth.step(after: tasks.labelCount))
        else { return nil }
        let more = growth.tasks + sample.members.count { $0.gap == .undecided && !$0.isReached }
        let figures = question.scores.map { [$0] } ?? question.indicators
        guard let halfWidth = figures.compactMap({ tasks.halfWidth(of: $0, afterMore: more) }).max() else { return nil }
        self.init(labels: growth.tasks, share: growth.share, halfWidth: halfWidth)
    }
}

extension QuestionFiguresJSON.Kept {
    fileprivate init(
        _ index: Int, to question: GradedQuestion, _ evidence: JudgeEvidence, _ tasks: GradedTasks, hasBasis: Bool
    ) {
        var labeled = tasks.cells.reduce(0) { $1.key.label == index ? $0 + $1.value : $0 }
        var byJudge = JudgeErrors.Rows()
        // The sample says nothing about the accepted predictions of other models.
        var byOtherModels = 0
        for (tally, count) in evidence.others {
            let isKept = question.index(in: tally.verdict) == index
            if tally.kind != .other, tally.verdict != nil {
                byJudge.add(count, areKept: isKept)
            }
            guard let assisted = tally.assisted, question.index(in: assisted.label) == index else { continue }
            if assisted.source == .prefilled {
                labeled += count
            } else if isKept {
                byJudge.add(count, areKept: true)
            } else {
                byOtherModels += count
            }
        }
        answer = question.answers[index]
        rows = labeled + byJudge.kept + byOtherModels
        guard !tasks.isAllLabeled else {
            bad = 0
            maxBad = 0
            goodLeftOut = 0
            return
        }
        let condition = KeepCondition(question.settings, is: answer)
        let errors = hasBasis ? evidence.errors(keeping: [condition], of: question.form, among: byJudge) : nil
        bad = errors?.expected
        maxBad = errors?.bound.map { [byOtherModels] in $0 + byOtherModels }
        goodLeftOut = errors?.goodLeftOut
    }
}

extension QuestionFiguresJSON.Slice {
    private static let minLabels = 20
    /// The judge's figure for fewer tasks would give their verdicts away to people who may still vote.
    private static let minVerdicts = 10

    fileprivate static func all(of evidence: JudgeEvidence, to question: GradedQuestion, hasBasis: Bool) -> [Self] {
        GradedTasks.slices(of: evidence, of: question).filter { $0.value.count > 0 }.map { value, tasks in
            let figures = Figures(
                of: tasks, to: question, isCorrected: hasBasis && tasks.labelCount >= minLabels,
                showsJudge: tasks.judged >= minVerdicts)
            return Self(
                value: value, tasks: tasks.count, labeled: tasks.labelCount, shares: figures.shares, mean: figures.mean,
                winRate: figures.winRate)
        }
        .sorted { ($1.tasks, $0.value ?? "") < ($0.tasks, $1.value ?? "") }
    }
}
