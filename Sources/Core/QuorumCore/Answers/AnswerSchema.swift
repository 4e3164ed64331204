/// The labels and scale of a question, and the checks of values against them.
package struct AnswerSchema: Sendable, Hashable {
    package static let maxSpans = 1000
    /// In Unicode scalars.
    package static let maxTranscriptLength = 10_000
    private static let maxListedLabels = 100

    package let kind: TaskKind
    /// The labels that the project defines; empty if its kind has none.
    package let labels: [String]
    /// The rating scale, if answers are numbers.
    package let scale: RatingScale?

    package init(kind: TaskKind, labels: [String], scale: RatingScale?) {
        self.kind = kind
        self.labels = labels
        self.scale = scale
    }

    package func text(_ answer: String, maxLength: Int) throws(AnswerError) -> String {
        let length = answer.unicodeScalars.count
        guard length > maxLength else { return answer }
        guard kind == .transcription else {
            throw AnswerError("answer", "The answer has \(length) characters; use at most \(maxLength).")
        }
        throw AnswerError("answer", "The answer has \(length) characters; a transcript has at most \(maxLength).")
    }

    /// Returns the label with exactly the bytes that the project uses for it.
    package func label(_ submitted: String, at field: String) throws(AnswerError) -> String {
        guard let label = labels.first(where: { $0 == submitted }) else {
            let names = labels.prefix(Self.maxListedLabels) + (labels.count > Self.maxListedLabels ? ["…"] : [])
            throw AnswerError(
                field,
                "\"\(submitted.prefix(200))\" is not a label of this project; choose one of: \(names.joined(separator: ", "))."
            )
        }
        return label
    }

    package func labelSet(_ answer: String) throws(AnswerError) -> [String] {
        guard let submitted = CanonicalAnswer.labels(answer) else {
            throw AnswerError(
                "answer", "The answer is not a list of labels; send a JSON list such as [\"\(labels.first ?? "")\"].")
        }
        var chosen: [String] = []
        for (index, name) in submitted.enumerated() {
            let label = try label(name, at: "answer.\(index)")
            guard !chosen.contains(label) else {
                throw AnswerError("answer.\(index)", "The label \"\(label)\" appears twice; send it once.")
            }
            chosen.append(label)
        }
        return chosen
    }

    package func rating(_ answer: String) throws(AnswerError) -> Int {
        let points = (scale ?? .default).points
        guard let rating = Int(answer), points.contains(rating) else {
            throw AnswerError(
                "answer",
                "\"\(answer.prefix(200))\" is not on the scale; send a whole number from \(points.lowerBound) to "
                    + "\(points.upperBound).")
        }
        return rating
    }

    package func choice(_ answer: String) throws(AnswerError) -> String {
        guard let choices = kind.fixedLabels else { return try label(answer, at: "answer") }
        guard let choice = choices.first(where: { $0 == answer }) else {
            let list = "\(choices.dropLast().joined(separator: ", ")) or \(choices.last ?? "")"
            throw AnswerError("answer", "\"\(answer.prefix(200))\" is not a valid choice; answer \(list).")
        }
        return choice
    }

    package func spans(_ answer: String, of text: String) throws(AnswerError) -> [LabeledSpan] {
        guard let submitted = CanonicalAnswer.spans(answer) else {
            throw AnswerError(
                "answer",
                "The answer is not a list of spans; send a JSON list of objects "
                    + "{\"start\": 0, \"end\": 4, \"label\": \"\(labels.first ?? "")\"}.")
        }
        guard submitted.count <= Self.maxSpans else {
            throw AnswerError("answer", "The answer has \(submitted.count) spans; send at most \(Self.maxSpans).")
        }
        let length = text.unicodeScalars.count
        var seen: Set<LabeledSpan> = []
        for (index, span) in submitted.enumerated() {
            let label = try label(span.label, at: "answer.\(index).label")
            guard span.start >= 0, span.start < length else {
                throw AnswerError(
                    "answer.\(index).start",
                    "A span starts at \(span.start), outside the text of \(length) characters; start within it.")
            }
            guard span.end > span.start, span.end <= length else {
                throw AnswerError(
                    "answer.\(index).end",
                    "A span from \(span.start) ends at \(span.end); it must end after its start, at \(length) at most."
                )
            }
            guard seen.insert(LabeledSpan(start: span.start, end: span.end, label: label)).inserted else {
                throw AnswerError("answer.\(index)", "The same span appears twice; send it once.")
            }
        }
        return Array(seen)
    }
}

/// An invalid answer.
package struct AnswerError: Error, Equatable {
    /// The path of the invalid field, such as `answer` or `answer.2.label`.
    package let field: String
    /// What is wrong and how to fix it.
    package var message: String { reason.text }
    package let reason: Message

    @_disfavoredOverload
    package init(_ field: String, _ message: some StringProtocol) {
        self.init(field, Message(verbatim: String(message)))
    }

    package init(_ field: String, _ reason: Message) {
        self.field = field
        self.reason = reason
    }
}
