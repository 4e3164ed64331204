import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// One set of instructions of a chat model.
struct JudgeVersionJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "JudgeVersion"

    /// The name of the connected model, as `name` or `name@version`.
    let judge: String
    /// Counts the versions of that judge from 1.
    let number: Int
    /// The name under which the version's predictions are stored, such as `grader#2`.
    let model: String
    /// The instructions in addition to the guidelines.
    @Nullable var prompt: String?
    /// The guidelines. In a project of one kind, they start with the question and the labels' descriptions.
    let guidelines: String
    /// The whole system message, which includes the prompt, the guidelines, the questions and their labels.
    let instructions: String
    /// When a run first used the version. null if no run has used it yet.
    @Nullable var createdAt: DateTime?
    /// Whether the next run uses this version.
    let isInUse: Bool

    init(_ version: JudgeVersion, isInUse: Bool) {
        self.init(version.instructions, of: version.judge, number: version.number, as: version.model, isInUse: isInUse)
        createdAt = version.createdAt.dateTime
    }

    /// A version that no run has used yet.
    init(_ instructions: JudgeInstructions, of judge: String, number: Int, as model: String, isInUse: Bool) {
        self.judge = judge
        self.number = number
        self.model = model
        self.isInUse = isInUse
        self.instructions = instructions.systemMessage
        guidelines = instructions.guidelines
        prompt = instructions.prompt
        createdAt = nil
    }
}

struct JudgeVersionListJSON: Codable, Sendable {
    /// The versions of the project's judges, newest first.
    let versions: [JudgeVersionJSON]
}
