import Consensus
import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

struct TaskPageJSON: Codable, Sendable {
    let tasks: [TaskJSON]
    /// The `after` cursor of the next page, or null on the last page.
    @Nullable var next: TaskID?

    init(_ tasks: [TaskDetail], of project: Project, limit: Int, names: UserNames) throws {
        self.tasks = try tasks.map { try TaskJSON($0, of: project, names: names) }
        next = tasks.last(ifFull: limit)?.task.id
    }
}

/// A task with all its answers and its consensus. Only for roles that may see results.
struct TaskJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Task"

    struct Chunk: Codable, Sendable, ConstrainedSchema, NamedSchema {
        static let schemaName = "Chunk"
        static let constraints: [String: JSONSchema] = ["metadata": .dictionary(.any)]

        /// The file or table that it comes from.
        let source: SourceID
        /// The name of that source.
        let filename: String
        /// The chunk's position within its source.
        let ordinal: Int
        /// The length of a recording, in seconds.
        @Nullable var duration: Double?
        /// Where a recording starts in its source, in seconds.
        @Nullable var start: Double?
        /// Where it ends.
        @Nullable var end: Double?
        /// How the end of a recording was chosen.
        @Nullable var cut: String?
        /// The confidence in that cut, from 0 to 1.
        @Nullable var confidence: Double?
        /// The channel of its source, from 0. Omitted if the channels are mixed.
        var channel: Int?
        /// Who speaks in a recording. Omitted unless a transcript or corpus has said so.
        var speaker: String?
        /// The text, or the prompt that both texts of a pair respond to.
        @Nullable var text: String?
        /// The first text of a pair.
        @Nullable var a: String?
        /// The second text of a pair.
        @Nullable var b: String?
        /// The remaining columns of the imported row.
        @Nullable var metadata: JSONTree?
        /// The fields of a form by name, with a URL for each recording or picture. Empty ones are omitted.
        var fields: [String: JSONTree]?
    }

    struct Consensus: Codable, Sendable, NamedSchema {
        static let schemaName = "Consensus"

        /// The task's label, in canonical form.
        let label: String
        /// How many of the `votes` match the label.
        let support: Int
        /// The number of answers that the task had when it was decided.
        let votes: Int
        /// `support` divided by `votes`.
        let agreement: Double
        /// How the label was decided: `quorum` for whole answers; `word-quorum`, `label-quorum`, `span-quorum` or
        /// `median-quorum` for their parts; `form-quorum`; or `adjudicated`, `prediction` or `gold`.
        let method: String
    }

    struct Annotation: Codable, Sendable {
        let id: AnnotationID
        /// The name of its author.
        let annotator: String
        /// The answer in canonical form.
        let answer: String
        /// The answer as the quorum compares it. Equal answers have the same key.
        let key: String
        /// When it was submitted.
        let submittedAt: DateTime
        /// Whether the annotator kept or changed the prefilled prediction. null if there was none.
        @Nullable var suggestion: Suggestion?
        /// Whether the answer is excluded from the vote because its annotator is paused.
        let setAside: Bool
        /// Only for comparisons: whether the annotator saw `b` first. `answer` refers to `a` and `b` either way.
        let swapped: Bool?
        /// The compared or ranked fields in the order in which the annotator saw them. Omitted for imported answers.
        let shownOrder: [String]?
    }

    enum Suggestion: String, Codable, Sendable, CaseIterable {
        case kept, changed

        /// Returns nil if nothing was prefilled.
        init?(_ annotation: ServiceRecords.Annotation) {
            guard let suggested = annotation.suggestedKey else { return nil }
            self = suggested == annotation.key ? .kept : .changed
        }
    }

    let id: TaskID
    /// What the pages call it. Numbers start at 1 in each project.
    let number: Int
    /// Whether it needs answers, has its label, needs an expert or was discarded.
    let state: TaskState
    /// The recording or text that it asks about.
    let chunk: Chunk
    /// The label and its support. null unless the task is settled.
    @Nullable var consensus: Consensus?
    /// An explanation of the task's state.
    let reason: String
    /// The votes at each word position, up to the answer that decided the task. null unless it is decided word by word.
    @Nullable var words: [TaskExplanation.Word]?
    /// Only for forms: the vote on each active question, by name. Comments have none.
    let questions: [String: QuestionStandingJSON]?
    /// Only for a contested task: the questions and parts that have a quorum, as an answer that may be unfinished.
    let agreed: String?
    /// Only for contested spans or sets of labels without a form: what has a quorum (`draft`), and what is `undecided`.
    let details: JSONTree?
    /// The answers.
    let annotations: [Annotation]

    init(_ detail: TaskDetail, of project: Project, names: UserNames) throws {
        id = detail.task.id
        number = detail.number
        state = detail.task.state
        chunk = Chunk(of: detail, form: project.form)
        consensus = detail.consensus.map {
            Consensus(
                label: $0.label, support: $0.support, votes: $0.votes, agreement: $0.agreement, method: $0.method)
        }
        let policy = project.policy.allowing(detail.task.maxAnswers, extraAgree: detail.extraAgree)
        questions = (project.question as? FormQuestion).map {
            QuestionStandingJSON.all(of: $0, in: detail, policy: policy)
        }
        if state == .contested {
            let answers = detail.annotations.filter { !$0.isSetAside }.map { ($0.answer, $0.key) }
            let settled = detail.earlierLabel?.part(of: project.form)
            agreed = project.formQuestion.agreedParts(of: answers, policy: policy, settled: settled)
            details = project.question.details(of: answers, policy: policy)
        } else {
            agreed = nil
            details = nil
        }
        let explanation = TaskExplanation(detail, of: project, policy: policy)
        reason = explanation.reason
        words = explanation.words
        let fields = detail.presentations.isEmpty ? nil : TaskFields(of: project.form, in: detail.chunk.content)
        annotations = detail.annotations.map {
            let shown = detail.presentations[$0.id]
            return Annotation(
                id: $0.id, annotator: names[$0.annotator], answer: $0.answer, key: $0.key,
                submittedAt: $0.submittedAt.dateTime,
                suggestion: Suggestion($0),
                setAside: $0.isSetAside, swapped: detail.chunk.content.pair == nil ? nil : shown?.isSwapped ?? false,
                shownOrder: fields.flatMap { shown?.order(in: project.form, fields: $0) })
        }
    }
}

extension TaskJSON.Chunk {
    init(_ chunk: Chunk, of source: Source) {
        self.source = source.id
        filename = source.filename
        ordinal = chunk.ordinal
        switch chunk.content {
        case .audio(let span):
            duration = span.duration
            start = span.start
            end = span.end
            cut = span.cut.rawValue
            confidence = span.confidence
            channel = span.channel
            speaker = span.speaker
        case .text(let span):
            text = span.text
            a = span.pair?.a
            b = span.pair?.b
        }
        metadata = chunk.content.metadata.flatMap { try? JSONTree(parsing: Data($0.utf8)) }
    }
}

extension TaskJSON.Chunk {
    /// A form's fields are taken out of the imported columns.
    init(of detail: TaskDetail, form: Form) {
        self.init(detail.chunk, of: detail.source)
        fields = form.fieldsJSON(of: detail.task.id, detail.chunk.content)
        let taken = form.fieldsInMetadata.map(\.name)
        guard !taken.isEmpty else { return }
        let others = metadata?.members?.filter { !taken.contains($0.key) } ?? [:]
        metadata = others.isEmpty ? nil : .object(others)
    }
}
