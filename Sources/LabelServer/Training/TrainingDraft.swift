import LabelServices
import LabelStore
import ModelClient
import ModelRuntime
import QuorumCore

struct TrainingDraft: Decodable, Sendable, ConstrainedSchema {
    private static let epochRange = 1...100
    private static let stepRange = 1...1_000_000
    private static let defaultEpochs = 3
    static let constraints: [String: JSONSchema] = ["epochs": .range(epochRange), "max_steps": .range(stepRange)]

    /// One of `list_local_models` to start from. A trained model stands for its base. The default is the plan's.
    var baseModel: String?
    /// Why to train even if the quality gate finds the same sound in the training and the test data.
    var reason: String?
    /// How often to learn from each clip. The default is 3.
    var epochs: Int?
    /// The number of steps of two clips, instead of `epochs`.
    var maxSteps: Int?
    /// From 0 to 0.01. The default is 0.00003 for whisper-tiny, and less for larger models.
    var learningRate: Double?

    /// - Throws: `DomainError` that names the invalid field.
    func settings(for base: LocalWhisper) throws -> Training.Settings {
        let narrowness = min(1, Double(LocalWhisper.all[0].shape.width) / Double(base.shape.width))
        let rate = learningRate ?? 3e-5 * narrowness * narrowness
        guard (0...0.01).contains(rate) else {
            throw DomainError.invalid("learning_rate", "The learning rate must be a number from 0 to 0.01.")
        }
        return try Training.Settings(
            baseModel: base.name,
            epochs: FieldRules.integer(epochs, field: "epochs", in: Self.epochRange) ?? Self.defaultEpochs,
            maxSteps: FieldRules.integer(maxSteps, field: "max_steps", in: Self.stepRange), learningRate: rate)
    }
}
