import QuorumCore

/// A question of a form. Settings that do not apply to it are omitted.
struct QuestionJSON: Codable, Sendable, NamedSchema, ConstrainedSchema {
    static let schemaName = "FormQuestion"
    static let kinds = TaskKind.allCases.filter { $0 != .form }
    static let constraints: [String: JSONSchema] = [
        "kind": .enumeration(kinds.map(\.rawValue)), "match": .cases(of: QuorumMatch.self),
        "earlier_tasks": .cases(of: QuestionSettings.EarlierTasks.self),
    ]

    /// Its member in answers, and its column in imports and exports.
    var name: String
    /// The kind of question.
    var kind: String
    /// What annotators are asked.
    var title: String?
    /// The labels that annotators choose from.
    var labels: [String]?
    /// What the labels mean, by label.
    var labelDescriptions: [String: String]?
    /// The range of ratings.
    var scale: ProjectDraft.Scale?
    /// The words at the ends of the scale.
    var scaleEnds: ProjectDraft.ScaleEnds?
    /// How answers are compared. A text with `none` is a comment, which nobody votes on.
    var match: String?
    /// The maximum difference between matching ratings.
    var tolerance: Int?
    /// The minimum intersection over union of matching spans.
    var overlap: Double?
    /// How similar a quorum of answers must be to the spans, segments or relations that settle. 0 waives the test.
    var similarity: Double?
    /// The longest disagreement at the edge of a segment that is forgiven, in milliseconds.
    var collar: Int?
    /// Whether a ranking may have ties.
    var ties: Bool?
    /// Whether only the leaves of a tree can be chosen, and settle.
    var leaves: Bool?
    /// Whether relations have no direction.
    var symmetric: Bool?
    /// Whether relations form groups, as in coreference.
    var transitive: Bool?
    /// The rules applied to texts before they are compared.
    var normalisation: [String]?
    /// How many answers must match, if not as many as the project's policy says.
    var agree: Int?
    /// The field under which the question stands. If replies change places, it moves along.
    var about: String?
    /// The field to mark or transcribe. For relations, the question, chat or list whose parts they link.
    var on: String?
    /// What is compared, ranked or chosen from: several fields, or one list.
    var options: ValueList?
    /// The field whose text a written answer starts from.
    var prefill: String?
    /// It is asked only if each of these earlier questions has one of the listed values.
    var when: [String: ValueList]?
    /// Whether it may be left blank.
    var optional: Bool?
    /// The list, chat, spans or segments about each of whose elements it is asked.
    var each: String?
    /// Limits `each` to the turns of this role.
    var role: String?
    /// Whether `each` means the tool calls of a chat instead of its turns. It excludes `role`.
    var calls: Bool?
    /// For a question that is added to a project with answers, what becomes of the tasks that have any: they leave it
    /// `blank`, which is the default, or are served again to `ask` only this question.
    var earlierTasks: String?
    /// Whether it is no longer asked. Its earlier values are kept.
    var retired: Bool?
}

extension QuestionJSON {
    init(_ question: QuestionSettings, in form: Form) {
        let (wording, matching) = (question.wording, question.matching)
        self.init(
            name: question.name, kind: question.kind.rawValue, title: wording.question, match: matching.match.rawValue,
            agree: question.agree, about: wording.about, on: question.on, prefill: question.prefill,
            optional: question.isOptional,
            each: question.each, role: question.role, calls: question.isAboutCalls ? true : nil,
            earlierTasks: question.earlierTasks?.rawValue, retired: question.isRetired ? true : nil)
        if !question.labels.isEmpty { (labels, labelDescriptions) = (question.labels, wording.labelDescriptions) }
        if let points = question.scale {
            scale = .init(lowest: points.lowest, highest: points.highest)
            scaleEnds = .init(lowest: wording.lowestRating, highest: wording.highestRating)
        }
        describe(matching)
        if question.kind.answerShape == .text { normalisation = matching.normalisation.names }
        if !question.options.isEmpty { options = ValueList(values: question.options) }
        guard !question.when.isEmpty else { return }
        when = question.when.reduce(into: [:]) {
            $0[$1.key] = ValueList(values: $1.value, areNumbers: form[question: $1.key]?.scale != nil)
        }
    }
}
