package import QuorumCore

/// Which fields of a form hold replies. The quality gate compares them apart from the prompt, and exports for
/// fine-tuning keep them out of it.
extension Form {
    private static let replyWords: Set = [
        "reply", "replies", "response", "responses", "answer", "answers", "output", "outputs", "completion",
        "completions", "summary", "summaries", "translation", "translations", "chosen", "rejected",
    ]
    private static let promptNames = Set(PartNames.prompts + PartNames.contexts + PartNames.documents + PartNames.chats)
    /// The last words of names such as `passages` and `output_format`, whose fields a writer of a reply needs.
    private static let materialWords: Set = [
        "context", "contexts", "passage", "passages", "document", "documents", "docs", "sources", "chunks", "evidence",
        "format", "style", "schema", "language", "length", "guidelines", "instructions",
    ]

    /// Returns whether the field is judged, has a name such as `response`, or is a list whose items are asked about.
    package func isReply(_ field: FormField) -> Bool {
        isJudged(field) || field.type.isText && !Self.replyWords.isDisjoint(with: field.words)
            || field.isList && questions.contains { $0.each == field.name }
    }

    /// Returns whether a question compares, ranks, corrects or rates the field as a whole.
    package func isJudged(_ field: FormField) -> Bool {
        // A question can be about the prompt too, which comes first or has the name of one.
        let mayBePrompt = field.isSystemMessage || field == firstText || Self.isNamedLikePrompt(field)
        return questions.contains { question in
            question.lists(field) && !question.kind.isChoice || question.prefill == field.name
                || question.wording.about == field.name && !mayBePrompt
        }
    }

    /// Returns whether a field belongs to the prompt of the reply that a question asks for or prefers.
    ///
    /// Replies and options do not, unless the question asks for a comment on them.
    package func isInPrompt(_ field: FormField, of question: QuestionSettings) -> Bool {
        let isComment =
            question.hasWords && question.prefill == nil && PartNames.isCommentary(ColumnName.snakeCased(question.name))
        if isComment || question.hasWords && question.wording.about == field.name { return true }
        if field.words.last.map(Self.materialWords.contains) == true { return true }
        if isJudged(field) || questions.contains(where: { $0.lists(field) }) { return false }
        return !isReply(field) || field == firstText && !fields.contains(where: Self.isNamedLikePrompt)
    }

    private var firstText: FormField? { fields.first { !$0.isSystemMessage && !$0.type.isFile } }

    private static func isNamedLikePrompt(_ field: FormField) -> Bool {
        promptNames.contains(ColumnName.snakeCased(field.name))
    }
}

extension QuestionSettings {
    /// Returns whether the field holds options of this question. A chat among whose turns people choose is a dialogue.
    fileprivate func lists(_ field: FormField) -> Bool {
        options.contains(field.name) && (options.count > 1 || field.isList)
    }
}

extension FormField {
    package var isSystemMessage: Bool { PartNames.systems.contains(ColumnName.snakeCased(name)) }

    fileprivate var words: [String] { ColumnName.snakeCased(name).split(separator: "_").map(String.init) }
}
