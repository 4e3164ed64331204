package import QuorumCore
package import ServiceRecords

extension ExportFormat {
    /// Whether the format can hold all fields and questions of a form.
    package func holds(_ form: Form) -> Bool {
        guard form.encoding == .object else { return true }
        return info.forms == .wholeWithFiles || info.forms == .whole && form.fileFields.isEmpty
    }

    /// Whether the format can hold a project's examples, whole or by question.
    ///
    /// - Parameter media: The media of the examples, if known.
    package func suits(_ form: Form, media: Set<MediaKind> = []) -> Bool {
        form.encoding == .bare ? info.suits(form.kind, media: media) : holds(form) || !questions(of: form).isEmpty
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
                remedy: "choose one of \(project.questions.map(\.name).joined(separator: ", "))")
        }
        guard case let form = project.form, form.encoding == .object else { return nil }
        guard let obstacle = obstacle(to: question, of: form) else { return question }
        let others = Self.allCases.filter { $0.obstacle(to: question, of: form) == nil }.map(\.rawValue)
        throw ExportError(
            .format, "question \(JSONBuilder.quoted(name))", obstacle,
            remedy: others.isEmpty
                ? "export the whole form as parquet" : "choose one of \(others.joined(separator: ", "))")
    }

    private func impliedQuestion(of project: Project) throws(ExportError) -> QuestionSettings? {
        guard case let form = project.form, !holds(form) else { return nil }
        // Segments bring their words along.
        let all = questions(of: form)
        var fitting = all.filter { question in !all.contains { $0.name == question.each } }
        // Pairs come from corrections only if nothing is compared.
        if info.splitsRankings, fitting.contains(where: \.ordersOptions) { fitting.removeAll { !$0.ordersOptions } }
        guard fitting.count <= 1 else {
            throw ExportError(
                .invalidSettings, rawValue, "this format holds one question, and several fit",
                remedy: "choose one with \(option: .question): \(fitting.map(\.name).joined(separator: ", "))")
        }
        if let only = fitting.first { return only }
        guard !suitsChats(of: form) || !info.splitsRankings else {
            throw ExportError(
                .invalidSettings, rawValue, "the project compares no replies",
                remedy: "pair the good replies with the others, with \(option: .keep, "QUESTION=LABEL")")
        }
        let others = Self.allCases.filter { $0.suits(form) }
        // A written text makes a pair only as a correction, so the message does not ask for one.
        let needed = info.kinds.subtracting(info.splitsRankings ? [.form, .text] : [.form])
        let kinds = needed.map(\.rawValue).sorted().joined(separator: " or ")
        let problem: Message =
            form.questions.contains { needed.contains($0.kind) }
            ? "this format can hold neither this form nor one of its questions"
            : "this format needs a \(kinds) question, and the form has none"
        throw ExportError(
            .format, rawValue, problem,
            remedy: "choose one of \(others.map(\.rawValue).joined(separator: ", "))")
    }

    private func obstacle(to question: QuestionSettings, of form: Form) -> Message? {
        guard question.isVoted else { return "a comment has no label" }
        guard question.each == nil || form.segments(of: question) != nil && question.kind.medium != .text else {
            return "it has several labels for each task"
        }
        guard question.kind != .relations else { return "relations mean nothing without what they link" }
        let subjects = question.options + [question.on].compactMap { $0 }
        if form.fileFields.contains(where: { subjects.contains($0.name) }) {
            return "it is about files other than the main recording"
        }
        guard let medium = question.kind.medium ?? form.soleMedium else { return nil }
        guard info.suits(question.kind, media: [medium], isOfForm: true) else {
            return "\(rawValue) cannot hold a \(question.kind.rawValue) question about \(medium.rawValue)"
        }
        if let obstacle = implementation.obstacle(to: question) { return obstacle }
        if info.forms == .subject, !question.options.isEmpty { return "\(rawValue) would lose its options" }
        if info.forms == .subject, question.on != nil { return nil }
        guard medium == form.medium, form.fileFields.allSatisfy({ info.forms.holds($0.type) }) else {
            return "\(rawValue) would lose the images or recordings that it is about"
        }
        return nil
    }
}
