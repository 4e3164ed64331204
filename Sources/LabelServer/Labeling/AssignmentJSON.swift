import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// An annotator's lease on a task.
struct AssignmentJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Assignment"

    let id: AssignmentID
    /// When the lease ends, unless a heartbeat renews it.
    let expiresAt: DateTime

    init(_ assignment: Assignment) {
        id = assignment.id
        expiresAt = assignment.expiresAt.dateTime
    }
}

/// A task as its annotator sees it, without any other answers.
struct ServedTaskJSON: Codable, Sendable {
    /// The annotator's own earlier answer, with the remark of the expert who sent it back.
    struct Returned: Codable, Sendable {
        /// The earlier answer.
        let answer: String
        /// What the expert wrote.
        let remark: String
    }

    struct Task: Codable, Sendable, NamedSchema {
        static let schemaName = "ServedTask"

        let id: TaskID
        /// The project's kind of question.
        let kind: TaskKind
        /// The shape that the answer must have.
        let answerShape: AnswerShape
        var chunk: ChunkJSON
        /// The URL of the recording. null for text.
        @Nullable var audio: String?
        /// The URL of its waveform. null for text.
        @Nullable var peaks: String?
        /// A model's prediction to prefill the answer with. Omitted unless the project enables prefilling.
        let suggestion: String?
        /// The model's confidence in each word of a suggested transcript. Omitted if it gave none.
        let suggestionWords: [WordConfidence]?
        /// When each word of a suggested transcript is spoken. Omitted if that is not known.
        let suggestionTimes: [WordTimeJSON]?
        /// Whether to ask for a suggestion, because the project's model had none yet. Omitted unless it is true.
        var mayGetSuggestion: Bool?
        /// Why there is no suggestion: the task is `held_out` to measure the model, the model's answer was `empty`, its
        /// request `failed`, or the task is `not_predicted` yet. Omitted if there is a suggestion, or none is expected.
        var noSuggestion: MissingSuggestion?
        /// Where the captions that the task starts from do not fit the speech, in seconds of its chunk. Omitted if
        /// there is no such place.
        var places: [PlaceToCheckJSON]?
        /// Only for comparisons: whether to show `b` first.
        let swapped: Bool?
        /// For each ranking, the positions of its options in the order to show them in.
        let order: [String: [Int]]?
        /// The language of a recording, if its source states one.
        var language: String?
        /// For each question that is verified, the texts written so far, shuffled. With `each`, a list for each element.
        var drafts: [String: JSONTree]?
        /// The questions whose `drafts` come only after the other answers are committed. Omitted if there are none.
        var deferredDrafts: [String]?
        /// What to do about `deferred_drafts`, for clients from before that field. Omitted if there are none.
        var notice: String?
        /// The answers that were committed and can no longer change. Omitted if there are none.
        var committed: String?
        /// The names of the questions to answer. Omitted unless questions were added or retired after the first answers.
        var questions: [String]?

        init(
            _ task: LabelingTask, form: Form, content: ChunkContent, suggestion: Suggestion?,
            for annotator: UserID
        ) {
            swapped = form.hasSides ? ShownOrder.areSwapped(in: task.id, for: annotator) : nil
            order = ShownOrder.rankings(of: form, content, in: task.id, for: annotator)
            self.suggestion = suggestion?.label
            suggestionWords = suggestion?.wordsIfAny
            suggestionTimes = suggestion?.timesIfAny
            id = task.id
            kind = form.kind
            answerShape = kind.answerShape
            chunk = ChunkJSON(content, of: task.id, in: form)
            if case .audio = content {
                audio = Endpoint.basePath + "tasks/\(id)/audio"
                peaks = Endpoint.basePath + "tasks/\(id)/peaks"
            }
        }
    }

    let assignment: AssignmentJSON
    /// The task to answer.
    let task: Task
    /// The earlier answer with the expert's remark. Omitted unless the answer was sent back.
    let returned: Returned?

    init(_ served: ServedTask) {
        assignment = AssignmentJSON(served.assignment)
        returned = served.returned.map { Returned(answer: $0.answer, remark: $0.remark) }
        var task = Task(
            served.task, form: served.form, content: served.chunk.content,
            suggestion: served.suggestion,
            for: served.assignment.annotator)
        // Gold texts may have a source of their own, which its language would give away.
        if task.audio != nil { task.language = served.source.details.language }
        task.questions = served.questions
        if served.mayGetSuggestion { task.mayGetSuggestion = true }
        task.noSuggestion = served.missingSuggestion
        if !served.places.isEmpty { task.places = served.places.map(PlaceToCheckJSON.init) }
        if let offered = served.drafts {
            task.drafts =
                DraftsJSON(offered, of: served.form, in: served.task.id, for: served.assignment.annotator).drafts
            task.committed = offered.committed
            if !offered.deferred.isEmpty {
                task.deferredDrafts = offered.deferred
                task.notice =
                    "The texts to verify for \(offered.deferred.joined(separator: ", ")) are not in drafts yet. To get "
                    + "them, send the other answers to POST \(Endpoint.basePath)assignments/\(served.assignment.id)/drafts "
                    + "(commit_answers in quorum_client 1.1 or later). A text that is written without them is a new "
                    + "answer, so the task may not settle."
            }
        }
        self.task = task
    }
}

struct LateSuggestionJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "LateSuggestion"

    /// A model's prediction to prefill the answer with. Omitted if there is none.
    let suggestion: String?
    /// The model's confidence in each word of a suggested transcript. Omitted if it gave none.
    let suggestionWords: [WordConfidence]?
    /// When each word of a suggested transcript is spoken. Omitted if that is not known.
    let suggestionTimes: [WordTimeJSON]?
    /// Whether the model may still write one, so that it is worth asking again.
    let pending: Bool
    /// Why there is no suggestion, as in a served task. Omitted while one is pending.
    let noSuggestion: MissingSuggestion?

    init(_ late: LateSuggestion) {
        suggestion = late.suggestion?.label
        suggestionWords = late.suggestion?.wordsIfAny
        suggestionTimes = late.suggestion?.timesIfAny
        pending = late.isPending
        noSuggestion = late.missing
    }
}

/// A word of a suggested transcript, and when it is spoken.
struct WordTimeJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "WordTime"

    /// The word.
    let text: String
    /// Its start, in seconds of the chunk.
    let start: Double
    /// Its end.
    let end: Double

    init(_ word: TimedText) {
        text = word.text
        start = (word.start * 1000).rounded() / 1000
        end = (word.end * 1000).rounded() / 1000
    }
}

extension Suggestion {
    fileprivate var wordsIfAny: [WordConfidence]? { words.isEmpty ? nil : words }
    fileprivate var timesIfAny: [WordTimeJSON]? { times.isEmpty ? nil : times.map(WordTimeJSON.init) }
}

/// The task to answer now and, if requested, those after it.
struct ServedJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Served"

    let assignment: AssignmentJSON
    /// The task to answer now.
    let task: ServedTaskJSON.Task
    let returned: ServedTaskJSON.Returned?
    /// The task after it, or null if none is left. Omitted if only one task was requested.
    let next: Nullable<ServedTaskJSON>?
    /// All tasks after the first, starting with `next`. Omitted unless more than two were requested.
    let upcoming: [ServedTaskJSON]?

    /// Returns nil if no tasks are left.
    init?(_ served: [ServedTask], requested count: Int) {
        guard let first = served.first.map(ServedTaskJSON.init) else { return nil }
        assignment = first.assignment
        task = first.task
        returned = first.returned
        upcoming = count > 2 ? served.dropFirst().map(ServedTaskJSON.init) : nil
        next = count > 1 ? Nullable(wrappedValue: served.dropFirst().first.map(ServedTaskJSON.init)) : nil
    }
}

/// The audio segment or text that a task asks about.
struct ChunkJSON: Codable, Sendable {
    /// The length of a recording, in seconds.
    var duration: Double?
    /// Where a recording starts in its source, in seconds.
    var start: Double?
    /// Where it ends.
    var end: Double?
    /// The text, or the prompt that both texts of a pair respond to.
    var text: String?
    /// The first text of a pair.
    var a: String?
    /// The second text of a pair.
    var b: String?
    /// The fields of a form by name, with a URL for each recording or picture. Empty ones are omitted.
    var fields: [String: JSONTree]?

    init(_ content: ChunkContent, of task: TaskID, in form: Form) {
        fields = form.fieldsJSON(of: task, content)
        switch content {
        case .audio(let span):
            duration = span.duration
            start = span.start
            end = span.end
        case .text(let span):
            // The text of a picture is its file name, which often gives the label away.
            text = form.fields[0].type.isFile ? "" : span.text
            a = span.pair?.a
            b = span.pair?.b
        }
    }
}

struct SubmissionJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Submission"

    struct Annotation: Codable, Sendable {
        let id: AnnotationID
    }

    struct Feedback: Codable, Sendable {
        /// Whether the submitted answer was correct.
        let right: Bool
        /// The correct answer in canonical form.
        let answer: String
    }

    /// The stored answer.
    let annotation: Annotation
    /// The task's state now. Only for roles that may see results, because it reveals what others answered.
    let taskState: TaskState?
    /// How the answer compares with the known one. Only for gold tasks in projects that give feedback.
    let feedback: Feedback?
    /// The next tasks. Omitted if none were requested.
    let served: Nullable<ServedJSON>?

    /// - Parameter requested: The number of further tasks that the caller asked for.
    init(_ submission: Submission, for role: ProjectRole, requested: Int) {
        annotation = Annotation(id: submission.annotation.id)
        served = requested > 0 ? Nullable(wrappedValue: ServedJSON(submission.served, requested: requested)) : nil
        taskState = role.may(.results) ? submission.taskState : nil
        feedback = submission.feedback.map { Feedback(right: $0.isCorrect, answer: $0.answer) }
    }
}
