import QuorumCore

/// A form that is put together from another tool's, with a record of what does not carry over.
struct ConvertedForm {
    /// A file with more fields and questions than this is not worth listing the rest of.
    private static let maxParts = 2 * (Form.maxFields + Form.maxQuestions)

    private(set) var form = Form(fields: [], questions: [])
    private(set) var dropped: [Message] = []
    var guidelines: [String] = []
    var policy: String?
    /// Quorum's names, by those of the other tool.
    private var fieldNames: [String: String] = [:]
    private var questionNames: [String: String] = [:]

    static func checkSize(parts: Int) throws {
        guard parts > maxParts else { return }
        throw DomainError.invalid(
            "source", "A form has at most \(Form.maxFields) fields and \(Form.maxQuestions) questions; split this one.")
    }

    func field(_ name: String?) -> FormField? { name.flatMap { fieldNames[$0] }.flatMap { form[field: $0] } }

    func question(_ name: String?) -> QuestionSettings? {
        name.flatMap { questionNames[$0] }.flatMap { form[question: $0] }
    }

    mutating func note(_ name: String, _ change: Message) { dropped.append("\"\(name.prefix(100))\" \(change).") }

    mutating func drop(_ name: String, because reason: Message) { note(name, "is left out: \(reason)") }

    /// Does nothing if the form has this field already.
    mutating func addField(
        _ name: String, _ type: FormField.Content, isList: Bool = false, title: String?,
        turnKeys: FormField.TurnKeys? = nil
    ) {
        guard fieldNames[name] == nil else { return }
        let own = freeName(name, suffix: "field") { [$0] }
        let title = heading(title, of: own)
        form.fields.append(FormField(own, type, isList: isList, title: title ?? "", turnKeys: turnKeys))
        fieldNames[name] = own
        noteRenaming(of: name, to: own)
    }

    /// Adds a question, or drops it with the reason why it is invalid.
    ///
    /// - Parameter labels: Each with its description.
    mutating func add(_ question: QuestionJSON, labels: [(name: String, description: String?)] = []) throws {
        var draft = question
        let spelling = String(question.name.map { FormJSON.isAllowedInQuestionName($0) ? $0 : "_" })
        draft.name = freeName(spelling, suffix: "answer", columns: Form.columns(ofQuestion:))
        draft.title = heading(question.title, of: draft.name)
        var seen: Set<String> = []
        var repeated: String?
        let distinct = labels.filter { label in
            if seen.insert(FieldRules.normalised(label.name)).inserted { return true }
            repeated = repeated ?? label.name
            return false
        }
        if let repeated { note(question.name, "lists the label \"\(repeated)\" twice, which is kept once") }
        draft.labels = distinct.map(\.name)
        var descriptions: [String: String] = [:]
        for (name, description) in distinct {
            descriptions[name] = heading(description, of: name, maxLength: QuestionWording.maxDescriptionLength)
        }
        draft.labelDescriptions = descriptions
        do {
            form.questions.append(try FormJSON.question(draft, after: form, policy: QuorumPolicy(agree: 1, max: 1)))
        } catch let error as DomainError {
            return drop(question.name, because: error.message.withoutFix)
        }
        questionNames[question.name] = draft.name
        noteRenaming(of: question.name, to: draft.name)
    }

    /// Neither tool tells comments from answers. An optional text beside other questions is taken for one, unless its
    /// name says otherwise.
    mutating func markComments() {
        func isComment(_ question: QuestionSettings) -> Bool {
            guard question.isOptional, question.kind == .text else { return false }
            let name = question.name.lowercased()
            let isAnswer = name.contains(/answer|response|corrected|translation|summary|caption/)
            return name.contains("comment") || (question.matching.match == .verify && !isAnswer)
        }
        guard !form.questions.allSatisfy(isComment) else { return }
        for index in form.questions.indices where isComment(form.questions[index]) {
            form.questions[index].matching.match = .unvoted
            note(form.questions[index].name, "becomes a comment, which nobody votes on")
        }
    }

    /// If everything depends on one question, a task is not answered without it.
    mutating func requireSoleQuestion() {
        let questions = form.questions
        let roots = questions.indices.filter { questions[$0].isVoted && questions[$0].when.isEmpty }
        if roots.count == 1, questions[roots[0]].each == nil { form.questions[roots[0]].isOptional = false }
    }

    func finished() throws -> Form {
        guard form.fields.isEmpty || form.questions.isEmpty else { return form }
        let sentences: [Message] = ["The file has no field with a question that Quorum can ask."] + dropped.prefix(10)
        throw DomainError.invalid("source", sentences.joined(by: " "))
    }

    /// The name itself, or else `NAME_SUFFIX`, `NAME_SUFFIX2` and so on.
    private func freeName(_ name: String, suffix: String, columns: (String) -> [String]) -> String {
        let taken = Set(form.columns)
        let stem = String(name.unicodeScalars.prefix(FormJSON.maxNameLength - suffix.count - 4))
        var candidate = FieldRules.normalised(name)
        var attempt = 1
        while candidate.unicodeScalars.count > FormJSON.maxNameLength || !taken.isDisjoint(with: columns(candidate)) {
            candidate = "\(stem)_\(suffix)" + (attempt == 1 ? "" : "\(attempt)")
            attempt += 1
        }
        return candidate
    }

    private mutating func noteRenaming(of name: String, to own: String) {
        guard own != name else { return }
        note(name, "is renamed to \"\(own)\", as its name is taken or not allowed; rename it in the data too")
    }

    /// The text on one line. If that is too long, it goes into the guidelines.
    private mutating func heading(_ text: String?, of name: String, maxLength: Int = FormJSON.maxTitleLength) -> String?
    {
        guard let line = text?.split(whereSeparator: \.isWhitespace).joined(separator: " "), line != name else {
            return nil
        }
        guard line.unicodeScalars.count > maxLength else { return line }
        guidelines.append("**\(name)**: \(line)")
        return nil
    }
}
