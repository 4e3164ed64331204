internal import Consensus
package import LabelStore
package import QuorumCore

/// What would become of a task of the sample if a model's prediction were accepted.
package struct SampleOutcome: Sendable {
    package let unit: String
    /// The prediction in its stored form, or nil if the model was never asked.
    let label: String?
    /// Infinite if the model was never asked, because it might have been sure.
    package let score: Double
    package let isWrong: Bool
}

extension LabeledSample {
    /// The outcomes of the tasks that some threshold would take. What cannot be shown to be right counts as wrong.
    package func outcomes(of predictions: SamplePredictions, in project: Project) -> [SampleOutcome] {
        let (form, question) = (project.form, project.question)
        let asked = form.questions.filter { $0.isVoted && !$0.isRetired }.map(\.name)
        func isRight(_ key: String, truth: String) -> Bool {
            // Answers are otherwise compared only on the questions that both have.
            let (predicted, labeled) = (form.values(in: key).members, form.values(in: truth).members)
            return asked.allSatisfy { (predicted[$0] == nil) == (labeled[$0] == nil) }
                && question.isCorrect(key, truth: truth)
        }
        return members.compactMap { member in
            guard let prediction = predictions.latest[member.task], prediction.id >= predictions.firstCurrent else {
                guard !predictions.unanswered.contains(member.task) else { return nil }
                return SampleOutcome(unit: member.unit, label: nil, score: .infinity, isWrong: true)
            }
            guard let score = prediction.score, !predictions.partial.contains(member.task) else { return nil }
            return SampleOutcome(
                unit: member.unit, label: prediction.label, score: score,
                isWrong: member.label.map { !isRight(prediction.key, truth: $0) } ?? true)
        }
    }

    /// The number of independent draws.
    package var unitCount: Int { Set(members.map(\.unit)).count }
}
