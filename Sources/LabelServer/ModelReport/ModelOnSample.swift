import ActiveLearning
import Consensus
import LabelStore
import QuorumCore
import ServiceRecords

/// What a project's random sample shows about one model.
struct ModelOnSample: Sendable {
    /// nil unless it stands for all tasks.
    private(set) var accuracy: ModelAccuracyJSON?
    let mayKnowLabels: Bool

    init(_ predictions: SamplePredictions, on sample: LabeledSample, in project: Project) {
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
        mayKnowLabels = predictions.mayKnowLabels
    }
}

extension QualityJSON.Share {
    init(compared: Int, matched: Int, within interval: ClosedRange<Double>) {
        let share = QualityJSON.Estimate(Double(matched) / Double(compared), (interval.lowerBound, interval.upperBound))
        self.init(compared: compared, matched: matched, share: share)
    }
}
