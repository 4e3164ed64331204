import BatchPrediction
import ModelClient
import QuorumCore
import ServiceRecords

extension PredictionRun {
    init(
        model: ModelOptions, limits: ModelLimitOptions, question: ModelQuestion = .transcription,
        reading: InputSettings, out: String, retriesFailed: Bool, status: any PredictionStatus
    ) throws {
        var settings = try model.settings(for: question)
        settings.limits = limits.limits
        settings.prices = limits.prices
        self.init(
            settings: settings, localModel: try model.localModel(), question: question, key: try model.key(),
            reading: reading, policy: RetryPolicy(patience: .seconds(limits.patience)), out: out,
            retriesFailed: retriesFailed, status: status)
    }
}
