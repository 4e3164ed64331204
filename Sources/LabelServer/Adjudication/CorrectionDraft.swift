/// An expert's correction of a settled label, before validation.
struct CorrectionDraft: Decodable, Sendable {
    /// The correct label.
    let label: AnswerText
    /// The label that the expert saw. The request fails if the task has another one by now.
    let replaces: AnswerText
    /// The project's error categories that apply.
    let errors: [String]?
    /// The expert's explanation.
    let note: String?
}
