internal import LabelStore
package import QuorumCore

/// What the rows of an export are made of. Only `chat` and `preference` can hold anything but labels.
package struct ExportSubject: Sendable {
    /// The question to export on its own; nil for the whole project, and for its chats.
    package private(set) var question: QuestionSettings?
    /// The value of `ExportOptions.question` that selects this subject again.
    package private(set) var questionName: String?
    /// Set if the rows are the graded chats themselves, or pairs of them.
    private(set) var chats: ChatLayout?
    private(set) var keep: [KeepCondition] = []
    /// Whether each row pairs a chat that meets `keep` with one that does not.
    private(set) var pairsTasks = false

    static var remedyForUnclearChats: Message {
        "say which field the question is about and freeze a new version, or export a question's labels with "
            + "\(option: .question)"
    }

    /// The labels of one question, or of the whole project.
    init(question: QuestionSettings? = nil) {
        self.question = question
        questionName = question?.name
    }

    /// - Parameter project: The project as the version has frozen it.
    /// - Throws: `ExportError` if the options do not fit the project or the format.
    package init(_ format: ExportFormat, options: ExportOptions, of project: Project) throws(ExportError) {
        let form = project.form
        let keep = try options.filter.conditions(in: form)
        let layout = ChatLayout(form, keep: keep)
        let hasStyle = options.styles?.contains(.chats) == true && ExportStyle.chats.formats.contains(format)
        guard !hasStyle || options.question == nil else {
            throw ExportError(
                .invalidSettings, "style chats", "it writes the chats themselves, and no question",
                remedy: "leave out the style or \(option: .question)")
        }
        // A comparison names the better reply itself, so conditions only filter its rows.
        let isComparison = form.comparesReplies && (format.pairsReplies || layout?.reply == nil)
        let mayWriteChats = !keep.isEmpty && format.chatsVariant != nil
        guard hasStyle || mayWriteChats && options.question == nil && !isComparison else {
            self.init(question: try format.question(named: options.question, of: project))
            self.keep = keep
            // A project of one kind has no question to extract, but naming it asks for labels instead of chats.
            if mayWriteChats, question == nil { questionName = options.question }
            return
        }
        guard let layout else {
            throw ExportError(
                .invalidSettings, format.rawValue, "the project does not show one chat, or one prompt with one reply",
                remedy: Self.remedyForUnclearChats)
        }
        guard format.holdsFiles(of: form) else {
            throw ExportError(
                .format, format.rawValue, "this format would lose the images or recordings of the chats",
                remedy: "export the whole form as parquet")
        }
        self.init()
        self.keep = keep
        chats = layout
        pairsTasks = format.pairsReplies
    }

    /// Warns that a chat export teaches a model to grade, in a project whose chats it could write instead.
    ///
    /// The warning is no part of the export's files, whose bytes must not change.
    ///
    /// - Parameter options: As the user gave them.
    package func warning(on format: ExportFormat, options: ExportOptions, of form: Form) -> String? {
        guard ExportStyle.chats.formats.contains(format), options.question == nil, format.suitsChats(of: form),
            let question, let label = KeepCondition.choices(of: question)?.first
        else { return nil }
        let condition = "\(question.name)=" + (question.kind == .rating ? "RATING" : label)
        return "The rows teach a model to answer the question \"\(question.name)\". To train on the chats themselves, "
            + "choose them with an option such as \(option: .keep, condition). To train a grader without this "
            + "warning, add \(option: .question, question.name)."
    }
}

extension ExportFormat {
    /// The same format for rows that are graded chats; nil if it can hold only labels.
    var chatsVariant: ExportFormat? { implementation.chatsVariant.map { ExportFormat($0) } }

    fileprivate var pairsReplies: Bool { implementation == PreferenceFormat.self }

    /// Returns whether conditions on the form's labels make this format write the chats themselves.
    ///
    /// For a project of one kind, it also depends on whether its texts are chats.
    package func suitsChats(of form: Form) -> Bool {
        chatsVariant != nil && holdsFiles(of: form) && !form.comparesReplies && ChatLayout(form) != nil
            && form.questions.contains { KeepCondition.choices(of: $0) != nil }
    }

    /// Returns whether a text of a project of one kind is a chat.
    package static func isChat(_ text: String) -> Bool { ChatMessage.wholeTurns(in: text) != nil }

    fileprivate func holdsFiles(of form: Form) -> Bool { form.fileFields.allSatisfy { info.forms.holds($0.type) } }
}

extension Form {
    fileprivate var comparesReplies: Bool { questions.contains(where: \.ordersOptions) }
}
