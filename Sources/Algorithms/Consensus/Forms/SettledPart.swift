package import QuorumCore

/// What a task had settled on before it was opened again for added questions. Only the rest is voted on.
package struct SettledPart: Sendable, Equatable {
    /// The questions for which the label stands.
    package let questions: QuestionSet
    package let values: FormAnswer
    let keys: FormAnswer
    let label: TaskVerdict.Label

    /// The label as it was, including the questions that are voted on again.
    var wholeLabel: FormAnswer { FormAnswer(label.text) }

    /// - Parameter questions: The follow-ups that the label lacks are taken out of them.
    package init(_ label: TaskVerdict.Label, for questions: QuestionSet = .all, of form: Form) {
        let whole = FormAnswer(label.text)
        self.label = label
        self.questions = questions.subtracting(form.set(of: form.followUps(missingFrom: whole)))
        let unsettled = form.questions(in: QuestionSet.all.subtracting(self.questions))
        values = whole.without(unsettled)
        keys = FormAnswer(label.key).without(unsettled)
    }
}
