import ArgumentParser
import ModelClient
import QuorumCore

extension PredictionRun {
    /// A run that transcribes recordings for another command.
    init(
        recogniser model: ModelOptions, limits: ModelLimitOptions, language: String?, out: String, retriesFailed: Bool,
        status: StatusLine
    ) throws {
        var settings = try model.settings(for: .transcription)
        (settings.limits, settings.prices) = (limits.limits, limits.prices)
        var options = try PredictionInputOptions.parse([])
        options.language = language
        self.init(
            settings: settings, localModel: try model.localModel(), question: .transcription,
            key: try model.key(), chunking: .default, reading: options,
            policy: RetryPolicy(patience: .seconds(limits.patience)), out: out, retriesFailed: retriesFailed,
            status: status)
    }
}

extension ModelQuestion {
    static let transcription = ModelQuestion(
        project: 1, form: Form(asking: QuestionSettings(kind: .transcription)), guidelines: "")
}
