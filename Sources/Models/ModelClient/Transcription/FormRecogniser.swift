import Consensus
import QuorumCore

/// Gives a recogniser's transcripts as answers to one question of a form.
struct FormRecogniser: Predictor {
    let recogniser: any Predictor
    let question: QuestionSettings
    let form: Form

    var isPaid: Bool { recogniser.isPaid }

    func prepare() async throws -> String? { try await recogniser.prepare() }

    func batchLength(of items: ArraySlice<ModelItem>) -> Int { recogniser.batchLength(of: items) }

    func estimatedUsage(of items: [ModelItem]) -> ModelUsage { recogniser.estimatedUsage(of: items) }

    func predict(_ items: [ModelItem]) async throws -> ModelResponse {
        let response = try await recogniser.predict(items)
        return ModelResponse(outcomes: response.outcomes?.map(inForm), usage: response.usage)
    }

    /// The words' confidences are lost, because their offsets refer to a whole answer.
    private func inForm(_ outcome: ModelOutcome) -> ModelOutcome {
        guard case .answer(let transcript) = outcome, form.encoding == .object else { return outcome }
        guard !question.question.key(of: transcript.label).isEmpty else { return .empty }
        var answer = FormAnswer()
        answer[question] = [transcript.label]
        return .answer(ModelAnswer(label: answer.json, score: transcript.score))
    }
}
