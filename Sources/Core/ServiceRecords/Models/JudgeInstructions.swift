/// What a chat model is told about every task of a project.
package struct JudgeInstructions: Sendable, Hashable {
    /// The manager's instructions in addition to the guidelines.
    package let prompt: String?
    /// The guidelines, with the wording of a project's only question.
    package let guidelines: String
    /// The whole text, which includes `prompt`, `guidelines`, the questions and their labels.
    package let systemMessage: String
    /// The names of the fields that the model gets, as a JSON list.
    package let fields: String

    package init(prompt: String?, guidelines: String, systemMessage: String, fields: String) {
        self.prompt = prompt
        self.guidelines = guidelines
        self.systemMessage = systemMessage
        self.fields = fields
    }
}
