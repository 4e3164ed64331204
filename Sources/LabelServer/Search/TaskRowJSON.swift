import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A task as a row of a table.
struct TaskRowJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "TaskRow"

    /// The answer that was given most often, and by how many.
    struct Leading: Codable, Sendable {
        /// The answer in canonical form.
        let answer: String
        /// How many people gave it.
        let support: Int
    }

    /// An answer or a prediction beside the task's label.
    struct Compared: Codable, Sendable, NamedSchema {
        static let schemaName = "ComparedAnswer"

        /// In its stored form.
        let answer: String
        /// Whether it is not the label. False while the task has none.
        let differs: Bool
        /// The questions in which it differs. Only for a form that has its label.
        var questions: [String]?
        /// The model's name. Only for a prediction of `model`.
        var model: String?
        /// The model's verdict, which is the same as `answer`. Only for a prediction of `model`.
        var label: String?
        /// Why the model gave its verdict, or null if it did not say. Only for a prediction of `model`.
        var reason: Nullable<String>?
    }

    let id: TaskID
    /// What the pages call it. Numbers start at 1 in each project.
    let number: Int
    /// The ID of its row in the imported table.
    @Nullable var item: String?
    /// Whether it needs answers, has its label, needs an expert or was discarded.
    let state: TaskState
    /// Whether the task was discarded because a cut of its chunk was moved.
    let replaced: Bool
    /// The recording or text that it asks about.
    let chunk: TaskJSON.Chunk
    /// The speaker or other group of the item or its source.
    @Nullable var group: String?
    /// The number of answers that count.
    let answers: Int
    /// The most answers that the task may get.
    let maxAnswers: Int
    /// Those who answered, by the age of their accounts.
    let annotators: [String]
    /// The time of the last answer.
    @Nullable var answeredAt: DateTime?
    /// The number of flags that are not resolved.
    let flags: Int
    /// The label and its support. null unless the task is settled.
    @Nullable var consensus: TaskJSON.Consensus?
    /// The most frequent answer. null for a settled task, and if there are no answers or they are hidden.
    @Nullable var leading: Leading?
    /// Whether the task has others' answers, a gold label or a verdict that the caller has not seen and did not ask for.
    let hidden: Bool
    /// The caller's answer, which is never hidden.
    @Nullable var ownAnswer: String?
    /// The answer of `show_annotator`. null if there is none, or it is hidden.
    @Nullable var answer: Compared?
    /// The latest prediction of `model` or `show_model`. null if there is none, or it is hidden.
    @Nullable var prediction: Compared?
    /// Whether the task is flagged as private, and is served to nobody until an expert decides.
    let withheld: Bool
    /// The number of people who skipped the task.
    let skips: Int
    /// How many more answers must match than the project's quorum asks, because the task was sent back.
    let extraAgree: Int
    /// Whether the task waits for the expert who sent it back, because nobody else could answer it.
    let secondLook: Bool
    /// The vote on each active question. Only in a search, for a form's open or contested task with visible answers.
    var questions: [String: QuestionStandingJSON]?

    init(
        _ found: FoundTask, of form: Form, names: UserNames, for reader: UserID? = nil,
        showing annotator: UserID? = nil
    ) {
        let detail = found.detail
        let counted = detail.annotations.filter { !$0.isSetAside }
        id = detail.task.id
        number = detail.number
        item = found.item
        state = detail.task.state
        replaced = detail.isReplaced
        chunk = TaskJSON.Chunk(of: detail, form: form)
        group = found.group
        answers = counted.count
        maxAnswers = detail.task.maxAnswers
        annotators = detail.annotations.map(\.annotator).sorted().map { names[$0] }
        answeredAt = detail.annotations.map(\.submittedAt).max()?.dateTime
        flags = found.openFlags
        hidden = detail.isHidden || found.hidesPrediction
        withheld = found.isWithheld
        skips = found.skips
        extraAgree = detail.extraAgree
        secondLook = found.awaitsSecondLook
        func compared(_ answer: String, key: String, isPartial: Bool = false) -> Compared {
            guard let label = detail.consensus else { return Compared(answer: answer, differs: false) }
            guard form.encoding == .object else { return Compared(answer: answer, differs: label.key != key) }
            let names = form.differences(
                key, label.key, skippingOmitted: isPartial || label.method == ConsensusLabel.gold)
            return Compared(answer: answer, differs: !names.isEmpty, questions: names)
        }
        ownAnswer = detail.annotations.first { $0.annotator == reader }?.answer
        prediction = found.prediction.map { found in
            var verdict = compared(found.label, key: found.key, isPartial: true)
            guard found.request.hasReasons else { return verdict }
            verdict.model = found.request.model
            verdict.label = found.label
            verdict.reason = Nullable(wrappedValue: found.reason)
            return verdict
        }
        if !detail.isHidden || annotator == reader {
            answer = detail.annotations.first { $0.annotator == annotator }.map { compared($0.answer, key: $0.key) }
        }
        guard !detail.isHidden else { return }
        if let label = detail.consensus {
            consensus = TaskJSON.Consensus(
                label: label.label, support: label.support, votes: label.votes, agreement: label.agreement,
                method: label.method)
        } else {
            let support = Dictionary(counted.map { ($0.key, 1) }, uniquingKeysWith: +)
            let first = counted.max { support[$0.key, default: 0] < support[$1.key, default: 0] }
            leading = first.map { Leading(answer: $0.answer, support: support[$0.key, default: 0]) }
        }
    }
}

struct TaskRowPageJSON: Codable, Sendable {
    let tasks: [TaskRowJSON]
    /// The `after` cursor of the next page, or null on the last page.
    @Nullable var next: String?
}

struct TaskFilterChoicesJSON: Codable, Sendable {
    struct Choice: Codable, Sendable {
        let id: Int64
        /// What to show for it.
        let name: String
    }

    /// The names of the imported columns.
    let columns: [String]
    /// The values for the filter's `source`.
    let sources: [Choice]
    /// The values for the filter's `annotator`.
    let annotators: [Choice]
    /// The models that have made predictions, newest first.
    let models: [String]
    /// What the imported tables call the columns `text`, `a` and `b`, where they all agree.
    let columnNames: [String: String]

    init(_ choices: TaskFilterChoices) {
        columns = choices.columns
        models = choices.models
        columnNames = choices.columnNames
        sources = choices.sources.map { Choice(id: $0.id.value, name: $0.name) }
        annotators = choices.annotators.map { Choice(id: $0.id.value, name: $0.name) }
    }
}

extension TaskRowJSON {
    func withQuestions(of detail: TaskDetail, in project: Project) -> Self {
        guard leading != nil, state != .discarded, let form = project.question as? FormQuestion else { return self }
        var row = self
        row.questions = QuestionStandingJSON.all(
            of: form, in: detail, policy: project.policy.allowing(maxAnswers, extraAgree: extraAgree))
        return row
    }

    /// The label's value for each question that is voted on.
    ///
    /// - Parameter partial: What is decided so far, for a task without a label.
    func labels(in form: Form, of task: FoundTask, partial: String?) -> [JSONTree] {
        let label = (consensus?.label ?? partial).map { form.values(in: $0) }
        let given = task.detail.visibleAnswers
        return form.columnQuestions.map { question in
            guard !question.isVoted else { return label?.members[question.name]?.withShortestNumbers ?? .null }
            let comments = given.flatMap { form.values(in: $0.answer)[question] }.compactMap(\.self)
            return comments.isEmpty ? .null : .string(comments.joined(separator: "\n\n"))
        }
    }
}

extension Form {
    /// The questions that have a column in a download. What people wrote as comments follows the labels.
    var columnQuestions: [QuestionSettings] {
        named.questions.filter(\.isVoted) + questions.filter { !$0.isVoted }
    }
}
