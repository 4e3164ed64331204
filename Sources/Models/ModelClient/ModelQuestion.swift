internal import Consensus
package import QuorumCore
package import ServiceRecords

/// What a model is asked about each item.
package struct ModelQuestion: Sendable, Hashable {
    /// Identifies the project to a server that keeps state for each.
    package let project: Int64
    /// When the project was created, which tells it apart from other installations' projects with the same ID.
    package let createdAt: Timestamp?
    package let form: Form
    /// The guidelines that annotators follow, as Markdown.
    package let guidelines: String

    package init(project: Int64, createdAt: Timestamp? = nil, form: Form, guidelines: String) {
        self.project = project
        self.createdAt = createdAt
        self.form = form
        self.guidelines = guidelines
    }

    package init(of project: Project, guidelines: String = "") {
        self.init(project: project.id.value, createdAt: project.createdAt, form: project.form, guidelines: guidelines)
    }

    /// The only medium that its items can have; nil if both work.
    package var medium: MediaKind? { form.soleMedium }

    /// The protocols that can answer it. The first is the default.
    package var protocols: [ModelAPI] {
        var protocols: [ModelAPI] = []
        if form.mainTranscription != nil || recogniserDraft != nil { protocols.append(.transcriptions) }
        let hasOtherRecordings = form.fileFields.contains { $0.type == .audio }
        if !hasOtherRecordings, !form.chatQuestions.isEmpty, form.kind != .transcription { protocols.append(.chat) }
        if !form.backendQuestions.isEmpty { protocols.append(.labelStudio) }
        return protocols
    }

    var recogniserDraft: SegmentDraft? { SegmentDraft.all(of: form).first(where: \.suitsRecogniser) }

    /// Why a protocol cannot answer the form, or nil if it can.
    package func objection(to api: ModelAPI) -> Message? {
        guard form.kind == .form, !protocols.contains(api) else { return nil }
        return switch api {
        case .transcriptions where !SegmentDraft.all(of: form).isEmpty:
            "An ASR model cannot choose the labels of segments; choose a Label Studio backend."
        case .chat where form.chatQuestions.isEmpty: "A chat model cannot mark segments; choose another protocol."
        case .transcriptions: "This form asks for no transcript of its first field; choose a chat model."
        case .chat: "A chat model hears only a form's first field, but this form has other recordings."
        case .labelStudio:
            "A Label Studio backend gets no images or further recordings, and answers no rankings or questions about "
                + "each turn or item; choose another protocol."
        }
    }
}

extension Form {
    /// A chat model writes its reason in place of comments. It cannot tell times, so it gets no segments, nor what
    /// depends on them.
    var chatQuestions: [QuestionSettings] {
        var timed: Set<String> = []
        for question in questions {
            let parents = [question.each, question.on].compactMap { $0 } + question.when.keys
            if question.kind == .segments || !timed.isDisjoint(with: parents) { timed.insert(question.name) }
        }
        return questions.filter { $0.isVoted && !$0.isRetired && !timed.contains($0.name) }
    }

    /// What a Label Studio backend is asked: the segments if there are any, or else all that a control can answer.
    var backendQuestions: [QuestionSettings] {
        if let draft = SegmentDraft.all(of: self).first { return [draft.question] }
        var asked: [QuestionSettings] = []
        for question in questions where fileFields.isEmpty && question.isVoted && !question.isRetired {
            let isAboutParts = question.each != nil || question.kind == .relations
            guard ControlType.of(question.kind) != nil, question.options.count == question.kind.pairColumns.count,
                !isAboutParts || regions(of: question) != nil, parents(of: question).allSatisfy(asked.contains)
            else { continue }
            asked.append(question)
        }
        return asked
    }

    /// The question that a recogniser answers.
    package var mainTranscription: QuestionSettings? {
        questions.first { $0.kind == .transcription && $0.each == nil && $0.on == fields.first?.name }
    }
}
