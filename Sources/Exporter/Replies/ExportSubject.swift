internal import LabelStore
package import QuorumCore
package import ServiceRecords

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
    /// Whether the tool calls of `chats` get IDs if they were imported without.
    private(set) var addsCallIDs = false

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
        addsCallIDs = options.styles?.contains(.stringArguments) == true
    }
}

extension ExportFormat {
    /// The same format for rows that are graded chats; nil if it can hold only labels.
    var chatsVariant: ExportFormat? { implementation.chatsVariant.map { ExportFormat($0) } }

    fileprivate var pairsReplies: Bool { implementation == PreferenceFormat.self }

    /// Returns whether the format can write the chats of such a form, chosen by conditions on its labels.
    package func suitsChats(of form: Form) -> Bool {
        chatsVariant != nil && holdsFiles(of: form) && !form.comparesReplies && ChatLayout(form) != nil
            && form.questions.contains { KeepCondition.choices(of: $0) != nil }
    }

    /// Returns whether the project has chats, and the format can write them.
    ///
    /// - Parameter firstText: Shows whether the texts of a project of one kind are chats.
    package func writesChats(of project: Project, firstText: String?) -> Bool {
        suitsChats(of: project.form) && (project.kind == .form || firstText.flatMap(ChatMessage.wholeTurns) != nil)
    }

    fileprivate func holdsFiles(of form: Form) -> Bool { form.fileFields.allSatisfy { info.forms.holds($0.type) } }
}

extension Form {
    fileprivate var comparesReplies: Bool { questions.contains(where: \.ordersOptions) }
}
