internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TextAlignment

/// The fields of an example, and its label and votes by question.
final class FormTask: Sendable {
    let view: FormView
    let answer: FormAnswer
    /// Empty unless the export uses word times.
    let timings: [Timing]
    /// In seconds of the source. Nil unless the export uses word times or checks for pauses.
    let activity: SpeechActivity?
    private let content: ChunkContent
    /// Nil in a project of one kind, whose fields are seldom asked for and need no parsing.
    private let parsedFields: TaskFields?
    private let whole: ConsensusLabel
    private let key: FormAnswer
    private let wholeVotes: [VersionVote]
    private let given: [(vote: VersionVote, answer: FormAnswer, key: FormAnswer)]
    /// By question and element.
    private let standings: [String: [Int: QuestionStanding]]

    init(
        _ content: ChunkContent, label: ConsensusLabel, votes: [VersionVote], timings: [Timing],
        activity: SpeechActivity?, in view: FormView
    ) {
        self.timings = timings
        self.activity = activity
        self.view = view
        self.content = content
        parsedFields = view.namesQuestions ? TaskFields(of: view.form, in: content) : nil
        whole = label
        wholeVotes = votes
        guard view.namesQuestions else {
            answer = FormAnswer()
            key = FormAnswer()
            given = []
            standings = [:]
            return
        }
        answer = FormAnswer(label.label)
        key = FormAnswer(label.key)
        given = votes.map { ($0, FormAnswer($0.answer), FormAnswer($0.key)) }
        standings = Self.standings(behind: label, votes: votes, in: view)
            .reduce(into: [:]) { $0[$1.name, default: [:]][$1.element] = $1 }
    }

    var fields: TaskFields { parsedFields ?? TaskFields(of: view.form, in: content) }

    func meets(_ conditions: [KeepCondition]) -> Bool { conditions.allSatisfy { $0.matches(wholeAnswer) } }

    /// Returns whether the task has an answer that one of the conditions does not accept.
    func contradicts(_ conditions: [KeepCondition]) -> Bool {
        conditions.contains { condition in
            !wholeAnswer[condition.question].compactMap(\.self).allSatisfy(condition.accepts)
        }
    }

    private var wholeAnswer: FormAnswer {
        guard let parsedFields else { return view.form.values(in: whole.label) }
        return EmptyLists(of: view.form, in: parsedFields).marked(in: answer, of: view.form)
    }

    /// The chunk's metadata with the fields, for estimating sizes.
    var storedMetadata: String? { content.metadata }

    /// The texts that tell it from other tasks.
    var identity: [String] {
        guard let parsedFields else { return [content.text ?? "", content.pair?.a ?? "", content.pair?.b ?? ""] }
        return view.form.fields.map { parsedFields.values[$0.name].map($0.identity)?.answer ?? "" }
    }

    /// A version does not record that a task's quorum was raised, but a voted label has its weakest question's support.
    private static func standings(behind label: ConsensusLabel, votes: [VersionVote], in view: FormView)
        -> [QuestionStanding]
    {
        func vote(extraAgree: Int) -> [QuestionStanding] {
            let policy = view.whole.policy.allowing(max(view.whole.policy.max, label.votes), extraAgree: extraAgree)
            return view.rule.standings(of: votes.map { ($0.answer, $0.key) }, policy: policy, label: label)
        }
        for extra in 0..<label.support where label.method != ConsensusLabel.adjudicated {
            let found = vote(extraAgree: extra)
            if found.allSatisfy({ $0.support >= label.support }) { return found }
        }
        return vote(extraAgree: 0)
    }

    /// Why the view has no row for the task.
    var skipReason: Message? {
        view.extracted.map(elementCount) == 0 ? "no segments" : skipReason(ofElement: 0)
    }

    func skipReason(ofElement element: Int) -> Message? {
        guard let question = view.extracted, label(of: question, element: element) == nil else { return nil }
        return answer.asks(question, about: element, of: view.form) ? "question left blank" : "question not asked"
    }

    /// Says that the view has the ends of relations without the relations.
    var caveat: Message? {
        guard let ends = view.extracted?.name,
            view.form.questions.contains(where: {
                $0.kind == .relations && $0.on == ends && answer.members[$0.name]?.elements?.isEmpty == false
            })
        else { return nil }
        return "the relations are left out. To keep them, export the whole form as JSON Lines or Parquet"
    }

    /// The answers to what the view presents.
    var votes: [VersionVote] { view.extracted.map { votes(on: $0).first ?? [] } ?? wholeVotes }

    var files: [FieldFile] { view.fileFields.flatMap { fields.files(in: $0) } }

    /// One for each element, or else a single one. nil where the question is inactive.
    func standings(of question: QuestionSettings) -> [QuestionStanding?] {
        (0..<elementCount(of: question)).map { standings[question.name]?[$0] }
    }

    func standing(of question: QuestionSettings, element: Int) -> QuestionStanding? {
        standings[question.name]?[element]
    }

    /// The label of a question or of one of its elements, or nil if it has none.
    func label(of question: QuestionSettings, element: Int = 0) -> ConsensusLabel? {
        guard let standing = standing(of: question, element: element), let label = standing.label else { return nil }
        return ConsensusLabel(
            task: whole.task, label: label, key: key[question, element] ?? label, support: standing.support,
            votes: standing.votes, method: standing.method ?? whole.method, annotations: whole.annotations,
            decidedAt: whole.decidedAt)
    }

    /// The answers about each element, or else a single list of them. Blanks are left out.
    func votes(on question: QuestionSettings) -> [[VersionVote]] {
        var votes = [[VersionVote]](repeating: [], count: elementCount(of: question))
        for own in given {
            let values = view.rule.values(of: question, in: own.answer, along: answer).map { $0?.value }
            for case (let element, let value?) in zip(votes.indices, values) {
                votes[element].append(own.vote.answering(value, key: question.question.key(of: value)))
            }
        }
        return votes
    }

    /// What annotators and then the expert wrote about each element.
    func comments(on question: QuestionSettings) -> [[String]] {
        votes(on: question).enumerated().map { element, votes in
            let written = votes.map(\.answer)
            guard let last = answer[question, element], !written.contains(last) else { return written }
            return written + [last]
        }
    }

    /// For each of `comments`, the options as its author saw them. Empty if that is not known.
    func shownOrders(ofCommentsOn question: QuestionSettings) -> [[[String]]] {
        zip(votes(on: question), comments(on: question)).map { votes, comments in
            comments.indices.map { votes.dropFirst($0).first?.presentation?.order(in: view.form, fields: fields) ?? [] }
        }
    }

    private func elementCount(of question: QuestionSettings) -> Int {
        guard let list = question.each else { return 1 }
        return answer.members[list]?.elements?.count ?? fields.elements(askedBy: question).count
    }
}
