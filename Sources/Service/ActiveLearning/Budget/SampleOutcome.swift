internal import Consensus
package import LabelStore
internal import QuorumCore
package import ServiceRecords

/// What would become of a task of the sample if a model's prediction were accepted.
package struct SampleOutcome: Sendable {
    package let unit: String
    /// nil if the model was never asked, or the task is gone.
    let prediction: Prediction?
    /// Infinite without a prediction, because the model might have been sure.
    package let score: Double
    package let isWrong: Bool
    /// Whether the task has no usable label.
    let isLost: Bool
}

extension LabeledSample {
    /// The outcomes of the tasks that some threshold would take. What cannot be shown to be right counts as wrong.
    package func outcomes(of predictions: SamplePredictions, in project: Project) -> [SampleOutcome] {
        let form = project.form
        let question = project.question
        let asked = form.questions.filter { $0.isVoted && !$0.isRetired }.map(\.name)
        let retired = form.questions.filter { $0.isVoted && $0.isRetired }.map(\.name)
        func isRight(_ key: String, truth: String) -> Bool {
            // Answers are otherwise compared only on the questions that both have.
            let predicted = form.values(in: key).members
            let labeled = form.values(in: truth).members
            return asked.allSatisfy { (predicted[$0] == nil) == (labeled[$0] == nil) }
                && retired.allSatisfy { predicted[$0] == nil || predicted[$0] == labeled[$0] }
                && question.isCorrect(key, truth: truth)
        }
        let deleted = (0..<settings.deleted.drawn).map {
            // No group has a null character in its name.
            SampleOutcome(unit: "\0\($0)", prediction: nil, score: .infinity, isWrong: true, isLost: true)
        }
        let existing = members.compactMap { member -> SampleOutcome? in
            let isLost = member.label == nil
            guard let prediction = predictions.latest[member.task], prediction.id >= predictions.firstCurrent else {
                guard isLost || !predictions.unanswered.contains(member.task) else { return nil }
                return SampleOutcome(
                    unit: member.unit, prediction: nil, score: .infinity, isWrong: true, isLost: isLost)
            }
            guard !predictions.partial.contains(member.task) else { return nil }
            return SampleOutcome(
                unit: member.unit, prediction: prediction, score: prediction.score ?? Prediction.missingScore,
                isWrong: member.label.map { !isRight(prediction.key, truth: $0) } ?? true, isLost: isLost)
        }
        return existing + deleted
    }
}
