import Consensus
import QuorumCore
import ServiceRecords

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
        var response = try await recogniser.predict(items)
        response.outcomes = response.outcomes?.map(inForm)
        return response
    }

    /// The offsets of the words stay those in the transcript.
    private func inForm(_ outcome: ModelOutcome) -> ModelOutcome {
        guard case .answer(var answer) = outcome else { return outcome }
        guard !question.question.key(of: answer.label).isEmpty else { return .empty }
        var values = FormAnswer()
        values[question] = [answer.label]
        answer.label = form.answer(of: values)
        return .answer(answer)
    }
}
