package import QuorumCore

/// What a response means for one question.
package struct ResponseReading {
    package let response: ExportedResponse
    /// Nil if it is left out. Otherwise it fits the kind of question.
    package private(set) var answer: ExportedAnswer?
    /// The parts of a transcript, in time order.
    package var segments: [LabelStudioResult.Segment] = []
    /// A reason for each relation that the answer lacks.
    package var droppedRelations: [Message] = []
    /// Why it is left out.
    package private(set) var omission: Message?

    fileprivate mutating func leaveOut(_ reason: Message) { (answer, omission) = (nil, reason) }
}

extension ResponseReading {
    package init(_ response: ExportedResponse, answer: ExportedAnswer? = nil, omission: Message? = nil) {
        self.init(response: response, answer: answer, omission: omission)
    }

    /// Of a person's several answers, the latest counts, or the last in the file if one has no time.
    package static func keepingLatest(_ readings: [ResponseReading]) -> [ResponseReading] {
        var readings = readings
        var latest: [ExportedResponse.Author: Int] = [:]
        for index in readings.indices where readings[index].answer != nil {
            let response = readings[index].response
            if case .model = response.author { continue }
            guard var replaced = latest.updateValue(index, forKey: response.author) else { continue }
            if let time = response.timestamp, let other = readings[replaced].response.timestamp, time < other {
                (latest[response.author], replaced) = (replaced, index)
            }
            readings[replaced].leaveOut("replaced by a later answer of the same annotator")
        }
        return readings
    }
}

extension ToolExport {
    /// Words in the names of the fields in which forms invite remarks.
    private static let remarkWords: Set<Substring> = [
        "comment", "comments", "feedback", "note", "notes", "remark", "remarks",
    ]

    /// The question that the user chose, or else the only one that can be meant. Nil if none can.
    ///
    /// - Parameter schema: what the project asks, if there is one.
    package func question(for schema: AnswerSchema?) throws(ChoiceError) -> ExportedQuestion? {
        if let chosenQuestion {
            guard let question = questions.first(where: { $0.name == chosenQuestion }) else {
                throw ChoiceError(
                    field: chosenQuestion,
                    message: "nobody answered a question named '\(chosenQuestion)'; the file has answers from "
                        + "\(Self.list(questions.map(\.name)))")
            }
            return question
        }
        let candidates = likelyQuestions(for: schema)
        guard candidates.count < 2 else {
            let names = Self.list(candidates.map(\.name).sorted())
            throw ChoiceError(
                field: "label",
                message: tool == .labelStudio
                    ? "it has answers from \(names); choose the control with \(option: .label)"
                    : "it has answers from \(names); choose the question with \(option: .label)")
        }
        return candidates.first
    }

    /// The questions that are equally likely to be meant.
    package func likelyQuestions(for schema: AnswerSchema?) -> [ExportedQuestion] {
        let labels = schema?.labels ?? []
        let takesTexts = schema.map { $0.kind == .transcription } ?? fields.areRecordings
        var candidates = questions.filter { question in
            guard !question.isUncertain || !question.isFreeText || takesTexts || question.mostlyUses(labels)
            else { return false }
            return schema.map { question.fits($0.kind) } ?? (question.answers > 0)
        }
        // The answers to a file's only question are counted even if they do not fit.
        if candidates.isEmpty { return questions.count == 1 && !questions[0].isUncertain ? questions : [] }
        func prefer(_ test: (ExportedQuestion) -> Bool) {
            if candidates.contains(where: test) { candidates = candidates.filter(test) }
        }
        prefer { $0.rank == .main && $0.usesAny(of: labels) }
        prefer { $0.mostlyUses(labels) }
        prefer { Self.remarkWords.isDisjoint(with: ColumnName.snakeCased($0.name).split(separator: "_")) }
        if schema?.kind == .transcription { prefer(\.isFreeText) }
        let rank = candidates.map(\.rank).max()
        prefer { $0.rank == rank }
        // A text that not everybody wrote is a remark too.
        let most = candidates.map(\.answers).max()
        prefer { !$0.isWordy || $0.answers == most }
        if schema == nil { prefer { $0.isUncertain && RoleNames.labels.contains(ColumnName.snakeCased($0.name)) } }
        return candidates
    }

    /// Reads a record's responses as answers to one question.
    ///
    /// - Parameters:
    ///   - question: nil if the file has none that fits.
    ///   - labels: the project's labels, if there is one.
    package func readings(
        of record: ExportedRecord, for question: ExportedQuestion?, as kind: TaskKind, labels: [String] = []
    ) -> [ResponseReading] {
        ResponseReading.keepingLatest(
            record.responses.compactMap { reading(of: $0, for: question, as: kind, labels: labels) })
    }

    /// Returns nil for a prediction or gold answer that is about other questions only.
    func reading(
        of response: ExportedResponse, for question: ExportedQuestion?, as kind: TaskKind, labels: [String]
    ) -> ResponseReading? {
        var reading = ResponseReading(response: response)
        let isEmpty = response.answers.isEmpty && response.unreadable.isEmpty
        if let reason = response.omission ?? question.flatMap({ response.unreadable[$0.name] }) {
            reading.leaveOut(reason)
        } else if let question, let given = response.answers[question.name] {
            let answer = Self.interpreted(given, as: kind, labels: labels)
            reading = ResponseReading(
                response: response, answer: answer, segments: response.segments[question.name] ?? [])
            if answer.answer(of: kind) == nil { reading.leaveOut(Self.misfit(of: answer, as: kind)) }
        } else if !isEmpty, !response.isByPerson {
            return nil
        } else if response.omitsEmptyAnswers, let nothing = Self.emptyAnswer(to: kind, isResponseEmpty: isEmpty),
            question.map({ $0.fits(kind) }) ?? questions.isEmpty
        {
            reading = ResponseReading(response: response, answer: nothing)
        } else {
            reading.leaveOut(isEmpty ? "empty" : "it answers only other questions")
        }
        return reading
    }

    /// What it means to have marked nothing: no labels, no spans, or neither text of a pair.
    private static func emptyAnswer(to kind: TaskKind, isResponseEmpty: Bool) -> ExportedAnswer? {
        switch kind.answerShape {
        case .labels: .labels([])
        case .spans: .spans([])
        case .label where kind.hasTextPair && isResponseEmpty: .side(.tie)
        default: nil
        }
    }

    private static func interpreted(_ answer: ExportedAnswer, as kind: TaskKind, labels: [String]) -> ExportedAnswer {
        switch (kind, answer) {
        case (.span, .labels([])): return .spans([])
        case (.classification, .decisions(let accepted, let rejected, _)):
            if Set(labels) == ["accept", "reject"] { return .labels([answer.vote]) }
            // To reject all labels but one is to choose that one.
            let keys = Set(rejected.map(LabelSpellings.key))
            let rest = labels.filter { !keys.contains(LabelSpellings.key($0)) }
            return accepted.isEmpty && rest.count == 1 ? .labels(rest) : answer
        default: return answer
        }
    }

    private static func misfit(of answer: ExportedAnswer, as kind: TaskKind) -> Message {
        switch answer {
        case .labels([]): "empty"
        case .decisions where kind == .multilabel:
            "the annotator was asked about only some of the labels; take one label at a time with \(option: .label)"
        case .decisions(accepted: [], _, _): "rejected"
        case .untyped where kind.hasTextPair: "it is none of a, b, left, right and tie; rename the values in the file"
        default: "no single answer of the kind \(kind.rawValue)"
        }
    }
}

extension ExportedResponse {
    package var isByPerson: Bool {
        if case .person = author { true } else { false }
    }
}
