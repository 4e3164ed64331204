/// The fields that a task shows, and the questions that it asks about them.
package struct Form: Sendable, Hashable {
    /// How answers and fields are stored, sent and exported. Nothing else should depend on it.
    package enum Encoding: Sendable {
        /// A project of one kind. An answer is the value of its question, such as `positive`, and the fields are the chunk.
        case bare
        /// An answer is a JSON object with a member for each question.
        case object
    }

    package static let maxFields = 50
    package static let maxQuestions = 50
    /// The most items of a list, or turns of a chat, that a question can be asked about.
    package static let maxElements = 1000

    /// The first is the main field.
    package var fields: [FormField]
    /// A question refers only to earlier ones.
    package var questions: [QuestionSettings]

    /// The names of the fields at each time that they changed while there were tasks; none for a project of one kind. Items
    /// without an ID are named after their fields, so an import needs these to recognise the earlier ones.
    package var formerFields: [[String]] = []

    /// Whether the fields `a` and `b` are part of each chunk, as in a project that began with the kind `pairwise`.
    package var hasPair = false
    /// Whether the main field is a text in some tasks and a recording in others.
    private(set) var mixesMedia = false
    package let encoding: Encoding

    package init(fields: [FormField], questions: [QuestionSettings]) {
        self.fields = fields
        self.questions = questions
        encoding = .object
        for index in questions.indices { self.questions[index].qualifiesLabels = true }
    }

    /// The form of a project of one kind. Its names are those of the exported columns.
    package init(asking question: QuestionSettings) {
        let kind = question.kind
        let main = kind.medium == .audio ? FormField("audio", .audio) : FormField("text", .text)
        fields = [main] + kind.pairColumns.map { FormField($0, .text) }
        questions = [question]
        encoding = .bare
        (hasPair, mixesMedia) = (kind.hasTextPair, kind.medium == nil)
        questions[0].qualifiesLabels = false
    }

    /// The question whose values are stored as they are, in a project of one kind.
    package var bareQuestion: QuestionSettings? { encoding == .bare ? questions[0] : nil }

    package var kind: TaskKind { bareQuestion?.kind ?? .form }

    /// The fields and questions whose values are stored and sent under their names. A project of one kind has none.
    package var named: (fields: [FormField], questions: [QuestionSettings]) {
        encoding == .bare ? ([], []) : (fields, questions)
    }

    /// The only question that is voted on, if it has one value for each task. Comments may stand beside it.
    package var mainQuestion: QuestionSettings? {
        let voted = questions.filter(\.isVoted)
        return voted.count == 1 && voted[0].each == nil ? voted[0] : nil
    }

    /// The main question, if tasks show only their chunks and it is of a kind that corpora, transcripts and other tools
    /// answer without naming it.
    package var plainQuestion: QuestionSettings? {
        guard let question = mainQuestion, fields.allSatisfy(isInChunk), TaskKind.standalone.contains(question.kind),
            !question.isOptional, question.matching.match != .path, question.options == question.kind.pairColumns
        else { return nil }
        return question
    }

    /// The kind of `plainQuestion`, or `.form` if there is none.
    package var plainKind: TaskKind { plainQuestion?.kind ?? .form }

    package subscript(field name: String) -> FormField? { fields.first { $0.name == name } }
    package subscript(question name: String) -> QuestionSettings? { questions.first { $0.name == name } }

    /// Whether a task's chunk is a recording or a text.
    package var medium: MediaKind { fields.first.map { $0.type == .audio && !$0.isList } == true ? .audio : .text }

    /// Like `medium`, but nil for the kinds of project that take both recordings and texts.
    package var soleMedium: MediaKind? { mixesMedia ? nil : medium }

    /// Whether it compares two things, which half of the people see swapped.
    package var hasSides: Bool { questions.contains { $0.kind.hasTextPair } }

    /// The questions that were added after the first answers, and that the tasks of that time are asked too.
    package var followUps: [QuestionSettings] { questions.filter(\.isFollowUp) }

    /// Whether annotators see the texts that others have written.
    package var showsDrafts: Bool { questions.contains { $0.matching.match == .verify } }
}

/// Where the values of fields are stored.
extension Form {
    /// Whether a field is the chunk's own text or recording. Any other is a member of the chunk's metadata.
    package func isInChunk(_ field: FormField) -> Bool {
        guard field.name == fields[0].name else { return hasPair && (field.name == "a" || field.name == "b") }
        return !field.hasElements && field.type != .image
    }

    package var fieldsInMetadata: [FormField] { fields.filter { !isInChunk($0) } }

    /// All fields but a main recording.
    package var fieldsOfCells: ArraySlice<FormField> { fields.dropFirst(medium == .audio ? 1 : 0) }

    /// The fields with pictures or recordings, except for a main recording.
    package var fileFields: [FormField] { fieldsOfCells.filter(\.type.isFile) }
}
