import Consensus
import LabelStore
import QuorumCore
import ServiceRecords

/// Which labels or answers a figure is based on, from the most to the least trustworthy.
enum ModelEvidence: String, Codable, Sendable, CaseIterable {
    /// Tasks that were held out at random, as the project's sample is.
    case holdout
    /// All tasks, including those whose annotators saw a draft.
    case all
}

/// Accumulates what one model's predictions save, and how good they are.
struct ModelSavings: Sendable {
    /// The tasks that were served with their draft, or those that were held out.
    struct Arm: Sendable {
        var tasks = 0
        var accuracy = DraftAccuracy()
        /// Whether a task's first two answers match. Later ones are only asked for after a disagreement.
        var agreement = MatchCounts()
        var times = AnswerTimes()
    }

    /// The tasks that were drawn with the same holdout share.
    struct Experiment: Sendable {
        var suggested = Arm()
        var heldOut = Arm()

        /// Proportional to the precision of a difference between the arms.
        fileprivate var precision: Double {
            Double(suggested.tasks) * Double(heldOut.tasks) / Double(suggested.tasks + heldOut.tasks)
        }
    }

    var latestPrediction = PredictionID(0)
    var predictions = 0
    var edits = DraftEdits()
    var times = AnswerTimes()
    var accuracy = DraftAccuracy()
    var languages = GroupedAccuracy()
    var speakers = GroupedAccuracy()
    /// By holdout share. Pooling them would mistake a change over time for an effect of the drafts.
    var experiments: [Double: Experiment] = [:]

    /// The experiment that measures differences most precisely.
    var bestExperiment: (key: Double, value: Experiment)? {
        experiments.max { ($0.value.precision, $0.key) < ($1.value.precision, $1.key) }
    }
}

/// Accumulates the savings of all of a project's models. Its size does not grow with the number of tasks.
struct ProjectSavings: Sendable {
    private(set) var models: [String: ModelSavings] = [:]
    private(set) var timesWithoutDraft = AnswerTimes()
    private(set) var tasks = 0
    private(set) var hasAudio = false

    let hasWords: Bool
    private let question: any Question
    private let form: Form

    init(_ project: Project) {
        hasWords = project.hasWords
        form = project.form
        question = project.question
    }

    /// The names of the 50 models with the latest predictions, in that order.
    var latestModels: [String] {
        models.sorted { $0.value.latestPrediction > $1.value.latestPrediction }.prefix(50).map(\.key)
    }

    mutating func add(_ task: PredictedTask) {
        tasks += 1
        hasAudio = hasAudio || task.audioSeconds != nil
        let drawn = drawnPrediction(of: task)
        for (name, predictions) in Dictionary(grouping: task.predictions, by: \.model) {
            // Removing it first avoids copying its arrays.
            var model = models.removeValue(forKey: name) ?? ModelSavings()
            if let latest = predictions.last { addAccuracy(of: latest, on: task, to: &model) }
            if !task.isGold { addWork(on: task, from: predictions, to: &model) }
            if let drawn, drawn.model == name { addDraw(of: drawn, on: task, to: &model) }
            models[name] = model
        }
        if !task.isGold { timesWithoutDraft.add(task.answers.filter { $0.shown == nil }, to: task) }
    }

    /// The prediction that was shown to all of a task's annotators, or withheld from all, by a random draw.
    private func drawnPrediction(of task: PredictedTask) -> Prediction? {
        guard !task.isGold, let first = task.answers.first, let share = first.holdout, share > 0,
            task.answers.allSatisfy({ ($0.shown, $0.withheld, $0.holdout) == (first.shown, first.withheld, share) })
        else { return nil }
        return task.predictions.first { $0.id == first.shown ?? first.withheld }
    }

    private func comparison(of prediction: Prediction, on task: PredictedTask) -> LabelComparison? {
        LabelComparison(
            prediction.key, label: task.label, isGold: task.isGold, by: question, hasWords: hasWords)
    }

    private func addAccuracy(of prediction: Prediction, on task: PredictedTask, to model: inout ModelSavings) {
        model.latestPrediction = max(model.latestPrediction, prediction.id)
        model.predictions += 1
        guard let comparison = comparison(of: prediction, on: task) else { return }
        model.accuracy.add(comparison)
        model.languages.add(comparison, to: task.language)
        model.speakers.add(comparison, to: task.speaker)
    }

    private func addWork(on task: PredictedTask, from predictions: [Prediction], to model: inout ModelSavings) {
        var drafted: [PredictedTask.Answer] = []
        for answer in task.answers {
            guard let draft = predictions.first(where: { $0.id == answer.shown }) else { continue }
            let isKept = !question.isChanged(answer.key, from: draft.key)
            let texts = [draft.key, isKept ? draft.key : answer.key].map {
                hasWords ? form.mainValue(in: $0) ?? "" : $0
            }
            model.edits.add(draft: texts[0], answer: texts[1], audioSeconds: task.audioSeconds, hasWords: hasWords)
            drafted.append(answer)
        }
        model.times.add(drafted, to: task)
    }

    private func addDraw(of prediction: Prediction, on task: PredictedTask, to model: inout ModelSavings) {
        guard let first = task.answers.first, let share = first.holdout else { return }
        func add(to arm: inout ModelSavings.Arm) {
            arm.tasks += 1
            arm.times.add(task.answers, to: task)
            if let comparison = comparison(of: prediction, on: task) { arm.accuracy.add(comparison) }
            if task.answers.count > 1 { arm.agreement.add(question.supports(task.answers[1].key, label: first.key)) }
        }
        if first.withheld == nil {
            add(to: &model.experiments[share, default: .init()].suggested)
        } else {
            add(to: &model.experiments[share, default: .init()].heldOut)
        }
    }
}
