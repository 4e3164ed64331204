import Consensus
import LabelStore
import QuorumCore
import ServiceRecords

/// Accumulates a project's answers as integer-coded votes, along with each annotator's statistics.
struct ProjectVotes: Sendable {
    private(set) var annotatorStatistics: [UserID: AnnotatorStatistics] = [:]
    private(set) var coder = VoteCoder()
    private var tasks = Codebook<TaskID>()
    private let hasWords: Bool
    private let question: any Question
    private let form: Form
    /// The only question that is voted on, or nil if the votes are on whole answers.
    let subject: QuestionSettings?

    init(_ project: Project) {
        hasWords = project.hasWords
        (question, form) = (project.question, project.form)
        subject = form.mainQuestion.flatMap { $0.isIndependent ? $0 : nil }
    }

    /// Uses each person's latest answers for their statistics, and the votes on the latest tasks for agreement.
    init(_ project: Project, sample: RecentWork) {
        self.init(project)
        for person in sample.people {
            annotatorStatistics[person.id] = AnnotatorStatistics(person, by: question, hasWords: hasWords)
        }
        for vote in sample.votes { add(vote.key, by: vote.annotator, on: vote.task) }
    }

    mutating func add(_ answer: EvaluatedAnswer) {
        annotatorStatistics[answer.annotator, default: AnnotatorStatistics()].add(
            answer, by: question, hasWords: hasWords)
        // Answers to gold tasks and answers of paused annotators are not votes.
        let isGold = answer.isCorrect != nil
        guard !isGold, !answer.isSetAside else { return }
        add(answer.key, by: answer.annotator, on: answer.task)
    }

    private mutating func add(_ key: String, by annotator: UserID, on task: TaskID) {
        guard let value = subject == nil ? form.originalPart(of: key) : form.mainValue(in: key) else { return }
        coder.add(value, by: annotator, on: tasks.code(of: task))
    }
}
