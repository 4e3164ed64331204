import LabelServices
import LabelStore
import QuorumCore

/// An annotator's own recent work.
struct DeskJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Desk"

    struct Answer: Codable, Sendable {
        let assignment: AssignmentID
        let task: ServedTaskJSON.Task
        let answer: String
        let submittedAt: DateTime
        /// False if the answer came too late and was only kept.
        let counted: Bool
        /// Whether it can be corrected or withdrawn.
        let changeable: Bool
    }

    struct Remark: Codable, Sendable {
        let id: AnswerReturn.ID
        let task: ServedTaskJSON.Task
        let answer: String
        let remark: String
    }

    let answersToday: Int
    /// Newest first.
    let answers: [Answer]
    /// Unread remarks. A remark on a task that is to be answered again comes with that task instead.
    let remarks: [Remark]

    init(_ history: DeskHistory, of annotator: UserID) {
        func json(_ task: LabelingTask, _ chunk: Chunk) -> ServedTaskJSON.Task {
            ServedTaskJSON.Task(task, kind: history.kind, content: chunk.content, suggestion: nil, for: annotator)
        }
        answersToday = history.answerCount
        answers = history.answers.map {
            Answer(
                assignment: $0.assignment, task: json($0.task, $0.chunk), answer: $0.answer,
                submittedAt: $0.submittedAt.dateTime, counted: $0.isCounted, changeable: $0.isChangeable)
        }
        remarks = history.remarks.map {
            Remark(id: $0.remark.id, task: json($0.task, $0.chunk), answer: $0.remark.answer, remark: $0.remark.remark)
        }
    }
}

/// What the caller can do in a project. A count of 100 means 100 or more.
struct PendingWorkJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "PendingWork"

    let project: ProjectID
    /// null if the caller may not label.
    @Nullable var labeling: PendingWork.Labeling?
    /// The tasks that the caller can answer now. null if there are some, but their number is withheld.
    @Nullable var tasks: Int?
    let returned: Int
    let contested: Int

    init(_ work: PendingWork) {
        project = work.project
        returned = work.returned
        contested = work.contested
        labeling = work.labeling
        tasks = work.tasks
    }
}

/// The answers to a task that are not votes, and experts' remarks to annotators.
struct AnswerRecordJSON: Codable, Sendable {
    struct Answer: Codable, Sendable, NamedSchema {
        static let schemaName = "UncountedAnswer"

        let annotator: String
        let answer: String
        let reason: UncountedAnswer.Reason
        let submittedAt: DateTime
        /// When the answer was refused or stopped counting.
        let recordedAt: DateTime
    }

    struct Return: Codable, Sendable, NamedSchema {
        static let schemaName = "AnswerReturn"

        let id: AnswerReturn.ID
        let annotator: String
        let reviewer: String
        let answer: String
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

    let answers: [Answer]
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
