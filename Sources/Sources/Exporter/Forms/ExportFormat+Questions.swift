package import QuorumCore

extension ExportFormat {
    /// Whether the format can hold all fields and questions of a form.
    package func holds(_ form: Form) -> Bool {
        info.forms == .wholeWithFiles || info.forms == .whole && form.fileFields.isEmpty
    }

    /// The questions that the format can hold on their own.
    package func questions(of form: Form) -> [QuestionSettings] {
        form.questions.filter { obstacle(to: $0, of: form) == nil }
    }

    /// The question to export on its own: the named one, or the only one that fits a format of one label.
    ///
    /// - Returns: nil to export the whole project.
    package func question(named name: String?, of project: Project) throws(ExportError) -> QuestionSettings? {
        guard let name else { return try impliedQuestion(of: project) }
        guard let question = project.questions.first(where: { $0.name == name }) else {
            throw ExportError(
                .invalidSettings, "question \(JSONBuilder.quoted(name))", "the project does not ask it",
                remedy: "choose one of " + project.questions.map(\.name).joined(separator: ", "))
        }
        guard let form = project.form else { return nil }
        guard let obstacle = obstacle(to: question, of: form) else { return question }
        let others = Self.allCases.filter { $0.obstacle(to: question, of: form) == nil }.map(\.rawValue)
        throw ExportError(
            .format, "question \(JSONBuilder.quoted(name))", obstacle,
            remedy: others.isEmpty
                ? "export the whole form as parquet" : "choose one of " + others.joined(separator: ", "))
    }

    private func impliedQuestion(of project: Project) throws(ExportError) -> QuestionSettings? {
        guard let form = project.form, !holds(form) else { return nil }
        let fitting = questions(of: form)
        guard fitting.count <= 1 else {
            throw ExportError(
                .invalidSettings, rawValue, "this format holds one question, and several fit",
                remedy: "choose one with --question: " + fitting.map(\.name).joined(separator: ", "))
        }
        if let only = fitting.first { return only }
        let others = Self.allCases.filter { $0.holds(form) || !$0.questions(of: form).isEmpty }
        throw ExportError(
            .format, rawValue, "this format can hold neither this form nor one of its questions",
            remedy: "choose one of " + others.map(\.rawValue).joined(separator: ", "))
    }

    private func obstacle(to question: QuestionSettings, of form: Form) -> String? {
        guard question.isVoted else { return "a comment has no label" }
        guard question.each == nil else { return "it has several labels for each task" }
        let subjects = question.options + [question.on].compactMap { $0 }
        if form.fileFields.contains(where: { subjects.contains($0.name) }) {
            return "it is about files other than the main recording"
        }
        let medium = question.kind.medium ?? form.medium
        guard info.suits(question.kind, media: [medium], isOfForm: true) else {
            return "\(rawValue) cannot hold a \(question.kind.rawValue) question about \(medium.rawValue)"
        }
        if info.forms == .subject, question.on != nil { return nil }
        guard medium == form.medium, form.fileFields.isEmpty || info.forms == .wholeWithFiles else {
            return "\(rawValue) would lose the pictures or recordings that it is about"
        }
        return nil
    }
}
