import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// An annotator's own recent work.
struct DeskJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Desk"

    struct Answer: Codable, Sendable {
        /// The assignment through which to correct or withdraw the answer.
        let assignment: AssignmentID
        /// The answered task.
        let task: ServedTaskJSON.Task
        /// The answer in canonical form.
        let answer: String
        /// When it was submitted.
        let submittedAt: DateTime
        /// False if the answer came too late and was only kept.
        let counted: Bool
        /// Whether it can be corrected.
        let changeable: Bool
        /// Whether it can also be taken back.
        let withdrawable: Bool
    }

    struct Remark: Codable, Sendable {
        let id: AnswerReturn.ID
        /// The answered task.
        let task: ServedTaskJSON.Task
        /// The answer that the remark is about.
        let answer: String
        /// What the expert wrote.
        let remark: String
    }

    /// The number of answers that the caller gave today.
    let answersToday: Int
    /// The caller's recent answers, newest first.
    let answers: [Answer]
    /// Unread remarks. A remark on a task that is to be answered again comes with that task instead.
    let remarks: [Remark]

    init(_ history: DeskHistory, of annotator: UserID) {
        func json(_ task: LabelingTask, _ chunk: Chunk, _ answer: String)
            -> ServedTaskJSON.Task
        {
            var json = ServedTaskJSON.Task(
                task, form: history.form, content: chunk.content, suggestion: nil, for: annotator)
            json.questions = history.form.askedQuestions(in: answer)
            return json
        }
        answersToday = history.answerCount
        answers = history.answers.map {
            Answer(
                assignment: $0.assignment, task: json($0.task, $0.chunk, $0.answer),
                answer: $0.answer,
                submittedAt: $0.submittedAt.dateTime, counted: $0.isCounted, changeable: $0.allowedChange != .nothing,
                withdrawable: $0.allowedChange == .correctionOrWithdrawal)
        }
        remarks = history.remarks.map {
            Remark(
                id: $0.remark.id, task: json($0.task, $0.chunk, $0.remark.answer), answer: $0.remark.answer,
                remark: $0.remark.remark)
        }
    }
}

/// What the caller can do in a project. A count of 100 means 100 or more.
struct PendingWorkJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "PendingWork"

    /// The project that the counts are for.
    let project: ProjectID
    /// Whether there is something to label. null if the caller may not label.
    @Nullable var labeling: PendingWork.Labeling?
    /// The tasks that the caller can answer now. null if there are some, but their number is withheld.
    @Nullable var tasks: Int?
    /// The number of the caller's answers that were sent back.
    let returned: Int
    /// The number of contested tasks that the caller can decide.
    let contested: Int
    /// Open tasks that are flagged as private, and are served to nobody until an expert decides.
    let withheld: Int

    init(_ work: PendingWork) {
        project = work.project
        returned = work.returned
        contested = work.contested
        withheld = work.withheld
        labeling = work.labeling
        tasks = work.tasks
    }
}

/// The answers to a task that are not votes, and experts' remarks to annotators.
struct AnswerRecordJSON: Codable, Sendable {
    struct Answer: Codable, Sendable, NamedSchema {
        static let schemaName = "UncountedAnswer"

        /// The name of its author.
        let annotator: String
        /// The answer in canonical form.
        let answer: String
        /// Why it is not a vote: it came too late, its author replaced it or took it back, or an expert sent it back.
        let reason: UncountedAnswer.Reason
        /// When it was submitted.
        let submittedAt: DateTime
        /// When the answer was refused or stopped counting.
        let recordedAt: DateTime
    }

    struct Return: Codable, Sendable, NamedSchema {
        static let schemaName = "AnswerReturn"

        let id: AnswerReturn.ID
        /// The name of the answer's author.
        let annotator: String
        /// The name of the expert who sent it back.
        let reviewer: String
        /// The answer in canonical form.
        let answer: String
        /// What the expert wrote to its author.
        let remark: String
        /// Whether the answer stopped counting and its author answers again. Otherwise they only get the remark.
        let reopened: Bool
        let createdAt: DateTime

        init(_ returned: AnswerReturn, names: UserNames) {
            id = returned.id
            annotator = names[returned.annotator]
            reviewer = names[returned.reviewer]
            answer = returned.answer
            remark = returned.remark
            reopened = returned.isReopened
            createdAt = returned.createdAt.dateTime
        }
    }

    /// The answers that are not votes.
    let answers: [Answer]
    /// The answers that experts sent back, with their remarks.
    let returns: [Return]

    init(_ answers: [UncountedAnswer], returns: [AnswerReturn], names: UserNames) {
        self.answers = answers.map {
            Answer(
                annotator: names[$0.annotator], answer: $0.answer, reason: $0.reason,
                submittedAt: $0.submittedAt.dateTime, recordedAt: $0.recordedAt.dateTime)
        }
        self.returns = returns.map { Return($0, names: names) }
    }
}
