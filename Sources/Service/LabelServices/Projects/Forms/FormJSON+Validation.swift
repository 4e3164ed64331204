internal import Consensus
package import QuorumCore

extension FormJSON {
    private static let maxLabelBytes = 4_000_000
    static let maxNameLength = 64
    static let maxTitleLength = 300

    /// Validates the form and fills in its defaults.
    ///
    /// - Throws: `DomainError` with a path such as `form.questions.2.labels`.
    package func validated(policy: QuorumPolicy) throws -> Form {
        guard (1...Form.maxFields).contains(fields.count) else {
            throw DomainError.invalid("form.fields", "A form needs 1 to \(Form.maxFields) fields; got \(fields.count).")
        }
        guard (1...Form.maxQuestions).contains(questions.count) else {
            throw DomainError.invalid(
                "form.questions", "A form needs 1 to \(Form.maxQuestions) questions; got \(questions.count).")
        }
        var form = Form(fields: [], questions: [])
        for (index, field) in fields.enumerated() {
            try DomainError.prefixingFields(with: "form.fields.\(index)") {
                form.fields.append(
                    try FormField(
                        Self.name(field.name, isQuestion: false, in: form),
                        FieldRules.choice(field.type ?? "text", field: "type"),
                        isList: field.list ?? false,
                        title: FieldRules.optionalName(field.title, field: "title", maxLength: Self.maxTitleLength)
                            ?? "",
                        turnKeys: Self.turnKeys(of: field)))
            }
        }
        for (index, draft) in questions.enumerated() {
            try DomainError.prefixingFields(with: "form.questions.\(index)") {
                form.questions.append(try Self.question(draft, after: form, policy: policy))
                // A few deep paths expand to a large tree, and each question can have one.
                guard form.questions.reduce(0, { $1.labels.reduce($0) { $0 + $1.utf8.count } }) <= Self.maxLabelBytes
                else {
                    throw DomainError.invalid(
                        "labels", "With their parents, the form's labels take more than 4 MB; use smaller trees.")
                }
            }
        }
        guard form.questions.contains(where: { $0.isVoted && !$0.isRetired }) else {
            throw DomainError.invalid(
                "form.questions", "This form has only comments or retired questions; add a question to vote on.")
        }
        for question in form.questions where question.kind == .ranking {
            try DomainError.prefixingFields(with: "form") { try Self.requireFree([question.name + "_ranks"], in: form) }
        }
        return form
    }

    private static func turnKeys(of field: Field) throws -> FormField.TurnKeys? {
        guard field.roleKey != nil || field.contentKey != nil else { return nil }
        guard field.type == FormField.Content.chat.rawValue, let role = field.roleKey, let content = field.contentKey,
            role != content
        else {
            throw DomainError.invalid(
                "role_key", "Only a chat has a role_key and a content_key; give it two different keys, or neither.")
        }
        return try FormField.TurnKeys(
            role: FieldRules.name(role, field: "role_key", maxLength: maxNameLength),
            content: FieldRules.name(content, field: "content_key", maxLength: maxNameLength))
    }

    /// Validates the next question of a form.
    static func question(_ draft: QuestionJSON, after form: Form, policy: QuorumPolicy) throws -> QuestionSettings {
        var question = try draft.settings(policy: policy.description, isInForm: true).question
        question.name = try Self.name(draft.name, isQuestion: true, in: form)
        question.agree = try FieldRules.integer(draft.agree, field: "agree", in: 1...policy.max)
        question.isOptional = draft.optional ?? false
        question.isRetired = draft.retired ?? false
        question.earlierTasks = try draft.earlierTasks.map { try FieldRules.choice($0, field: "earlier_tasks") }
        try draft.link(&question, to: form)
        if !question.isRetired, let parent = form.parents(of: question).first(where: \.isRetired) {
            throw DomainError.invalid("retired", "It depends on \"\(parent.name)\", which is retired; retire both.")
        }
        return question
    }

    static func isAllowedInQuestionName(_ character: Character) -> Bool {
        character.isLetter || character.isNumber || "_- ".contains(character)
    }

    /// - Parameter form: The fields and questions before this one.
    private static func name(_ text: String, isQuestion: Bool, in form: Form) throws -> String {
        let name = try FieldRules.name(text, field: "name", maxLength: maxNameLength)
        guard !isQuestion || name.allSatisfy(isAllowedInQuestionName) else {
            throw DomainError.invalid("name", "\"\(name)\" cannot name a question; use letters, digits, _ and -.")
        }
        try requireFree(isQuestion ? Form.columns(ofQuestion: name) : [name], in: form)
        return name
    }

    private static func requireFree(_ columns: [String], in form: Form) throws {
        guard let taken = columns.first(where: form.columns.contains) else { return }
        throw DomainError.invalid("name", "Exports already have a column \"\(taken)\"; choose another name.")
    }
}
