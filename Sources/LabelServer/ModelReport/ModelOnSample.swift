import ActiveLearning
import Consensus
import LabelStore
import QuorumCore

/// What a project's random sample shows about one model.
struct ModelOnSample: Sendable {
    /// nil unless it stands for all tasks.
    private(set) var accuracy: ModelAccuracyJSON?
    /// The scores and errors that a threshold can rest on. nil until the sample is complete, and for a model that may
    /// have learned from it. Also nil for the built-in model, because only an error budget allows for its many versions.
    private(set) var scores: ScoreHistogram?
    /// The independent draws per task.
    let independence: Double
    let mayKnowLabels: Bool

    init(_ model: String, _ predictions: SamplePredictions, on sample: LabeledSample, in project: Project) {
        let question = project.question
        var drafts = DraftAccuracy()
        var byUnit = SampleAccuracy()
        for member in sample.measurable {
            guard let key = predictions.latest[member.task]?.key,
                let comparison = LabelComparison(key, label: member.label, by: question, hasWords: project.hasWords)
            else { continue }
            drafts.add(comparison)
            byUnit.add(isCorrect: comparison.isCorrect, in: member.unit)
        }
        let unanswered = sample.measurable.count { predictions.unanswered.contains($0.task) }
        if let interval = byUnit.interval, sample.isRepresentative(measuredOn: byUnit.compared + unanswered) {
            accuracy = ModelAccuracyJSON(drafts)
            accuracy?.labels = .init(compared: byUnit.compared, matched: byUnit.matched, within: interval)
        }
        independence = Double(sample.unitCount) / Double(max(sample.size, 1))
        mayKnowLabels = predictions.mayKnowLabels
        guard sample.isComplete, sample.settings.isDrawKnown, !mayKnowLabels, !BuiltInModel.isReserved(model) else {
            return
        }
        var histogram = ScoreHistogram()
        let outcomes = sample.outcomes(of: predictions, in: project)
        // A task without a prediction joins the highest scores. In a tier of its own, no waiting task would weigh it.
        let highest = outcomes.map(\.score).filter(\.isFinite).max() ?? 1
        for outcome in outcomes {
            histogram.add(min(highest, outcome.score), isError: outcome.isWrong)
        }
        scores = histogram
    }
}

extension QualityJSON.Share {
    init(compared: Int, matched: Int, within interval: ClosedRange<Double>) {
        let share = QualityJSON.Estimate(Double(matched) / Double(compared), (interval.lowerBound, interval.upperBound))
        self.init(compared: compared, matched: matched, share: share)
    }
}
