internal import QuorumCore

/// A change to a setting that is locked once the project has answers.
struct LockedSettingChange {
    let field: String
    private let reason: Message

    var message: Message { "\"\(field)\" cannot change any more because \(reason)." }

    /// Returns the first change that affects which answers are valid or how they are compared.
    ///
    /// Fields and questions can be added, and questions can be moved and retired.
    static func first(from before: Form, to after: Form) -> LockedSettingChange? {
        let isKept = before.fields.allSatisfy { old in after[field: old.name]?.holdsValues(of: old) == true }
        guard isKept || before.soleMedium == nil else { return comparisonSetting("form.fields") }
        for old in before.questions {
            guard let index = after.questions.firstIndex(where: { $0.name == old.name }) else {
                return LockedSettingChange(
                    "form.questions", "existing answers have \"\(old.name)\"; keep that question, and retire it instead"
                )
            }
            let (new, path) = (after.questions[index], after.bareQuestion == nil ? ["form.questions.\(index)"] : [])
            if let change = first(from: old, to: new) {
                return LockedSettingChange((path + [change.field]).joined(separator: "."), change.reason)
            }
            func structure(_ question: QuestionSettings) -> [AnyHashable] {
                var matching = question.matching
                (matching.similarity, matching.collar) = (0, 0)
                return [
                    question.kind, matching, question.on, question.options, question.prefill, question.when,
                    question.isOptional, question.each, question.role, question.isAboutCalls,
                ]
            }
            if structure(new) != structure(old) { return comparisonSetting(path.first ?? "form") }
        }
        return nil
    }

    private static func first(from old: QuestionSettings, to new: QuestionSettings) -> LockedSettingChange? {
        let (before, after) = (old.matching, new.matching)
        if new.scale != old.scale { return LockedSettingChange("scale", "existing ratings use the current scale") }
        if after.match != before.match { return comparisonSetting("match") }
        if after.tolerance != before.tolerance { return comparisonSetting("tolerance") }
        if after.overlap != before.overlap { return comparisonSetting("overlap") }
        if after.normalisation != before.normalisation { return comparisonSetting("normalisation") }
        if !old.hasLabels, new.labels != old.labels { return comparisonSetting("labels") }
        guard new.labels.starts(with: old.labels) else {
            return LockedSettingChange(
                "labels", "existing answers use them; keep their order and add new labels at the end")
        }
        return nil
    }

    private static func comparisonSetting(_ field: String) -> LockedSettingChange {
        LockedSettingChange(field, "existing answers and labels depend on it; create a new project")
    }

    private init(_ field: String, _ reason: Message) {
        self.field = field
        self.reason = reason
    }
}
