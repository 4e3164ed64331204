/// An expert's correction of a settled label, before validation.
struct CorrectionDraft: Decodable, Sendable {
    let label: AnswerText
    /// The label that the expert saw. The request fails if the task has another one by now.
    let replaces: AnswerText
    /// The project's error categories that apply.
    let errors: [String]?
    let note: String?
}
