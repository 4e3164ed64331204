/// What a question asks. `Consensus.Question` adds how it is answered and decided.
package struct QuestionSettings: Sendable, Hashable {
    /// What becomes of the tasks that were answered before a question was added.
    package enum EarlierTasks: String, Sendable, CaseIterable {
        /// They are not asked it.
        case blank
        /// They are served again, for this question alone.
        case ask
    }
    package var name: String
    package let kind: TaskKind
    package var labels: [String]
    package var scale: RatingScale?
    package var matching: Matching
    package var wording = QuestionWording()
    /// How many answers must match, or nil for the project's number.
    package var agree: Int?
    /// The field to mark or transcribe. For relations, the question, chat or list whose parts they link.
    package var on: String?
    /// What is compared, ranked or chosen from: several fields, or one list.
    package var options: [String] = []
    /// The field whose text a written answer starts from.
    package var prefill: String?
    /// It is asked only if each of these earlier questions has one of the listed values.
    package var when: [String: [String]] = [:]
    package var isOptional = false
    /// The list, chat, spans or segments about each of whose elements it is asked.
    package var each: String?
    /// Limits `each` to the turns of this role.
    package var role: String?
    /// Whether `each` means the tool calls of a chat instead of its turns.
    package var isAboutCalls = false
    /// nil unless it was added to a project that had answers.
    package var earlierTasks: EarlierTasks?
    package var addedAt: Timestamp?
    /// Whether it is no longer asked. The values that it has got remain.
    package var isRetired = false
    /// When it last ceased to be retired.
    package var restoredAt: Timestamp?
    var qualifiesLabels = true

    package init(name: String, kind: TaskKind, labels: [String], scale: RatingScale?, matching: Matching) {
        self.name = name
        self.kind = kind
        self.labels = labels
        self.scale = scale
        self.matching = matching
    }

    /// The only question of a project of one kind.
    package init(kind: TaskKind, labels: [String] = [], scale: RatingScale? = nil, matching: Matching = Matching()) {
        self.init(name: kind.answerColumn, kind: kind, labels: labels, scale: scale, matching: matching)
        options = kind.pairColumns
        on = kind.hasTextPair ? nil : kind.medium?.rawValue
    }

    /// False for a comment.
    package var isVoted: Bool { matching.match != .unvoted }

    package var isFollowUp: Bool { earlierTasks == .ask && !isRetired }

    /// Returns whether both questions are asked about the same items, turns, calls or regions.
    package func hasSameElements(as other: QuestionSettings) -> Bool {
        self.each == other.each && role == other.role && isAboutCalls == other.isAboutCalls
    }

    /// Returns the items, turns or tool calls of the field `each` that the question is asked about, in order.
    package func elements(in value: JSONTree?) -> [JSONTree] {
        let elements = value?.elements ?? []
        if isAboutCalls { return elements.flatMap { $0["tool_calls"]?.elements ?? [] } }
        return elements.filter { role == nil || $0["role"]?.text == role }
    }

    /// Whether its answers are free text.
    package var hasWords: Bool { kind.answerShape == .text }

    /// Whether it has labels that can be added to, renamed and counted. Those of a ranking are fixed.
    package var hasLabels: Bool { kind.hasLabels && !labels.isEmpty }

    package var schema: AnswerSchema { AnswerSchema(kind: kind, labels: labels, scale: scale) }

    /// The name of a label among those of the whole form, such as `safe/yes`. No question has a slash in its name.
    /// In a project of one kind, it is the label itself.
    package func qualified(_ label: String) -> String { qualifiesLabels ? "\(name)/\(label)" : label }

    /// The inverse of `qualified`, or nil for another question's label.
    package func unqualified(_ label: String) -> String? {
        let prefix = qualified("").unicodeScalars
        return label.unicodeScalars.starts(with: prefix) ? String(label.unicodeScalars.dropFirst(prefix.count)) : nil
    }
}
